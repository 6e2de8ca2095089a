"""A request's status in the admin, where a badge means that it waits for somebody."""

from typing import Any

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from core.admin.cells import badge, fine
from market.models import Need
from market.views.needs.mine.reading import waits


def request_status(need: Any) -> str:
    """``need`` comes from ``with_activity()``."""
    if waits(need):
        return badge(_("Awaiting outcome"), "late")
    if need.is_open:
        return badge(_("Question to answer"), "risk") if need.is_asked else fine(_("Open for bids"))
    if need.state == Need.State.DRAFT:
        return badge(need.get_state_display(), "draft")
    return str(capfirst(need.get_outcome_display() or need.get_state_display()))
