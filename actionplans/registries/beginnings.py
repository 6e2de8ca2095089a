"""Registry of other sources of draft plans, such as adopted ideas."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.db.models import QuerySet

from accounts.models import User
from actionplans.models import ActionPlan, Activity
from core import modules


@dataclass(frozen=True)
class Beginning:
    """``rows()``: what is offered now; ``take(row=, year=, by=)`` makes the draft plan, or raises ValidationError.

    ``give_back(plan=, by=)``: the draft is dropped, and what it began from is offered again.
    ``inherit(plan=, by=)``: the plan takes over what its ``copied_from`` was linked to.
    ``disinherit(plan=, by=)``: it gives that up, because its ``copied_from`` was wrong.
    ``links(draft_ids)``: the rows that are deleted with these drafts.
    ``give_back_activity(activity=, by=)``: like ``give_back``, for one activity of a draft.
    """

    title: Any
    permission: str
    rows: Callable[[], QuerySet[Any]]
    take: Callable[..., ActionPlan]
    give_back: Callable[..., None] | None = None
    inherit: Callable[..., None] | None = None
    links: Callable[[list[int]], QuerySet[Any]] | None = None
    disinherit: Callable[..., None] | None = None
    give_back_activity: Callable[..., None] | None = None


_kinds: dict[str, Beginning] = {}


def register(key: str, beginning: Beginning) -> None:
    """Called in ``AppConfig.ready()``."""
    _kinds[key] = beginning


def kinds_for(user: User) -> dict[str, Beginning]:
    permitted = {key: kind for key, kind in _kinds.items() if user.has_perm(kind.permission)}
    return {key: kind for key, kind in permitted.items() if modules.allows("code", kind.take.__module__)}


def give_back(plan: ActionPlan, by: User) -> None:
    """Release every source of a dropped plan, whatever the user's permissions. Call it in the same transaction."""
    for kind in _kinds.values():
        if kind.give_back:
            kind.give_back(plan=plan, by=by)


def give_back_activity(activity: Activity, by: User) -> None:
    for kind in _kinds.values():
        if kind.give_back_activity:
            kind.give_back_activity(activity=activity, by=by)


def inherit(plan: ActionPlan, by: User) -> None:
    """Call it in the transaction that gives the plan its predecessor."""
    for kind in _kinds.values():
        if kind.inherit:
            kind.inherit(plan=plan, by=by)


def disinherit(plan: ActionPlan, by: User) -> None:
    """Call it while the plan still has the predecessor that it is about to lose."""
    for kind in _kinds.values():
        if kind.disinherit and plan.copied_from_id:
            kind.disinherit(plan=plan, by=by)


def draft_links(drafts: list[int]) -> list[QuerySet[Any]]:
    return [kind.links(drafts) for kind in _kinds.values() if kind.links]
