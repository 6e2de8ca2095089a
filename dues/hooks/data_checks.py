"""Courses whose fees were probably collected outside the portal."""

from collections import Counter
from collections.abc import Iterator

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core import modules
from dues.domain.balances import course_accounts
from dues.models import Payment
from filing.data_checks import DataCheck, Finding
from persian.jalali import today
from persian.numbers import rial
from trainings.models import Course, Enrolment


def unpaid_courses() -> Iterator[Finding]:
    if not modules.is_on("dues"):
        return
    paid = Payment.objects.credited().exclude(enrolment=None).values("enrolment__course")
    ended = Course.objects.filter(Q(state=Course.State.CLOSED) | Q(ends_on__lt=today()), records_fees=True)
    owed: Counter[Course] = Counter()
    for account in course_accounts(
        Enrolment.objects.filter(course__in=ended.exclude(pk__in=paid)).exclude(agreed_fee=0)
    ):
        owed[account.subject.course] += account.outstanding
    text = _("“%(course)s” has ended with no payment recorded, so its learners owe %(amount)s. Was it paid elsewhere?")
    for course, amount in (+owed).items():
        problem = text % {"course": course, "amount": rial(amount)}
        yield Finding(course.slug, problem, reverse("admin:dues_course", args=[course.pk]), _("Check the course fees"))


UNPAID_COURSES = DataCheck(
    "dues.unpaid-courses", gettext_lazy("Ended courses with no payment"), "trainings.change_course", unpaid_courses
)
