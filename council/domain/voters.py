"""The electorate of a ballot: fixed when it is sent, and compared with who holds the seats today."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _

from accounts.models import User
from council.domain.calling.guests import Guest, people_on
from council.models import Ballot, BallotPaper, Seat
from persian.jalali import format_day, today


def describe_elector(seats: Sequence[Seat], *, has_namesake: bool = False) -> dict[str, Any]:
    """One person and their seats, as the snapshot of a decision holds them."""
    first = seats[0]
    facts = {
        "seats": [seat.pk for seat in seats],
        "user": first.user_id,
        "person": first.person,
        "roles": [seat.role for seat in seats],
        "institutions": [seat.institution.key for seat in seats if seat.institution],
    }
    optional = {"person_en": first.person_en}
    if has_namesake:
        optional |= {"firm": first.firm_name, "firm_en": first.firm_name_en}
        optional |= {"note": first.note, "note_en": first.note_en}
    return facts | {name: value for name, value in optional.items() if value}


def elector_of(paper: BallotPaper) -> dict[str, Any]:
    return paper.elector or describe_elector([paper.seat]) | {"person": paper.person}


def voting_seats(day: Any) -> list[Seat]:
    return list(Seat.objects.in_force(day).voting().select_related("user", "institution").order_by("pk"))


def own_seats(paper: BallotPaper, seats: Iterable[Seat]) -> tuple[Seat, ...]:
    """Those of the seats that the paper's member holds: not one that was given to another account since."""
    elector = elector_of(paper)
    user = elector["user"]
    return tuple(
        seat for seat in seats if (seat.user_id == user if user and seat.user_id else seat.pk in elector["seats"])
    )


@dataclass(frozen=True)
class Voter:
    """A member who was asked, with the voting seats they still hold today."""

    paper: BallotPaper
    seats: tuple[Seat, ...]

    @property
    def has_closed_account(self) -> bool:
        return any(seat.user and not seat.user.is_active for seat in self.seats)

    @property
    def guest(self) -> Guest | None:
        """Who may open the ballot today. Staff can still record the vote of a member whose account is closed."""
        return Guest(self.seats) if self.seats and not self.has_closed_account else None

    @property
    def address(self) -> str:
        return self.guest.address if self.guest else ""

    @property
    def is_eligible(self) -> bool:
        """Whether staff can record their vote. A seat that ended after the deadline still counts, at one query."""
        last_day = self.paper.ballot.last_day
        return bool(self.seats or (last_day < today() and own_seats(self.paper, voting_seats(last_day))))

    @property
    def is_awaited(self) -> bool:
        return bool(self.seats) and not self.paper.choice


def voter_of(paper: BallotPaper) -> Voter:
    return Voter(paper, own_seats(paper, voting_seats(today())))


def voters_of(ballot: Ballot) -> list[Voter]:
    """Two queries."""
    seats = voting_seats(today())
    papers = ballot.papers.select_related("seat__institution", "message", "recorded_by").order_by("pk")
    return [Voter(paper, own_seats(paper, seats)) for paper in papers]


def open_papers(user: User, seats: Iterable[Seat], *, with_proposals: bool = True) -> list[BallotPaper]:
    """The papers of open ballots that belong to the holder of these seats. One query, none without a vote."""
    own = [seat for seat in seats if seat.user_id == user.pk and seat.is_voting and not seat.alternate_for_id]
    if not own:
        return []
    papers = BallotPaper.objects.filter(ballot__in=Ballot.objects.open_on(today()))
    papers = papers.select_related("seat__institution")
    if with_proposals:
        papers = papers.select_related("ballot__decision__agenda_item")
    return [paper for paper in papers.order_by("ballot__last_day", "pk") if own_seats(paper, own)]


@dataclass(frozen=True)
class BackdatedChanges:
    """How the register now differs from the electorate on the day the ballot was sent.

    ``key`` identifies these differences, so that a form can show that staff have seen them.
    """

    warnings: list[str]
    key: str


def backdated_changes(ballot: Ballot, papers: Sequence[BallotPaper]) -> BackdatedChanges:
    seats = voting_seats(ballot.sent_on)
    day = format_day(ballot.sent_on)
    asked = {seat for paper in papers for seat in own_seats(paper, seats)}
    removed = [paper for paper in papers if not own_seats(paper, seats)]
    added = [guest.seats[0] for guest in people_on(seats) if not asked.intersection(guest.seats)]
    was_asked = _("%(person)s was asked to vote, but the records now show that they held no voting seat on %(day)s.")
    not_asked = _("%(person)s was not asked to vote, but the records now show that they held a voting seat on %(day)s.")
    return BackdatedChanges(
        [was_asked % {"person": paper.person, "day": day} for paper in removed]
        + [not_asked % {"person": seat.listed_name, "day": day} for seat in added],
        "".join([*(f"-{paper.pk}" for paper in removed), *(f"+{seat.pk}" for seat in added)]),
    )
