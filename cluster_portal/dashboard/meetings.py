"""Dashboard cards for council meetings, each with its next step."""

from dataclasses import dataclass, replace
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from council.electorate import quorum_of
from council.models import ActionItem, Invitation, Meeting
from council.papers import missing_papers, next_meeting
from ideas.models import Idea
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import number

State = Meeting.State
SEPARATOR = " · "


@dataclass(frozen=True)
class MeetingCard:
    """``first`` is what matters most, ``more`` the rest; ``is_next_step``: the button is this person's next step."""

    title: str
    first: str
    more: str
    url: str
    button: str
    is_next_step: bool


def meeting_cards(user: Any, language: str) -> list[MeetingCard]:
    """The next meeting, and minutes that wait; one of them is the next step. None for who reads nothing of the council.

    Minutes come first, because until they are published nobody outside reads what was decided, but not on the day of a
    meeting: many councils confirm the last minutes at the next one. Thirteen queries at most.
    """
    if not user.has_perm("council.view_meeting"):
        return []
    written, meeting = user.has_perm("council.publish_meeting") and minutes_that_wait(), next_meeting()
    cards = [minutes_card(written)] if written else []
    if meeting is not None:
        cards.insert(0 if meeting.held_on == today() else 1, coming_card(meeting, user, language))
    first, *others = cards or [no_meeting_card(user)]
    return [first, *(replace(card, is_next_step=False) for card in others)]


def minutes_that_wait() -> Meeting | None:
    """The oldest meeting whose minutes are neither confirmed nor published. One query."""
    written = Meeting.objects.filter(state__in=[State.HELD, State.CONFIRMED]).select_related("year")
    return written.order_by("held_on", "pk").first()


def minutes_card(meeting: Meeting) -> MeetingCard:
    is_confirmed = meeting.state == State.CONFIRMED
    return MeetingCard(
        title=f"{name_of(meeting)}{_(', ')}{format_day(meeting.held_on)}",
        first=_("The minutes are waiting to be published.")
        if is_confirmed
        else _("The minutes are waiting to be finalised."),
        more=_("The public cannot see them until then."),
        url=board_of(meeting),
        button=_("Review and publish") if is_confirmed else _("Review and finalise"),
        is_next_step=True,
    )


def no_meeting_card(user: Any) -> MeetingCard:
    calls = user.has_perm("council.call_meeting")
    last = Meeting.objects.filter(held_on__lt=today()).exclude(state=State.CANCELLED).order_by("-held_on").first()
    said = [_("The last meeting was on %(day)s.") % {"day": format_day(last.held_on)}] if last else []
    if calls:
        said += what_goes_on_its_agenda()
    else:
        said.append(_("The date and agenda will appear here when the secretary invites you."))
    return MeetingCard(
        title=_("Next council meeting"),
        first=_("No meeting scheduled."),
        more=" ".join(said),
        url=reverse("admin:council_meeting_add") if calls else own_desk(user),
        button=_("Prepare a meeting") if calls else _("My council dashboard"),
        is_next_step=calls,
    )


def what_goes_on_its_agenda() -> list[str]:
    """Open action items and shortlisted ideas, in words; an empty list without any. Two queries."""
    items, ideas = ActionItem.objects.open().count(), Idea.objects.to_decide().count()
    words = []
    if items:
        words.append(ngettext("%(count)s open action item", "%(count)s open action items", items))
    if ideas:
        words.append(ngettext("%(count)s shortlisted idea", "%(count)s shortlisted ideas", ideas))
    said = [text % {"count": number(count)} for text, count in zip(words, filter(None, (items, ideas)), strict=True)]
    return [_("For the agenda: %(what)s.") % {"what": _(" and ").join(said)}] if said else []


def coming_card(meeting: Meeting, user: Any, language: str) -> MeetingCard:
    calls, is_today = user.has_perm("council.call_meeting"), meeting.held_on == today()
    lacks = missing_papers(meeting) if calls else []
    items = meeting.agenda.count()
    said = [ngettext("%(count)s item on the agenda", "%(count)s items on the agenda", items) % {"count": number(items)}]
    if meeting.state == State.CALLED:
        said.append(answers_to(meeting))
    first = lacks[0] if lacks else _("Everything is ready.") if calls else ""
    if is_today and calls:
        first = said_of_quorum(meeting)
    button = _("Start the meeting") if is_today else _("Continue preparing")
    return MeetingCard(
        title=f"{name_of(meeting)}{_(', ')}{when(meeting, language)}",
        first=first,
        more=SEPARATOR.join(said),
        url=board_of(meeting) if calls else own_desk(user),
        button=button if calls else _("My council dashboard"),
        is_next_step=calls,
    )


def answers_to(meeting: Meeting) -> str:
    """How many of those who were invited last have answered. One query."""
    rows = list(meeting.invitations.order_by("-round").values_list("round", "answer"))
    newest = [answer for round_, answer in rows if round_ == rows[0][0]]
    answered = sum(answer != Invitation.Answer.NONE for answer in newest)
    return _("%(answered)s of %(invited)s have replied") % {
        "answered": number(answered),
        "invited": number(len(newest)),
    }


def said_of_quorum(meeting: Meeting) -> str:
    """Who said they come, against what the rule of that day needs. Four queries."""
    coming = [Invitation.Answer.COMING, Invitation.Answer.ALTERNATE]
    seats = meeting.invitations.filter(answer__in=coming).values("seat").distinct().count()
    needed = quorum_of(meeting).needed
    return _("%(coming)s will attend; the quorum is %(needed)s.") % {
        "coming": number(seats),
        "needed": number(needed),
    }


def name_of(meeting: Meeting) -> str:
    return _("Meeting %(number)s") % {"number": localised(meeting.number)}


def when(meeting: Meeting, language: str) -> str:
    """«امروز، ساعت ۱۰:۰۰» or «چهارشنبه ۹ دی ۱۴۰۵، ساعت ۱۰:۰۰»."""
    day = _("today") if meeting.held_on == today() else format_day(meeting.held_on, "full", language)
    if meeting.starts_at is None:
        return day
    return _("%(day)s at %(time)s") % {"day": day, "time": localised(f"{meeting.starts_at:%H:%M}")}


def board_of(meeting: Meeting) -> str:
    return reverse("admin:council_meeting_board", args=[meeting.pk])


def own_desk(user: Any) -> str:
    """The member's own desk, or the list of meetings for who has a desk of staff only."""
    return reverse("council:desk" if user.has_perm("council.add_comment") else "admin:council_meeting_changelist")
