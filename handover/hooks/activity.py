"""Handover tasks in “Recent activity”."""

from collections.abc import Collection
from functools import partial

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from handover.models import Duty

State = Duty.State


def find_duties(states: list[str], keys: Collection[str], user: User) -> dict[str, Record]:
    rows = rows_with(Duty.objects.visible_to(user).filter(state__in=states), "number", keys)
    return {duty.key: Record(str(duty), admin_url(duty)) for duty in rows}


def register_topics() -> None:
    topic = partial(Topic, icon="flag", model=Duty, permissions=("handover.view_duty",), module="handover")
    register(
        90,
        topic(
            title=_("Tasks handed over to the network"),
            new=State.TRANSFERRED,
            old=(State.PLANNED, State.SHADOWING),
            find=partial(find_duties, [State.TRANSFERRED, State.ACCEPTED]),
            names_author=True,
        ),
        topic(
            title=_("Tasks accepted by the network"), new=State.ACCEPTED, find=partial(find_duties, [State.ACCEPTED])
        ),
    )
