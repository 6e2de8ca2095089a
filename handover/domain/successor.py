"""Who has run the cluster since the handover."""

import datetime as dt
from dataclasses import dataclass

from django.db.models import Count

from core import governance
from members.models import Network


@dataclass(frozen=True)
class RunBy:
    """``network`` is None if the portal knows no network that took over."""

    network: Network | None
    since: dt.date


def run_by(day: dt.date | None = None) -> RunBy | None:
    """None, without a query, before the sign-off. After it: the network that received most tasks, umbrellas first."""
    since = governance.handed_over_on()
    if since is None or (day is not None and day < since):
        return None
    networks = Network.objects.annotate(tasks=Count("duties")).exclude(kind=Network.Kind.BUSINESS, tasks=0)
    return RunBy(networks.order_by("-kind", "-tasks", "pk").first(), since)
