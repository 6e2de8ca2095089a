"""What a firm's contact and its phone for customers hold about a person, now and in earlier versions."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from accounts.registries.personal_records import Person, PersonalRecord
from members.domain.contacts import as_written, list_contact_addresses, paused_addresses, read_versions
from members.domain.producers import list_colleagues
from members.models import Firm
from members.services.contact_erasure import blank_versions, erase_traces, sent_to_contact
from members.services.states import lock_firm
from persian.contacts import mobile_of
from persian.names import is_same_name

EDIT = "members.change_firm"


def list_contacts(person: Person, firm: Firm) -> Iterator[PersonalRecord]:
    """One record for each name that is the person's or had their address, and one for each address without a name."""
    is_own_firm = firm.pk in person.firm_ids
    colleagues = list_colleagues(person, firm.pk)
    has_namesake = any(person.is_named(user.full_name) for user in colleagues)
    wanted = find_wanted(person, firm)
    former_names = [name for user in person.accounts for name in user.former_names]
    contacts: dict[tuple[str, str], dict[str, None]] = defaultdict(dict)
    for name, address in list_contact_addresses(firm):
        may_be_theirs = person.is_named(name) or any(is_same_name(name, former) for former in former_names)
        if address in wanted:
            contacts[name, "" if name else address][address] = None
        elif is_own_firm and name and may_be_theirs:
            contacts.setdefault((name, ""), {})
    for (name, _address), addresses in contacts.items():
        is_named_at_own_firm = is_own_firm and person.is_named(name)
        yield PersonalRecord(
            firm,
            name or ("" if is_own_firm else firm.name),
            list(addresses),
            partial(erase_contact, person, firm, name, set(addresses)),
            is_linked=is_named_at_own_firm and not has_namesake,
            is_foreign=is_named_at_own_firm and has_namesake,
            messages=sent_to_contact(firm, list(addresses)),
            part=_("Firm’s contact"),
            title=str(firm),
            permissions=() if is_own_firm else (EDIT,),
        )


def find_wanted(person: Person, firm: Firm) -> set[str]:
    """The person's addresses, and those that leaving this firm would pause. A producer's mobile is its identity."""
    representatives = [user for user in person.accounts if firm.representatives.filter(user=user).exists()]
    paused = {address for user in representatives for address in paused_addresses(firm, leaver=user)}
    paused -= {address for user in list_colleagues(person, firm.pk) for address in (user.email, user.mobile)}
    return (person.addresses | paused) - ({firm.contact_mobile} if firm.is_producer else set())


def erase_contact(person: Person, firm: Firm, name: str, addresses: set[str]) -> None:
    """Only in the versions that bear this name: a predecessor or successor may have the same address."""
    firm = lock_firm(firm)
    written = as_written(addresses)
    named = Q(contact_person=name)
    if name:
        blank_versions(firm, named & Q(contact_phone__in=written, public_phone__in=written), "public_phone")
    blank_versions(firm, named & Q(contact_email__in=written), "contact_email")
    blank_versions(firm, named & Q(contact_phone__in=written), "contact_phone")
    blank_versions(firm, named, "contact_person")
    erase_traces(firm=firm, names={name} - {""}, addresses=addresses - person.kept_addresses, by=person.by)


def list_public_phones(person: Person, firm: Firm) -> Iterator[PersonalRecord]:
    """Where it is also the number of a named contact, it goes or stays with that contact."""
    is_own_firm = firm.pk in person.firm_ids
    versions = read_versions(firm.records, "contact_person", "contact_phone", "public_phone")
    mobiles = {
        mobile_of(public) for name, phone, public in versions if not name or mobile_of(phone) != mobile_of(public)
    }
    for mobile in sorted(mobiles & person.addresses):
        yield PersonalRecord(
            firm,
            "" if is_own_firm else firm.name,
            [mobile],
            partial(erase_public_phone, person, firm, mobile),
            part=_("Phone for customers (may be public)"),
            column="public_phone",
            title=str(firm),
            permissions=() if is_own_firm else (EDIT,),
        )


def erase_public_phone(person: Person, firm: Firm, mobile: str) -> None:
    firm = lock_firm(firm)
    written = as_written({mobile})
    is_named_contacts = Q(contact_phone__in=written) & ~Q(contact_person="")
    blank_versions(firm, Q(public_phone__in=written) & ~is_named_contacts, "public_phone")
    erase_traces(firm=firm, names=set(), addresses={mobile} - person.kept_addresses, by=person.by)
