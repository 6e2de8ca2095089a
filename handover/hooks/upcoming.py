"""Handover tasks in the “Coming up” list."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.upcoming import Event, Period, register
from core import governance
from core.admin.record_parts import admin_url
from handover.admin.duties import OPEN
from handover.models import Duty


def list_duties(user: User, period: Period) -> Iterator[Event]:
    if governance.handed_over_on():  # the sign-off may have excepted a task, which then stays open
        return
    for duty in Duty.objects.visible_to(user).filter(state__in=OPEN, due_on__range=period).order_by("number"):
        yield Event(day=duty.due_on, kind=_("Handover task due"), title=str(duty), url=admin_url(duty), icon="flag")


def register_providers() -> None:
    register(75, list_duties, "handover.view_duty")
