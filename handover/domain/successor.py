"""Who takes over the cluster: the network, and its people's accounts."""

import datetime as dt
from collections.abc import Collection
from dataclasses import dataclass

from django.db.models import CharField, Count, Exists, OuterRef, Q, QuerySet
from django.db.models.functions import Cast
from django.utils.translation import gettext as _

from accounts.domain import roles
from accounts.models import User
from core import cluster_settings, governance
from council.models.cluster import LEAD_TIME
from filing.models import StateChange
from handover.models import RoleTransfer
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


def role_grants(names: Collection[str]) -> QuerySet[StateChange]:
    """A subquery: when somebody else gave the outer user one of these roles, for the handover.

    That is from 90 days before the last day or the sign-off, or earlier if the giver has left since then.
    """
    cluster = cluster_settings.cluster()
    if cluster is None:
        return StateChange.objects.none()
    entries = StateChange.objects.filter(model=User._meta.label_lower, object_key=Cast(OuterRef("pk"), CharField()))
    start = min(cluster.ending_starts_on, (cluster.handed_over_on or dt.date.max) - LEAD_TIME)
    giver_left = Q(by__is_active=False, by__last_login__date__gte=start)
    grants = entries.filter(Q(at__date__gte=start) | giver_left, new__in=names, by__isnull=False)
    return grants.exclude(by=OuterRef("pk"))


def successors() -> QuerySet[User]:
    """New administrators and those who received a role by transfer."""
    is_new = Q(Exists(role_grants([roles.ADMINISTRATOR])), groups__name=roles.ADMINISTRATOR)
    has_received = Q(Exists(role_grants(roles.ADMIN_ROLES)), pk__in=RoleTransfer.objects.values("arriving"))
    return User.objects.filter(is_new | has_received, is_active=True, is_staff=True)


def has_successor_signed_in() -> bool:
    before_sign_in = role_grants(roles.ADMIN_ROLES).filter(at__lte=OuterRef("last_login"))
    return successors().filter(Exists(before_sign_in)).exists()


def is_lone_first_account(user: User) -> bool:
    """Such an account has no roles to transfer, so it adds its successor under Users."""
    if not user.is_superuser or RoleTransfer.objects.exists():
        return False
    colleagues = User.objects.filter(is_active=True, groups__name__in=[roles.FACILITATOR, roles.STAFF])
    return not colleagues.exclude(pk=user.pk).exclude(Exists(role_grants([roles.ADMINISTRATOR, roles.STAFF]))).exists()


def successor_hint() -> str:
    text = _("Under Users, give your successor the roles “%(admin)s” and “%(staff)s”. They then close the old account.")
    return text % {"admin": roles.word(roles.ADMINISTRATOR), "staff": roles.word(roles.STAFF)}
