"""What a firm took part in and received, for its own account. Nothing that staff wrote about it is read here."""

from collections.abc import Iterator

from django.db.models import Count, F
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from core import modules
from market.models import NeedAnswer
from members.models import Firm, JointAction
from members.registries.activities import Activity
from persian.jalali import today
from reach.domain import sources
from reach.domain.timeline import attended, details, once_each
from reach.models import Visit
from trainings.models import Course


def list_visits(firm: Firm) -> Iterator[Activity]:
    """Only the day. Phone calls are the secretariat's own working record."""
    for day in Visit.objects.in_person().filter(firm=firm).values_list("visited_on", flat=True):
        yield Activity(day, _("Visit to your firm"))


def list_gatherings(firm: Firm) -> Iterator[Activity]:
    replies = sources.attendances().filter(firm__in=firm.records).select_related("notice").order_by("came")
    for reply in once_each(replies, "notice_id"):
        yield Activity(reply.day, str(reply.notice), details(_("Gathering"), attended(reply.came)))


def list_purchases(firm: Firm) -> Iterator[Activity]:
    shares = sources.purchases().filter(firm__in=firm.records).select_related("notice")
    for share in once_each(shares, "notice_id"):
        yield Activity(share.day, str(share.notice), _("Joint purchase"))


def list_courses(firm: Firm) -> Iterator[Activity]:
    own = sources.enrolments().filter(firm__in=firm.records).values("pk")
    courses = Course.objects.filter(enrolments__in=own).annotate(people=Count("enrolments"))
    for course in sources.dated(courses, F("ends_on")):
        url = reverse("trainings:course_detail", args=[course.slug])
        yield Activity(course.day, str(course), details(_("Course"), attended(course.people)), url)


def list_bids(firm: Firm, user: User) -> Iterator[Activity]:
    behind = NeedAnswer.objects.behind(firm.records).values("pk")
    rows = sources.bids(user).filter(pk__in=behind).select_related("need__institution").order_by("-state")
    for bid in once_each(rows, "need_id"):
        url = reverse("market:need_detail", args=[bid.need.number])
        yield Activity(bid.day, str(bid.need), details(_("Bid"), bid.need.institution, bid.get_state_display()), url)


def list_joint_actions(firm: Firm) -> Iterator[Activity]:
    """Without the other firms, some of which are private people, and without the amount."""
    for action in JointAction.objects.filter(firms=firm, done_on__lte=today()):
        yield Activity(action.done_on, str(action), _("Joint action"))


def list_activities(firm: Firm, user: User) -> list[Activity]:
    found = [*list_visits(firm), *list_joint_actions(firm)]
    if modules.allows("urls", "notices:notice"):
        found += [*list_gatherings(firm), *list_purchases(firm)]
    if modules.allows("urls", "trainings:course_detail"):
        found += list_courses(firm)
    if modules.allows("urls", "market:need_detail"):
        found += list_bids(firm, user)
    return found
