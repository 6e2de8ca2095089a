"""A person's addresses in a request's contact line: they follow a change of address, and go when the person does."""

import re

from django.db.models import Q

from accounts.domain.access import can_open_admin
from accounts.registries.personal_data import addresses_of
from council.models import InstitutionAgent
from market.models import Need
from persian.contacts import mobile_of
from persian.digits import to_latin

EMAIL = r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+"
MOBILE = r"(?<![\d+])(?:(?:\+|[0۰]{2})[9۹][8۸][ -]?|[0۰])?[9۹](?:[ -]?\d){9}(?!\d)"
ADDRESS = re.compile(f"{EMAIL}|{MOBILE}")


def canonical(text):
    return text.lower() if "@" in text else mobile_of(to_latin(text))


def erase_person(user):
    """Blank a contact line that holds one of the person's verified addresses, or names them on their own request."""
    addresses, name = addresses_of(user), re.compile(rf"(?<![\w\u200c]){re.escape(user.full_name)}(?![\w\u200c])")
    buyers = InstitutionAgent.objects.filter(user=user).values("institution")
    own = set(Need.objects.filter(Q(posted_by=user) | Q(institution__in=buyers)).values_list("pk", flat=True))
    for pk, contact in list(Need.objects.exclude(contact="").values_list("pk", "contact")):
        is_named = pk in own and user.full_name and name.search(contact)
        if is_named or any(canonical(found) in addresses for found in ADDRESS.findall(contact)):
            Need.objects.filter(pk=pk).update(contact="")


def follow_address(change):
    """Firms that read the contact line reach the person at the new address, while the request is the person's."""
    if not change.new:
        return
    longest = Need._meta.get_field("contact").max_length
    agencies = InstitutionAgent.objects.filter(user=change.user)
    own = Q(institution__in=agencies.current().values("institution"))
    if can_open_admin(change.user):
        own |= Q(posted_by=change.user) & ~Q(institution__in=agencies.values("institution"))
    for pk, contact in list(Need.objects.filter(own).exclude(contact="").values_list("pk", "contact")):
        new = ADDRESS.sub(lambda found: change.new if canonical(found[0]) == change.old else found[0], contact)
        if new != contact and len(new) <= longest:
            Need.objects.filter(pk=pk).update(contact=new)
