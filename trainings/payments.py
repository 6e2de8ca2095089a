"""What has been paid for enrolments. The dues app records that, and registers its lookup here."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import Q

from core import modules
from trainings.models import Course, Enrolment

Lookup = Callable[[list[Enrolment]], dict[int, int]]
_lookups: list[tuple[int, Lookup]] = []
_ledgers: list[tuple[int, Callable[[list[Enrolment]], list[Any]]]] = []


def register(lookup: Lookup) -> None:
    _lookups.append((0, lookup))


def register_accounts(lookup: Callable[[list[Enrolment]], list[Any]]) -> None:
    _ledgers.append((0, lookup))


def accounts_for(enrolments: Iterable[Enrolment]) -> dict[int, Any]:
    """The ledger's accounts that have a fee or an entry, by enrolment ID. Empty while dues are switched off."""
    rows = [row for row in enrolments if not row.replaced_by_id]
    accounts = (account for lookup in modules.active(_ledgers) for account in lookup(rows))
    return {account.subject.pk: account for account in accounts if account.fee or account.payments}


def paid_for(enrolments: Iterable[Enrolment]) -> dict[int, int]:
    """Rials by enrolment ID, net of refunds. Empty while dues are switched off."""
    found = (lookup(list(enrolments)) for lookup in modules.active(_lookups))
    return next(found, {})


@dataclass(frozen=True)
class Withdrawal:
    """What giving up a place means for its fee."""

    refund: int
    fee_stands: bool


def withdrawals(enrolments: Iterable[Enrolment]) -> dict[int, Withdrawal]:
    """By enrolment ID, the same before and after the withdrawal."""
    rows = list(enrolments)
    paid = paid_for(rows)
    running = [row for row in rows if row.fee and row.course.state == Course.State.RUNNING]
    charged = [row.pk for row in running if row.course.records_fees or row.pk in paid]
    attended = Q(fee_stands=True) | Q(state=Enrolment.State.CONFIRMED, attendances__is_present=True)
    standing = Enrolment.objects.filter(attended, pk__in=charged).values_list("pk", flat=True)
    stands = set(standing) if charged and modules.is_on("dues") else set()
    return {
        row.pk: Withdrawal(max(paid.get(row.pk, 0) - (row.fee if row.pk in stands else 0), 0), row.pk in stands)
        for row in rows
    }
