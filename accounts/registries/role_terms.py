"""Roles that lapse with an appointment. The account stays in the group, which then gives it no permissions."""

from collections.abc import Callable
from typing import Any

from django.contrib.auth import get_user_model
from django.db.models import Q, QuerySet

_lapsed: dict[str, Callable[[], QuerySet[Any]]] = {}


def register(role: str, lapsed_users: Callable[[], QuerySet[Any]]) -> None:
    """``lapsed_users()`` selects the keys of those whose appointment has ended. Called in ``AppConfig.ready()``."""
    _lapsed[role] = lapsed_users


def memberships_in_force() -> QuerySet[Any]:
    """The rows that link a ``user`` to a ``group``, without those that have lapsed by today."""
    rows: QuerySet[Any] = get_user_model().groups.through.objects.all()
    for role, lapsed_users in _lapsed.items():
        rows = rows.exclude(Q(group__name=role, user__in=lapsed_users()))
    return rows
