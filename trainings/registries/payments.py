"""What has been paid for enrolments. The dues app records that, and registers its lookup here."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from core import modules
from persian.jalali import today
from trainings.models import Course, CourseSession, Enrolment, SessionAttendance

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


def with_payments(enrolments: Iterable[Enrolment]) -> set[int]:
    """The IDs of those that have an entry in the ledger, even while dues are switched off."""
    rows = list(enrolments)
    return {account.subject.pk for _order, lookup in _ledgers for account in lookup(rows) if account.payments}


def records_fees(course: Course) -> bool:
    """Whether the portal keeps accounts of this course's fees."""
    return course.records_fees and modules.is_on("dues")


def paid_for(enrolments: Iterable[Enrolment]) -> dict[int, int]:
    """Rials by enrolment ID, net of refunds. Empty while dues are switched off."""
    found = (lookup(list(enrolments)) for lookup in modules.active(_lookups))
    return next(found, {})


@dataclass(frozen=True)
class Withdrawal:
    """What giving up a place means for its fee. ``is_undecided``: staff must say, as attendance is missing."""

    refund: int
    fee_stands: bool
    is_undecided: bool = False


def lacks_attendance() -> Exists:
    """Whether a session has ended without a mark for the enrolment."""
    now = timezone.localtime()
    has_ended = Q(day__lt=now.date()) | Q(day=now.date(), ends_at__lte=now.time())
    marked = SessionAttendance.objects.filter(session=OuterRef("pk"), enrolment=OuterRef(OuterRef("pk")))
    return Exists(CourseSession.objects.filter(has_ended, ~Exists(marked), course=OuterRef("course")))


def standing_fees(ids: list[int]) -> dict[int, bool]:
    """Those of the enrolments whose fee outlasts a withdrawal, each with whether that is undecided."""
    attended = Exists(SessionAttendance.objects.filter(enrolment=OuterRef("pk"), is_present=True))
    found = {}
    for row in Enrolment.objects.filter(pk__in=ids).annotate(attended=attended, is_unmarked=lacks_attendance()):
        if row.fee_stands:
            found[row.pk] = row.is_fee_undecided
        elif row.state == Enrolment.State.CONFIRMED and (row.attended or row.is_unmarked):
            found[row.pk] = not row.attended
    return found


def has_begun(course: Course) -> bool:
    """Whether or not the scheduler has started it."""
    is_due = course.state == Course.State.OPEN and course.starts_on is not None and course.starts_on <= today()
    return is_due or course.state == Course.State.RUNNING


def withdrawals(enrolments: Iterable[Enrolment]) -> dict[int, Withdrawal]:
    """By enrolment ID, the same before and after the withdrawal."""
    rows = list(enrolments)
    paid = paid_for(rows)
    running = [row for row in rows if row.fee and has_begun(row.course)]
    charged = [row.pk for row in running if row.course.records_fees or row.pk in paid]
    stands = standing_fees(charged) if charged and modules.is_on("dues") else {}
    return {
        row.pk: Withdrawal(
            max(paid.get(row.pk, 0) - (row.fee if row.pk in stands else 0), 0),
            row.pk in stands,
            stands.get(row.pk, False),
        )
        for row in rows
    }
