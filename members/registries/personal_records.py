"""Records in any app that are, or may be, about an individual producer. Apps register finders in ``ready()``."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.db.models import Model, QuerySet
from django.utils.text import capfirst

from accounts.domain.roles import FIRM_REPRESENTATIVE
from accounts.models import User
from accounts.registries.personal_data import addresses_of
from council.models import InstitutionAgent, Seat
from members.domain.closed_applications import closed_applications
from members.domain.matching import match_key
from members.models import Firm, RegistrationDraft
from persian.contacts import mobile_of
from persian.direction import contact


@dataclass(frozen=True)
class Producer:
    """``names`` (match keys) and ``addresses``: all that the records ever had.

    ``accounts``: the producer's own, which are erased too. ``verified``: the addresses of those.
    ``by``: who erases.
    """

    records: list[Firm]
    names: set[str]
    addresses: set[str]
    accounts: list[User]
    verified: set[str]
    by: User | None

    def is_named(self, name: str) -> bool:
        return match_key(name) in self.names

    def is_verified(self, name: str, *addresses: str | None) -> bool:
        """Whether a record is surely theirs. Under another name, it may be that of a relative who shares the phone."""
        return not self.verified.isdisjoint(addresses) and (not name or self.is_named(name))


@dataclass(frozen=True)
class PersonalRecord:
    """A linked record is always erased, another only if staff confirm it. Without ``erase`` it must stay."""

    row: Model
    text: str
    is_linked: bool
    erase: Callable[[], object] | None

    @property
    def key(self) -> str:
        return f"{self.row._meta.label_lower}-{self.row.pk}"

    @property
    def label(self) -> str:
        return f"{capfirst(self.row._meta.verbose_name)}: \u2068{self.text}\u2069"


Finder = Callable[[Producer], Iterable[PersonalRecord]]
_finders: list[Finder] = []


def register(finder: Finder) -> None:
    """Finders also run while their module is off."""
    _finders.append(finder)


def find(firm: Firm, by: User | None = None) -> list[PersonalRecord]:
    producer = identify_producer(firm, by)
    return [record for finder in _finders for record in finder(producer) if record.row != firm]


def identify_producer(firm: Firm, by: User | None) -> Producer:
    """Collect the records, names, addresses and accounts by which the finders recognise the producer."""
    records = list(Firm.objects.filter(pk__in=firm.records))
    records += [application for application, member in closed_applications() if member == firm]
    names, addresses = collect_names_and_addresses(records)
    people = User.objects.filter(representations__firm__in=records).distinct()
    accounts = [user for user in people if match_key(user.full_name) in names and not has_other_roles(user, records)]
    verified = {address for user in accounts for address in addresses_of(user)}
    addresses = {address for address in addresses | verified if not address.endswith(".invalid")}
    return Producer(records, names, addresses, accounts, verified, by)


def collect_names_and_addresses(records: list[Firm]) -> tuple[set[str], set[str]]:
    """Return every name, as a match key, and every email address and mobile number that the records ever had."""
    fields = ("name", "name_en", "contact_email", "contact_phone")
    versions = set(Firm.history.filter(id__in=[record.pk for record in records]).values_list(*fields))
    versions |= {tuple(getattr(record, field) for field in fields) for record in records}
    names: set[str] = set()
    addresses: set[str] = set()
    for name, name_en, email, phone in versions:
        names |= {match_key(name), match_key(name_en)} - {""}
        addresses |= {address for address in (email.lower(), mobile_of(phone)) if address}
    addresses |= set(RegistrationDraft.objects.filter(firm__in=records).values_list("contact", flat=True))
    return names, addresses


def has_other_roles(user: User, records: list[Firm]) -> bool:
    """Only an administrator may erase such an account."""
    roles = (
        user.groups.exclude(name=FIRM_REPRESENTATIVE),
        Firm.objects.of(user).exclude(pk__in=[record.pk for record in records]),
        InstitutionAgent.objects.filter(user=user),
        Seat.objects.filter(user=user),
    )
    return user.is_staff or user.is_superuser or any(rows.exists() for rows in roles)


def by_contact(
    producer: Producer, rows: QuerySet[Any], delete: Callable[[Any], object] = QuerySet.delete
) -> Iterator[PersonalRecord]:
    """The rows whose ``contact`` is one of the producer's. ``delete`` gets each as a queryset."""
    for row in rows.filter(contact__in=producer.addresses).order_by("pk"):
        name = getattr(row, "full_name", "") or getattr(row, "name", "") or getattr(row, "contact_name", "")
        erase = partial(delete, rows.filter(pk=row.pk))
        yield PersonalRecord(row, describe(name, row.contact), producer.is_verified(name, row.contact), erase)


def describe(name: object, *addresses: str | None) -> str:
    return " · ".join(filter(None, [str(name), *(contact(address) for address in addresses if address)]))
