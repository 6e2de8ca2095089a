"""The signed links by which a member answers an invitation without signing in.

A link names the meeting, the seat and the person that it was sent to, so it answers for nobody else: neither for a
successor in the seat, nor from a mistyped address. It takes answers and comments until the meeting begins, and
opens the shared papers until the minutes are final.
"""

import datetime as dt
from dataclasses import dataclass

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from accounts.domain.links import Claim, Holder, LinkRefusedError, PersonalLink, read_legacy
from council.domain.addresses import absolute
from council.domain.calendar import has_begun
from council.domain.calling.guests import Guest, people_on
from council.models import Comment, Invitation, Meeting, MeetingFile
from council.models.meeting import confidential_until_of
from persian.jalali import today

SALT = "council.answer"  # of the links of release 0.2.0
OPEN = ""  # no preselected answer


@dataclass(frozen=True)
class Invited:
    """Whom a link speaks for: the newest invitation of each seat that they hold; none if they have left."""

    meeting: Meeting
    rows: list[Invitation]
    answer: str  # preselected by the link

    @property
    def guest(self) -> Guest:
        return Guest(tuple(row.seat for row in self.rows))

    @property
    def is_over(self) -> bool:
        return not takes_answers(self.meeting)

    def papers(self) -> QuerySet[MeetingFile]:
        """What the link opens today. A seat that was held on the meeting's day may have ended since."""
        has_seat = any(not row.seat.has_ended(today()) for row in self.rows)
        if has_seat and self.meeting.state in (Meeting.State.CALLED, Meeting.State.HELD):
            return MeetingFile.objects.for_invitees().filter(meeting=self.meeting)
        return MeetingFile.objects.none()

    def comments(self) -> QuerySet[Comment]:
        """A link can be forwarded, so it shows only what was sent through it, and nothing on a confidential item."""
        sent = Comment.objects.filter(agenda_item__meeting=self.meeting, seat__in=self.guest.seats)
        dated = sent.filter(came_by=Comment.Way.LINK).alias(closed_until=confidential_until_of("agenda_item__"))
        return dated.filter(closed_until__isnull=True)

    def paper_links(self) -> list[tuple[MeetingFile, str]]:
        """Each paper with the URL that opens it for this person."""
        return [
            (paper, reverse("council:invitation_paper", args=[answer_token(self.meeting, self.guest), paper.pk]))
            for paper in self.papers()
        ]


def takes_answers(meeting: Meeting) -> bool:
    return meeting.state == Meeting.State.CALLED and not has_begun(meeting)


def answer_links(meeting: Meeting, guest: Guest) -> dict[str, str]:
    """An absolute URL for each answer and one with no preselection, in the active language."""
    answers = [OPEN, *filter(None, Invitation.Answer.values)]
    return {answer or "any": absolute("council:answer", answer_token(meeting, guest, answer)) for answer in answers}


def answer_token(meeting: Meeting, guest: Guest, answer: str = OPEN) -> str:
    day = dt.datetime.combine(meeting.held_on, dt.time(), timezone.get_default_timezone())
    holder = guest.holder
    key = f"{answer}-{meeting.pk}-{guest.seats[0].pk}"
    return ANSWER_LINK.token(key, user=holder.user, address=holder.address, expires=day + ANSWER_LINK.lifetime)


def find_invited(token: str) -> Invited | None:
    """None if the link does not open today."""
    try:
        return ANSWER_LINK.open(token).subject
    except LinkRefusedError:
        return None


def invited_by_key(key: str) -> Invited | None:
    """Two queries."""
    answer, meeting_key, seat_key = key.split("-")
    meeting = Meeting.objects.select_related("year").filter(pk=meeting_key).first()
    if meeting is None:
        return None
    rows = newest_rows(meeting)
    for guest in people_on(row.seat for row in rows):
        keys = {seat.pk for seat in guest.seats}
        if int(seat_key) in keys:
            return Invited(meeting, [row for row in rows if row.seat_id in keys], answer)
    return Invited(meeting, [], answer)


def holders_of(invited: Invited) -> list[Holder]:
    return invited.guest.holders if invited.rows else []


def legacy_claim(token: str) -> Claim | None:
    value = read_legacy(token, SALT)
    if not value:
        return None
    *key, mark = value.split("-", 3)
    return Claim("-".join(key), mark=mark, mark_salt=SALT)


ANSWER_LINK = PersonalLink(
    purpose="meeting",
    lifetime=dt.timedelta(days=365),  # from the day of the meeting, which can be postponed
    find=invited_by_key,
    holders=holders_of,
    refusal=_(
        "The person this invitation was sent to no longer holds the seat, or their email or mobile number has changed."
    ),
    legacy=legacy_claim,
)


def newest_rows(meeting: Meeting, rows: list[Invitation] | None = None) -> list[Invitation]:
    """The latest round's invitations whose seats are still held on the meeting's date.

    ``rows``: the meeting's invitations, newest round first, if already loaded.
    """
    if rows is None:
        related = ["seat__user", "seat__institution", "seat__alternate_for", "message"]
        rows = list(meeting.invitations.select_related(*related).defer("proposals").order_by("-round", "pk"))
    return [row for row in rows if row.round == rows[0].round and row.seat.is_in_force(meeting.held_on)]
