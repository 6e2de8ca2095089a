"""Membership in “Recent activity”. Survey answers and a firm's people are never listed."""

from collections.abc import Collection
from functools import partial

from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core.admin.record_parts import admin_url
from members.models import Firm

State = Firm.State


def find_firms(states: Collection[str], keys: Collection[str], user: User) -> dict[str, Record]:
    rows = Firm.objects.visible_to(user).filter(state__in=states).only("tracking_code", "name", "name_en")
    return {firm.key: Record(str(firm), admin_url(firm)) for firm in rows_with(rows, "tracking_code", keys)}


def register_topics() -> None:
    topic = partial(Topic, icon="members", model=Firm, permissions=("members.view_firm",))
    register(
        30,
        topic(
            title=_("Membership applications"),
            new=State.APPLIED,
            old=("", State.DRAFT, State.MORE_INFORMATION, State.REJECTED),
            find=partial(find_firms, State.values),
        ),
        topic(
            title=_("Members admitted or reinstated"),
            new=State.ACTIVE,
            find=partial(find_firms, [*Firm.MEMBER_STATES, State.LEFT]),
            names_author=True,
        ),
        topic(title=_("Members who left"), new=State.LEFT, find=partial(find_firms, [State.LEFT])),
    )
