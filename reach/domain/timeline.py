"""A member's visits, calls, gatherings, courses, bids and joint actions, as entries of its timeline in the admin."""

import datetime as dt
from typing import Any, cast

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from accounts.models import User
from core import modules
from market.models import NeedAnswer
from members.models import Firm, JointAction
from members.registries.staff_page import Entry, Kind
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import number, rial_in_words
from reach.domain import sources
from reach.domain.sources import KINDS
from reach.models import Visit, plan_of
from trainings.models import Course

VISITS = Kind(sources.VISITS, KINDS[sources.VISITS], "pin", "run")
CALLS = Kind("calls", gettext_lazy("Phone calls"), "phone")
GATHERINGS = Kind(sources.GATHERINGS, KINDS[sources.GATHERINGS], "members")
COURSES = Kind(sources.COURSES, KINDS[sources.COURSES], "courses")
BIDS = Kind(sources.BIDS, KINDS[sources.BIDS], "market")
JOINT_ACTIONS = Kind(sources.JOINT_ACTIONS, KINDS[sources.JOINT_ACTIONS], "joint")
MOST_NAMED = 3


def details(*parts: Any, plan: Any = None) -> str:
    of_plan = plan and _("Plan %(number)s") % {"number": localised(plan.number)}
    return " · ".join(str(part) for part in (*parts, of_plan) if part)


def attended(count: int) -> str:
    return ngettext("%(count)s person attended", "%(count)s people attended", count) % {"count": number(count)}


def follow_up_of(visit: Visit) -> str:
    if visit.follow_up_on is None:
        return ""
    if visit.followed_up_on:
        status = _("Follow-up done on %(day)s") % {"day": format_day(visit.followed_up_on)}
    else:
        status = _("Follow up by %(day)s") % {"day": format_day(visit.follow_up_on)}
    return f"{status}: {visit.follow_up}" if visit.follow_up else status


def visits(firm: Firm, user: User) -> list[Entry]:
    return [
        Entry(
            CALLS if visit.is_call else VISITS,
            visit.visited_on,
            _("Phone call") if visit.is_call else _("Visit to the firm"),
            details(visit.visited_by, plan=visit.plan),
            reverse("admin:reach_visit_change", args=[visit.pk]),
            visit.note,
            follow_up_of(visit),
        )
        for visit in Visit.objects.visible_to(user).filter(firm=firm).select_related("visited_by", "plan")
    ]


def once_each(rows: Any, field: str) -> list[Any]:
    """Two records that were merged may both have taken part."""
    return list({getattr(row, field): row for row in rows}.values())


def gatherings(firm: Firm) -> list[Entry]:
    replies = sources.attendances().filter(firm__in=firm.records).select_related("notice__plan").order_by("came")
    return [
        Entry(
            GATHERINGS,
            reply.day,
            str(reply.notice),
            details(_("Gathering"), attended(reply.came), plan=reply.notice.plan),
            reverse("notices:notice", args=[reply.notice_id]),
        )
        for reply in once_each(replies, "notice_id")
    ]


def purchases(firm: Firm) -> list[Entry]:
    shares = sources.purchases().filter(firm__in=firm.records).select_related("notice")
    return [
        Entry(
            JOINT_ACTIONS,
            share.day,
            str(share.notice),
            _("Joint purchase"),
            reverse("notices:buying", args=[share.notice_id]),
        )
        for share in once_each(shares, "notice_id")
    ]


def courses(firm: Firm) -> list[Entry]:
    own = sources.enrolments().filter(firm__in=firm.records).values("pk")
    rows = Course.objects.filter(enrolments__in=own).annotate(people=Count("enrolments")).select_related("plan")
    return [
        Entry(
            COURSES,
            cast(dt.date, course.ends_on),  # a closed course has one
            str(course),
            details(_("Course"), attended(course.people), plan=course.plan),
            reverse("admin:trainings_course_change", args=[course.pk]),
        )
        for course in rows
    ]


def bids(firm: Firm, user: User) -> list[Entry]:
    """Neither the price nor the text of a bid is shown."""
    behind = list(NeedAnswer.objects.behind(firm.records).values_list("pk", flat=True))
    if not behind:  # most firms never bid, and who may read a bid takes long to ask
        return []
    rows = sources.bids(user).filter(pk__in=behind).select_related("need__institution").order_by("-state")
    return [
        Entry(
            BIDS,
            bid.day,
            str(bid.need),
            details(_("Bid"), bid.need.institution, bid.get_state_display()),
            reverse("market:need_detail", args=[bid.need.number]),
        )
        for bid in once_each(rows, "need_id")
    ]


def partners_of(action: JointAction, firm: Firm) -> str:
    others = [str(other) for other in action.firms.all() if other.pk != firm.pk]
    if len(others) > MOST_NAMED:
        return _("With %(count)s other firms") % {"count": number(len(others))}
    return _("With %(firms)s") % {"firms": _(", ").join(others)} if others else ""


def joint_actions(firm: Firm) -> list[Entry]:
    rows = JointAction.objects.filter(firms=firm, done_on__lte=today()).select_related("plan_link__plan")
    return [
        Entry(
            JOINT_ACTIONS,
            action.done_on,
            str(action),
            details(
                _("Joint action"),
                partners_of(action, firm),
                action.amount and rial_in_words(action.amount),
                plan=plan_of(action),
            ),
            reverse("admin:members_jointaction_change", args=[action.pk]),
        )
        for action in rows.prefetch_related("firms")
    ]


def participation(firm: Firm, user: User) -> list[Entry]:
    """What the firm took part in, as far as this person may see it.

    Read once for each instance, because the member's page both counts and lists it.
    """
    read: dict[int, list[Entry]] = vars(firm).setdefault("participation_read", {})
    if user.pk not in read:
        read[user.pk] = read_participation(firm, user)
    return read[user.pk]


def read_participation(firm: Firm, user: User) -> list[Entry]:
    found = []
    if user.has_perm("notices.view_notice"):
        found += gatherings(firm) + purchases(firm)
    if user.has_perms(["trainings.view_course", "trainings.view_enrolment"]):
        found += courses(firm)
    if modules.is_on("market"):
        found += bids(firm, user)
    if user.has_perm("members.view_jointaction"):
        found += joint_actions(firm)
    return found
