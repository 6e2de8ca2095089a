"""Send published minutes to each council member, with their action items."""

import datetime as dt

from django.utils import translation
from django.utils.translation import gettext as _

from council.domain import calendar
from council.domain.addresses import absolute
from council.domain.calling.guests import Guest, people_on
from council.models import ActionItem, Decision, Meeting, Seat
from council.notifications.message_kinds import MINUTES
from persian.jalali import format_day, today
from post.models import Message
from post.outcome import can_reach, queue
from post.services import letter

NEWS_FOR = dt.timedelta(days=180)  # minutes of an older meeting are entered for the record


def tell_minutes(meeting: Meeting) -> None:
    """Notify those who held a seat on the meeting's date or hold one today. Called on publication.

    Message keys prevent duplicates whatever later happens to the minutes. Sample meetings send nothing.
    """
    if meeting.is_sample or meeting.source_id or meeting.held_on < today() - NEWS_FOR:
        return
    seats = Seat.objects.in_force(meeting.held_on) | Seat.objects.in_force(today())
    decisions = list(Decision.objects.adopted().filter(agenda_item__meeting=meeting).order_by("number"))
    tasks = list(ActionItem.objects.open().filter(meeting=meeting).order_by("due_on", "pk"))
    guests = people_on(seats.select_related("user").order_by("pk"))
    reached = [guest for guest in guests if can_reach(guest.address)]
    made = [compose(guest, meeting, decisions, [task for task in tasks if is_theirs(task, guest)]) for guest in reached]
    meeting.outcome = queue(made, unreachable=[one.seats[0].listed_name for one in guests if one not in reached])


def is_theirs(task: ActionItem, guest: Guest) -> bool:
    """Whether they still hold the seat, or represent the institution, that owns it. Its text may be confidential."""
    held = [seat for seat in guest.seats if seat.is_in_force(today())]
    institutions = {seat.institution_id for seat in held if seat.institution_id and seat.alternate_for_id is None}
    return task.seat_id in {seat.pk for seat in held} or task.institution_id in institutions


def compose(guest: Guest, meeting: Meeting, decisions: list[Decision], tasks: list[ActionItem]) -> Message:
    with translation.override(guest.language):
        title = calendar.titles()(meeting)
        context = {
            "person": guest.seats[0].shown_person,
            "meeting": title,
            "day": format_day(meeting.held_on, "full"),
            "decisions": decisions,
            "tasks": [(task, format_day(task.due_on)) for task in tasks],
            "url": absolute("council:meeting_detail", meeting.key),
            "file": absolute("council:minutes_file", meeting.key),
            "desk": absolute("council:desk") if guest.account else "",
        }
        made: Message = letter(
            guest.address,
            "council/email/minutes",
            context,
            subject=_("Minutes: %(meeting)s") % {"meeting": title},
            key=f"minutes/{meeting.pk}/{guest.seats[0].pk}",
            kind=MINUTES,
            about=meeting,
            facts={"seats": [seat.pk for seat in guest.seats], "has_tasks": bool(tasks)},
            owner=guest.account,
        )
        return made
