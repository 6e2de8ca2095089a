"""A member's status, as the members list and the member's page show it."""

from django.utils.translation import gettext as _

from core.admin.cells import badge
from members.models import Firm
from members.services.directory import is_stale

State = Firm.State
TONES: dict[str, str] = {
    State.DRAFT: "draft",
    State.APPLIED: "run",
    State.MORE_INFORMATION: "run",
    State.ACTIVE: "fine",
    State.SUSPENDED: "late",
}


def status_badge(firm: Firm) -> str:
    if firm.state == State.ACTIVE and is_stale(firm):
        return badge(_("Profile out of date"), "risk")
    return badge(State(firm.state).label, TONES.get(firm.state, "stop"))
