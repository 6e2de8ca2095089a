"""Start page content: the user's courses, certificates, tasks and suggested courses."""

from collections import Counter
from typing import Any

from allauth.account.models import EmailAddress
from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.timezone import localdate
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts.models import User
from accounts.registries.start import Ask, Offer, Panel, Part
from accounts.registries.waiting import Desk
from accounts.services import confirmed_addresses
from members.hooks.start import for_firm, own_firms
from members.models import Firm
from persian.jalali import format_day, format_moment, today
from persian.numbers import number, rial
from trainings.domain.links import invitation_token
from trainings.models import Course, CourseFeedback, Enrolment, EnrolmentRequest, Learner
from trainings.notifications.asking import due_after, due_follow_up
from trainings.views.asking.views import feedback_token
from trainings.views.mine.views import enrolments_of, with_words

State = Enrolment.State
STATUS = {State.CONFIRMED: "on_track", State.OFFERED: "at_risk", State.WAITING: "not_started", State.COMPLETED: "done"}
SHOWN = 3  # courses of a kind; links lead to all


def own_parts(user: User) -> list[Part]:
    """Nine queries at most: the person's rows, addresses and enrolments, what is asked, whether a firm is there."""
    learners = list(Learner.objects.of(user))
    coming, over = with_words(enrolments_of(learners)) if learners else ([], [])
    parts: list[Part] = [*places_offered(coming), *asked_by_firms(user), *opinions_asked(learners)]
    done = [row for row in over if row.now == State.COMPLETED]
    if coming:
        links = [] if done else [all_of_mine()]
        parts.append(Panel(title=_("My courses"), rows=[row_of(row) for row in coming], links=links))
    if done:
        parts.append(
            Panel(title=_("Completed courses"), rows=[finished(row) for row in done[:SHOWN]], links=[all_of_mine()])
        )
    if not user.is_staff and not own_firms(user):
        parts.append(fitting([*coming, *over]))
    return parts


def own_rows(user: User) -> list[QuerySet[Any]]:
    """What ``own_parts`` starts from. An address need not be verified here, because that checks it again."""
    emails = EmailAddress.objects.filter(user=user).values("email")
    mobiles = [user.mobile] if user.mobile else []
    return [
        Learner.objects.filter(user=user),
        Learner.objects.filter(email__in=emails),
        Learner.objects.filter(mobile__in=mobiles),
        EnrolmentRequest.objects.filter(Q(contact__in=emails) | Q(contact__in=mobiles), enrolment=None),
    ]


def all_of_mine() -> Desk:
    return Desk(_("All my courses"), reverse("trainings:mine"))


def at_mine(enrolment: Any) -> str:
    return f"{reverse('trainings:mine')}#c-{enrolment.pk}"


def row_of(row: Any) -> Offer:
    """A course that is still to come: the place, the next session, where."""
    facts = (
        [_("Next session: %(moment)s") % {"moment": format_moment(row.next_session.begins)}] if row.next_session else []
    )
    where = row.course.shown_place or (_("online") if row.now == State.CONFIRMED else "")
    return Offer(
        title=str(row.course),
        icon="learn",
        url=at_mine(row),
        button=_("Dates and venue"),
        facts=[*facts, where] if where else facts,
        state=(STATUS[row.now], row.now.label),
        is_sample=row.course.is_sample,
    )


def finished(row: Any) -> Offer:
    """With its certificate, where there is one."""
    paper = row.valid[0] if row.valid else None
    return Offer(
        title=str(row.course),
        icon="learn",
        url=reverse("trainings:certificate_check", args=[paper.code]) if paper else reverse("trainings:mine"),
        button=_("Certificate") if paper else _("View"),
        state=("done", row.now.label),
        is_sample=row.course.is_sample,
    )


def places_offered(coming: list[Any]) -> list[Ask]:
    """Places reserved for the user or open to the whole waiting list. No query."""
    return [
        Ask(
            title=str(row.course),
            icon="learn",
            url=at_mine(row),
            button=_("Accept the place"),
            facts=[
                _("A place is reserved for you until %(moment)s.") % {"moment": format_moment(row.offered_until)}
                if row.is_offered
                else _("A place is available for the first person to accept it.")
            ],
            since=today(),
            is_sample=row.course.is_sample,
        )
        for row in coming
        if row.is_offered or row.is_for_all
    ]


def asked_by_firms(user: User) -> list[Ask]:
    """Places that a firm requested for the user, awaiting acceptance. Two queries."""
    rows = EnrolmentRequest.objects.filter(
        contact__in=confirmed_addresses(user), invited_by__isnull=False, enrolment=None, course__state=Course.State.OPEN
    ).select_related("course", "firm")
    return [
        Ask(
            title=str(row.course),
            icon="learn",
            url=reverse("trainings:enrol_invited", args=[invitation_token(row)]),
            button=_("Confirm"),
            facts=[_("%(firm)s has requested a place for you.") % {"firm": row.firm}],
            due=row.course.closes_on,
            is_sample=row.course.is_sample,
        )
        for row in rows
    ]


def opinions_asked(learners: list[Learner]) -> list[Ask]:
    """Feedback and follow-up surveys that are due. Two queries."""
    if not learners:
        return []
    kinds = CourseFeedback.Kind
    asked = [(row, kinds.AFTER) for row in due_after(today()).filter(learner__in=learners)]
    asked += [(row, kinds.FOLLOW_UP) for row in due_follow_up(today()).filter(learner__in=learners)]
    words = {
        kinds.AFTER: _("What did you think of the course?"),
        kinds.FOLLOW_UP: _("How have you used what you learnt?"),
    }
    return [
        Ask(
            title=str(row.course),
            icon="learn",
            url=reverse("trainings:feedback", args=[feedback_token(row, kind)]),
            button=_("Respond"),
            facts=[words[kind]],
            since=localdate(row.ended_at),
        )
        for row, kind in asked
    ]


def open_now() -> Any:
    return Course.objects.open_on(today()).with_free(timezone.now()).order_by("starts_on", "sort_text", "pk")


def facts_of(course: Any) -> list[str]:
    free = ngettext("%(count)s place available", "%(count)s places available", course.free) % {
        "count": number(course.free)
    }
    return [
        _("starts on %(day)s") % {"day": format_day(course.starts_on, "daymonth")},
        free if course.free > 0 else _("Waiting list only"),
        rial(course.fee) if course.fee else _("free of charge"),
    ]


def fitting(own: list[Any]) -> Panel:
    """Open courses that the user has not joined, kinds taken before first. One query."""
    taken = Counter(row.course.kind for row in own)
    courses = open_now().filter(eligibility=Course.Eligibility.ANYONE).exclude(pk__in=[row.course_id for row in own])
    found = sorted(courses, key=lambda course: -taken[course.kind])[:SHOWN]
    rows = [
        Offer(
            title=str(course),
            icon="learn",
            url=reverse("trainings:course_detail", args=[course.slug]),
            button=_("View and enrol"),
            facts=facts_of(course),
            is_sample=course.is_sample,
        )
        for course in found
    ]
    return Panel(title=_("Courses for you"), rows=rows, links=[all_open()])


def all_open() -> Desk:
    return Desk(_("All open courses"), f"{reverse('trainings:course_list')}?open=1")


def firm_parts(firms: list[Firm], user: User) -> list[Part]:
    """For each active firm the places that are reserved for its people, and open courses. Two queries."""
    active: dict[int | None, Firm] = {firm.pk: firm for firm in firms if firm.state == Firm.State.ACTIVE}
    offered = Enrolment.objects.filter(
        firm__in=active, state=State.OFFERED, offered_until__gt=timezone.now(), course__state=Course.State.OPEN
    )
    offered = offered.exclude(learner__user=user).select_related("course", "learner")
    parts: list[Part] = [
        Ask(
            title=str(row.course),
            icon="learn",
            url=at_desk(active[row.firm_id], row.course),
            button=_("Accept the place"),
            facts=[
                _("A place is reserved for %(person)s until %(moment)s.")
                % {"person": row.learner, "moment": format_moment(row.offered_until)}
            ],
            since=today(),
            place=active[row.firm_id].tracking_code,
            is_sample=row.course.is_sample,
        )
        for row in offered
    ]
    return [*parts, courses_for(list(active.values()))] if active else parts


def at_desk(firm: Firm, course: Course) -> str:
    return reverse("trainings:firm_course", args=[firm.tracking_code, course.slug])


def courses_for(firms: list[Firm]) -> Panel:
    """Once, whatever the number of firms: with several the course's own page asks for which of them. One query."""
    only = firms[0] if len(firms) == 1 else None
    rows = [
        Offer(
            title=str(course),
            icon="learn",
            url=at_desk(only, course) if only else reverse("trainings:course_detail", args=[course.slug]),
            button=_("Enrol colleagues") if only else _("View and enrol"),
            facts=facts_of(course),
            is_sample=course.is_sample,
        )
        for course in open_now()[:SHOWN]
    ]
    return for_firm(only, rows) if only else Panel(title=_("Courses"), rows=rows, links=[all_of_mine(), all_open()])
