"""In whose name a person may write to members: the office's, that of an institution, that of a network.

A firm writes to the members of its networks only, to ask who buys something with it.
"""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Cluster, Institution
from members.domain.neighbours import networks_of
from members.models import Firm, Network
from notices.models import SEND, own_senders
from persian.jalali import today

OFFICE = "office"


@dataclass(frozen=True)
class Sender:
    """A sender that the user can choose; ``key`` is its form value."""

    key: str
    name: str
    institution: Institution | None = None
    from_network: Network | None = None
    from_firm: Firm | None = None
    to_network: Network | None = None


def senders_of(user: User) -> list[Sender]:
    """Every name that this person may write in, the office's first. At most three queries."""
    institutions, networks = own_senders(user)
    found = []
    if user.has_perm(SEND):
        name = _("the secretariat of %(cluster)s") % {"cluster": Cluster.objects.first() or _("the cluster")}
        found.append(Sender(OFFICE, name))
    found += [
        Sender(f"institution-{row.pk}", str(row), institution=row)
        for row in Institution.objects.filter(pk__in=institutions)
    ]
    found += [
        Sender(f"network-{row.pk}", str(row), from_network=row) for row in Network.objects.filter(pk__in=networks)
    ]
    return found


def buyers_of(user: User) -> list[Sender]:
    """The user's senders for a joint purchase: their firms in a network, and networks that they represent.

    Two queries, plus one per firm.
    """
    found = []
    for firm in Firm.objects.of(user).filter(state=Firm.State.ACTIVE).order_by("sort_text", "pk"):
        for network in networks_of(firm):
            name = _("%(firm)s, to the members of %(network)s") % {"firm": firm, "network": network}
            found.append(Sender(f"firm-{firm.pk}-{network.pk}", name, from_firm=firm, to_network=network))
    _institutions, networks = own_senders(user)
    found += [
        Sender(f"network-{row.pk}", str(row), from_network=row, to_network=row)
        for row in Network.objects.in_force(today()).filter(pk__in=networks)
    ]
    return found
