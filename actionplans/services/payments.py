"""Finding a payment that is recorded already, and recording or reversing many at once for imports."""

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.budget.budget_lines import SAME_LINE, line_key
from actionplans.models import Funding, Payment, PaymentReversal
from actionplans.services.funding import RECORDED, REVERSED, held, held_all
from filing.same_payment import Entry, Ledger, ask_if_separate
from filing.services import record_changes
from persian import clock


def ledgers_of(fundings: Collection[Funding]) -> dict[Funding, Ledger]:
    """The given rows of one budget line share a ledger, in which a spread payment counts as its sum. One query."""
    keys = {funding.pk: line_key(funding) for funding in fundings}
    entries = defaultdict(list)
    for row in Payment.objects.counting().filter(funding__in=fundings).order_by("pk"):
        entries[keys[row.funding_id]].append(Entry(row.amount, row.paid_on, debt=row.funding_id, row=row))
    ledgers = {key: Ledger(entries[key]) for key in set(keys.values())}
    return {funding: ledgers[keys[funding.pk]] for funding in fundings}


def lock_line(funding: Funding) -> list[Any]:
    """Lock the approved rows of this row's line and return them, oldest decision first. A pledge is returned alone."""
    same = {name: getattr(funding, name) for name in SAME_LINE}
    rows = held_all(plan=funding.plan_id, approved__isnull=False, **same)
    return sorted(rows, key=lambda row: row.decision.adopted_on) if funding in rows else [held(funding)]


def ask_about_similar(funding: Funding, *, amount: int, paid_on: dt.date) -> None:
    """Call it in the transaction that records a typed payment. Raises ValidationError if it may be a duplicate."""
    ask_if_separate(ledgers_of(lock_line(funding))[funding].find(Entry(amount, paid_on)))


def copy_payment(payment: Payment, amount: int) -> Payment:
    """An unsaved payment to take the place of one that is reversed."""
    facts = {name: getattr(payment, name) for name in ("funding", "paid_on", "note", "file_id")}
    return Payment(amount=amount, **facts)


def check_without_balance(payment: Payment) -> None:
    """All of the model's rules but the one that costs a query: that the amount is still left."""
    payment.clean_fields(exclude=["funding", "recorded_by"])
    Payment(funding=payment.funding, paid_on=payment.paid_on).clean()


def audit(payments: list[Payment], fundings: Iterable[Funding], **entry: Any) -> None:
    keys = count_keys(fundings)
    record_changes(payments, key_of=lambda payment: keys[payment.pk], **entry)


def count_keys(fundings: Iterable[Funding]) -> dict[int, str]:
    """Return the natural keys of these rows' payments, by primary key. ``Payment.key`` costs two queries each."""
    prefixes = {funding.pk: funding.key for funding in fundings}
    keys = {}
    counts: Counter[int] = Counter()
    for pk, funding in Payment.objects.filter(funding__in=prefixes).order_by("pk").values_list("pk", "funding"):
        counts[funding] += 1
        keys[pk] = f"{prefixes[funding]}/p{counts[funding]}"
    return keys


@transaction.atomic
def record_payments(*, payments: list[Payment], balances: Mapping[int, int], by: User) -> None:
    """Save all or none. ``balances``: what the caller saw as left of each pledge; a change since is refused."""
    groups = defaultdict(list)
    now = clock.now()
    for payment in payments:
        groups[payment.funding_id].append(payment)
    fundings = held_all(pk__in=list(groups))
    for funding in fundings:
        if funding.left() != balances[funding.pk]:
            raise ValidationError(_("A balance has just changed. Check the preview and import again."))
        total = sum(payment.amount for payment in groups[funding.pk])
        Payment(funding=funding, amount=total, paid_on=groups[funding.pk][0].paid_on).clean()
        for payment in groups[funding.pk]:
            payment.funding = funding
            payment.recorded_by = by
            payment.recorded_at = now
            check_without_balance(payment)
    Payment.objects.bulk_create(payments)
    audit(payments, fundings, by=by, old="", new=RECORDED)


@transaction.atomic
def reverse_payments(*, ids: Collection[int], reason: str, by: User) -> None:
    """Those that are reversed already are left alone."""
    rows = Payment.objects.counting().filter(pk__in=ids)
    fundings = held_all(pk__in=set(rows.values_list("funding", flat=True)))
    payments = list(rows.order_by("funding_id", "pk"))
    PaymentReversal.objects.bulk_create(PaymentReversal(payment=one, reason=reason, by=by) for one in payments)
    audit(payments, fundings, by=by, old=RECORDED, new=REVERSED, why_of=lambda _payment: reason)
