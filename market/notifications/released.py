"""The recipient helpers of release 0.2.0, for other programs. The portal uses ``members.domain.recipients``."""

from dataclasses import dataclass

from django.db.models import Prefetch, QuerySet

from members.domain.recipients import Topic, recipients_of
from members.models import Firm, Representative


@dataclass(frozen=True)
class Reader:
    name: str
    address: str
    language: str


def with_people(firms: QuerySet[Firm]) -> QuerySet[Firm]:
    """Prefetch each firm's current representatives as ``people``."""
    people = Representative.objects.current().filter(user__is_active=True).select_related("user").order_by("pk")
    return firms.prefetch_related(Prefetch("representatives", people, to_attr="people"))


def reader_of(firm: Firm) -> Reader | None:
    """One recipient for the firm, preferably with an email address."""
    first = min(recipients_of(firm, Topic.MEMBERSHIP), key=lambda person: not person.email, default=None)
    return Reader(first.name, first.address, first.language) if first else None
