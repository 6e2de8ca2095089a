"""What has been paid for enrolments. The dues app records that, and registers its lookup here."""

from collections.abc import Callable, Iterable

from core import modules
from trainings.models import Enrolment

Lookup = Callable[[list[Enrolment]], dict[int, int]]
_lookups: list[tuple[int, Lookup]] = []


def register(lookup: Lookup) -> None:
    _lookups.append((0, lookup))


def paid_for(enrolments: Iterable[Enrolment]) -> dict[int, int]:
    """Rials by enrolment ID, net of refunds. Empty while dues are switched off."""
    found = (lookup(list(enrolments)) for lookup in modules.active(_lookups))
    return next(found, {})
