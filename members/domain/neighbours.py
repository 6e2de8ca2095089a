"""Firms that share a network. Only these can bid or buy jointly."""

from django.db.models import Q, QuerySet

from members.models import Firm, Network, NetworkMember
from persian.jalali import today


def networks_of(firm: Firm) -> QuerySet[Network]:
    """The networks that the firm is in today, business networks first."""
    own = NetworkMember.objects.in_force(today()).filter(firm=firm)
    return Network.objects.filter(pk__in=own.values("network"))


def neighbours_of(firm: Firm) -> QuerySet[Firm]:
    """Active members of these networks, without the firm itself."""
    rows = NetworkMember.objects.in_force(today()).filter(network__in=networks_of(firm).values("pk"))
    return Firm.objects.active().filter(pk__in=rows.values("firm")).exclude(pk=firm.pk).order_by("sort_text", "pk")


def firms_in(network: int) -> QuerySet[NetworkMember]:
    """The members of the network today; those of its networks too, where it is an umbrella."""
    return NetworkMember.objects.in_force(today()).filter(Q(network=network) | Q(network__part_of=network))


def shared_network(firm: Firm, other: Firm) -> Network | None:
    """A network that both are in today, a business network before an umbrella. One query."""
    return networks_of(firm).filter(pk__in=networks_of(other).values("pk")).first()
