"""A consultation item circulates a year's drafts among the invitees."""

from django.db import transaction

from accounts.models import User
from council.models import AgendaItem, ProgramYear
from council.services.locks import hold_meeting, raise_version, require_open
from filing.services import record_change


@transaction.atomic
def circulate_drafts(*, item: AgendaItem, year: ProgramYear | None, by: User) -> None:
    """Without a year, the item stops circulating. Raises ValidationError."""
    meeting = hold_meeting(item.meeting)
    require_open(meeting)
    AgendaItem.objects.filter(pk=item.pk).update(draft_year=year)
    raise_version(meeting)
    why = "drafts circulated" if year else "drafts no longer circulated"
    record_change(meeting, by=by, old=meeting.state, new=meeting.state, why=why)
