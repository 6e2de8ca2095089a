"""Resend invitations when a member's address changes."""

from functools import partial

from council.domain.calling.links import newest_rows
from council.models import Meeting, Seat
from council.services.invitations import at_new_addresses, invite_at_new_address
from persian.jalali import today
from post.tasks.failed_jobs import do_each

JOB = "invitations to new addresses"


def resend_invitations() -> None:
    """A scheduled job, safe to run again. One query, and one for each called meeting."""
    coming = Meeting.objects.filter(state=Meeting.State.CALLED, held_on__gte=today(), is_sample=False)
    for meeting in coming.order_by("pk"):
        guests = at_new_addresses(newest_rows(meeting))
        seats = {f"{meeting.pk}/{guest.seats[0].pk}": guest.seats[0] for guest in guests}
        if seats:
            do_each(JOB, list(seats), partial(resend, meeting, seats))


def resend(meeting: Meeting, seats: dict[str, Seat], key: str) -> None:
    invite_at_new_address(meeting=meeting, seat=seats[key])
