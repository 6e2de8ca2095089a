"""Builders of joint answers: firms of one network, and a partner in an answer."""

from members.models import Network, NetworkMember
from persian.jalali import today
from tests.market import build_needs
from tests.support import build


def network(*firms, key="one", **fields):
    """A business network of these firms."""
    values = {"kind": "business", "legal_form": "consortium", "name": f"شبکه {key}"} | fields
    made = Network.objects.create(key=key, **values)
    NetworkMember.objects.bulk_create(NetworkMember(network=made, firm=firm, joined_on=today()) for firm in firms)
    return made


def neighbours(*names):
    """Firms of one network, each with somebody who acts for it: ``firm.person``."""
    firms = []
    for name in names:
        person = build.user(name, email=f"{len(firms)}@{name.encode().hex()[:8]}.example")
        firms.append(build_needs.firm_of(person, name=name, contact_phone="06133330000"))
        firms[-1].person = person
    network(*firms)
    return firms
