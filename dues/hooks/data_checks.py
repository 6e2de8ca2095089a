"""Course fees that were probably collected outside the portal, and dues for a year of suspension."""

from collections import Counter
from collections.abc import Iterator

from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core import modules
from dues.domain.balances import course_accounts
from dues.domain.liability import is_suspended_throughout, with_standing
from dues.models import Charge, Payment
from filing.data_checks import DataCheck, Finding
from members.models import FirmReview
from persian.digits import localised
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


def find_suspended_charges() -> Iterator[Finding]:
    """A fee that was typed or waived is left out, because somebody has decided on it."""
    steps = FirmReview.objects.filter(act__in=[FirmReview.Act.SUSPENDED, FirmReview.Act.MERGED])
    charges = Charge.objects.with_balance().filter(firm__in=steps.values("firm"), months__gt=0, fee__gt=F("waived"))
    text = _("“%(member)s” was suspended throughout %(year)s, but is charged %(amount)s for it.")
    for charge in with_standing(charges.select_related("firm", "schedule"), "firm__"):
        if is_suspended_throughout(charge.firm, charge.schedule):
            facts = {"member": charge.firm, "year": localised(charge.schedule.year), "amount": rial(charge.fee)}
            url = reverse("admin:dues_charge_change", args=[charge.pk])
            yield Finding(charge.key, text % facts, url, _("Check the charge"))


SUSPENDED_CHARGES = DataCheck(
    "dues.suspended-charges",
    gettext_lazy("Dues for a year of suspension"),
    "dues.change_feeschedule",
    find_suspended_charges,
)
UNPAID_COURSES = DataCheck(
    "dues.unpaid-courses", gettext_lazy("Ended courses with no payment"), "trainings.change_course", unpaid_courses
)
