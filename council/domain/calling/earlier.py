"""Who was invited to a meeting before, what they were told, and what they answered."""

from collections.abc import Sequence

from council.domain.calling.changes import Former, is_same_time, said_by
from council.domain.calling.guests import Guest, people_on
from council.models import Invitation, Meeting


class Earlier:
    """All invitations to a meeting so far, oldest first. One query, and two for each round that is asked about."""

    def __init__(self, meeting: Meeting) -> None:
        self.meeting = meeting
        self.rows = list(meeting.invitations.select_related("seat__user", "message").order_by("round", "pk"))
        self.last: int = self.rows[-1].round if self.rows else 0
        self._said: dict[int, Former | None] = {}

    def rows_of(self, guest: Guest) -> list[Invitation]:
        return [row for row in self.rows if row.seat in guest.seats]

    def said_in(self, number: int) -> Former | None:
        if number not in self._said:
            self._said[number] = said_by(next(row for row in self.rows if row.round == number), self.meeting)
        return self._said[number]

    def known_to(self, guest: Guest) -> Former | None:
        """What the last invitation that reached them said: a later one may still wait in the outbox."""
        rows = self.rows_of(guest)
        reached = [row for row in rows if row.message is None or row.message.has_left] or rows
        return self.said_in(reached[-1].round) if reached else None

    def standing_answer(self, guest: Guest) -> Invitation | None:
        """Their answer to the last invitation, unless the day or the hours have changed since."""
        answered = next((row for row in self.rows_of(guest) if row.round == self.last and row.answer), None)
        former = self.said_in(self.last) if answered else None
        return answered if former and is_same_time(former, self.meeting) else None

    def people(self, without: Sequence[Guest] = ()) -> list[Guest]:
        """Everybody who was ever invited, except those among ``without``, on whichever seat."""
        staying = {seat for guest in without for seat in guest.seats}
        seats = sorted({row.seat for row in self.rows} | staying, key=lambda seat: seat.pk)
        return [guest for guest in people_on(seats) if staying.isdisjoint(guest.seats)]
