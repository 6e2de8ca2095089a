"""Requests and tenders in “Recent activity”. Bids are never listed, and neither is who acted for a buyer."""

from collections.abc import Collection
from functools import partial
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from accounts.registries.activity import Record, Topic, register, rows_with
from core import modules
from market.models import Need

State = Need.State


def listed_needs(user: User) -> Any:
    rows = Need.objects.visible_to(user)
    return rows if modules.is_on("tenders") else rows.filter(setad_number="")


def need_url(need: Need, user: User) -> str:
    return reverse(
        "market:need_desk" if user.has_perm("market.post_need") else "market:need_detail", args=[need.number]
    )


def find_needs(states: list[str], keys: Collection[str], user: User) -> dict[str, Record]:
    rows = rows_with(listed_needs(user).filter(state__in=states), "number", keys)
    return {need.key: Record(str(need), need_url(need, user)) for need in rows}


def register_topics() -> None:
    topic = partial(Topic, icon="market", model=Need, permissions=("market.view_need",), module="market")
    register(
        70,
        topic(
            title=_("Requests and tenders opened"),
            new=State.OPEN,
            find=partial(find_needs, [State.OPEN, State.CLOSED, State.DECIDED]),
        ),
        topic(
            title=_("Requests and tenders closed"),
            new=State.CLOSED,
            old=(State.OPEN,),
            find=partial(find_needs, [State.CLOSED, State.DECIDED]),
        ),
        topic(
            title=_("Outcomes of requests and tenders"), new=State.DECIDED, find=partial(find_needs, [State.DECIDED])
        ),
    )
