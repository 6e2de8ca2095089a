"""A row may pay back part of a payment. The user says of which, and that payment counts net.

An import stores its deductions with the net payment, in ``ImportBatch.changed``. So a later file's rows are
recognised, the payment by its gross amount and the refund by its amount and date.
"""

import datetime as dt
from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _

from filing.models import ImportBatch
from filing.same_payment import Entry, Ledger
from persian.jalali import format_day
from persian.numbers import rial
from spreadsheets.importing.findings import place_of
from spreadsheets.payments.transfers import Deduction, PaymentRow, Transfer
from spreadsheets.reading.columns import question_key

# The keys of a payment's entry in ``ImportBatch.changed``: its refunds, or the payment that replaced it.
DEDUCTIONS = "deductions"
NET = "net"
NONE = "none"
MOST_OFFERED = 100  # the latest payments before a refund


@dataclass(eq=False)
class Refund(PaymentRow):
    """Without a ``payer`` it may be anybody's. ``transfer``: the payment in its own row, if there is one."""

    amount: int
    day: dt.date | None
    transfer: Transfer | None = None

    def __str__(self) -> str:
        facts = [str(self.payer or ""), rial(self.amount), format_day(self.day) if self.day else ""]
        return _(", ").join(filter(None, facts))

    @property
    def deduction(self) -> Deduction:
        return self.amount, self.day.isoformat() if self.day else ""


@dataclass(eq=False)
class Candidate:
    """A payment that may be refunded: a ``transfer`` of the file, or else only the recorded ``parts``."""

    payer: Any
    entry: Entry
    left: int
    transfer: Transfer | None = None
    parts: list[Entry] = field(default_factory=list)
    refunds: list[Refund] = field(default_factory=list)

    @cached_property
    def key(self) -> str:
        if self.transfer is None:
            return str(self.entry.row.pk)
        return question_key(str(self.transfer.line.row), self.transfer.line.sheet.name)

    @cached_property
    def label(self) -> str:
        line = self.transfer.line if self.transfer else None
        place = place_of(line.sheet.name, [line.row]) if line else _("Already recorded")
        return f"{place}: {_(', ').join([str(self.payer), str(self.entry)])}"


def load_deductions(kind: str) -> dict[int, list[Deduction]]:
    """By payment, the refunds that imports of this kind have deducted from it. One query."""
    batches = ImportBatch.objects.filter(kind=kind, undone_at=None).exclude(changed={})
    return {
        int(pk): [(amount, day) for amount, day in facts[DEDUCTIONS]]
        for changed in batches.values_list("changed", flat=True)
        for pk, facts in changed.items()
        if DEDUCTIONS in facts
    }


class Refunds:
    """Call ``ask()`` before the search for duplicates, and ``deduct()`` after it.

    Several payers may share a ledger, like the rows of one budget line.
    """

    def __init__(self, ledgers: Mapping[Hashable, Ledger], deductions: dict[int, list[Deduction]]) -> None:
        self.ledgers = ledgers
        self.deductions = deductions
        self.payers = {ledger: payer for payer, ledger in ledgers.items()}
        self.deducted: dict[Deduction, Counter[Ledger]] = defaultdict(Counter)
        self.candidates: dict[Ledger | None, list[Candidate]] = defaultdict(list)
        self.by_transfer: dict[Transfer, Candidate] = {}
        for ledger in self.payers if deductions else ():
            self.recall(ledger)

    def recall(self, ledger: Ledger) -> None:
        """Let the ledger find a net payment by its gross amount too."""
        for entry in ledger.entries:
            for deduction in self.deductions_of(entry):
                self.deducted[deduction][ledger] += 1
        for net, parts in [(net, parts) for net, runs in ledger.by_sum.items() for parts in runs]:
            if refunded := sum(amount for part in parts for amount, _day in self.deductions_of(part)):
                ledger.by_sum[net + refunded].append(parts)

    def deductions_of(self, entry: Entry) -> list[Deduction]:
        return self.deductions.get(entry.row.pk, [])

    def take_deducted(self, refund: Refund) -> bool:
        """Whether an earlier import has deducted it. Each deduction accounts for one row."""
        counts = self.deducted[refund.deduction]
        ledgers = [self.ledgers[refund.payer]] if refund.payer else list(counts)
        ledger = next((one for one in ledgers if counts[one]), None)
        if ledger is None:
            return False
        counts[ledger] -= 1
        refund.line.skip(_("This refund is already deducted."))
        return True

    def recorded_parts(self, transfer: Transfer) -> list[Entry]:
        """The recorded entries that have the row's amount, on or near its day."""
        ledger = self.ledgers[transfer.payer]
        match = ledger.find(transfer.entry)
        has_amount = match and list(match.parts) in ledger.by_sum.get(transfer.entry.amount, ())
        return list(match.parts) if match and has_amount else []

    def collect(self, transfers: list[Transfer]) -> None:
        """List each payment once, whether it is in the file, recorded, or both."""
        in_file: set[Entry] = set()
        for transfer in transfers:
            parts = self.recorded_parts(transfer)
            in_file.update(parts)
            left = sum(part.amount for part in parts) or transfer.entry.amount
            self.by_transfer[transfer] = Candidate(transfer.payer, transfer.entry, left, transfer)
        recorded = [
            Candidate(payer, whole, whole.amount, parts=parts)
            for ledger, payer in self.payers.items()
            for whole, parts in self.join_parts([entry for entry in ledger.entries if entry not in in_file])
        ]
        for candidate in sorted([*recorded, *self.by_transfer.values()], key=lambda one: one.entry.paid_on):
            self.candidates[self.ledgers[candidate.payer]].append(candidate)
            self.candidates[None].append(candidate)

    def join_parts(self, entries: list[Entry]) -> list[tuple[Entry, list[Entry]]]:
        """Each recorded payment as it is offered, with the entries that it consists of."""
        return [(entry, [entry]) for entry in entries]

    def hint_for(self, refund: Refund) -> str:
        return _("Does this row refund a payment? That payment will then be imported without the refunded amount.")

    def offered_for(self, refund: Refund) -> list[Candidate]:
        if refund.transfer:
            return [self.by_transfer[refund.transfer]] if refund.transfer in self.by_transfer else []
        candidates = self.candidates[self.ledgers[refund.payer] if refund.payer else None]
        end = bisect_right(candidates, refund.day or dt.date.max, key=lambda one: one.entry.paid_on)
        return [one for one in candidates[max(end - MOST_OFFERED, 0) : end] if one.left >= refund.amount]

    def ask(self, refunds: list[Refund], transfers: list[Transfer]) -> None:
        if not refunds:
            return
        self.collect(transfers)
        for_all = _("All possible refunds that you leave unanswered")
        for refund in refunds:
            offered = {one.key: one for one in self.offered_for(refund)}
            if not offered:
                continue
            choices = {NONE: _("None of them, or already deducted")} | {key: one.label for key, one in offered.items()}
            if chosen := offered.get(refund.ask("refund", choices, self.hint_for(refund), for_all=for_all)):
                chosen.left -= refund.amount
                chosen.refunds.append(refund)
        for transfer, candidate in self.by_transfer.items():
            if candidate.refunds and self.is_recorded_net(transfer, candidate.left):
                self.deduct_in_file(transfer, candidate)

    def is_recorded_net(self, transfer: Transfer, net: int) -> bool:
        """Somebody may have typed what was left after the refund."""
        if self.recorded_parts(transfer):
            return False
        return bool(self.ledgers[transfer.payer].find(replace(transfer.entry, amount=net)))

    def is_refunded(self, transfer: Transfer) -> bool:
        return transfer in self.by_transfer and bool(self.by_transfer[transfer].refunds)

    def deduct(self, new: Collection[Transfer]) -> list[Transfer]:
        """Make the ``new`` rows net. Return a replacement for each recorded payment that is refunded."""
        replacements: dict[Entry, Transfer] = {}
        for candidate in (one for one in self.candidates[None] if one.refunds):
            transfer = candidate.transfer
            if transfer is None:
                self.deduct_recorded(candidate, candidate.parts, replacements)
            elif transfer.match:
                self.deduct_recorded(candidate, list(transfer.match.parts), replacements)
            elif transfer in new:
                self.deduct_in_file(transfer, candidate)
            else:
                for refund in candidate.refunds:
                    refund.line.warn(_("This refund is left out, because the row of its payment is skipped."))
        return list(replacements.values())

    def deduct_in_file(self, transfer: Transfer, candidate: Candidate) -> None:
        transfer.deductions = [refund.deduction for refund in candidate.refunds]
        transfer.entry.amount -= sum(refund.amount for refund in candidate.refunds)
        for refund in candidate.refunds:
            words = {"amount": rial(refund.amount), "payment": candidate.label}
            refund.line.note(_("A refund of %(amount)s is deducted from this payment: %(payment)s.") % words)
        if not transfer.entry.amount:
            transfer.line.skip(_("This payment was refunded in full."))
        candidate.refunds = []

    def deduct_recorded(self, candidate: Candidate, parts: list[Entry], replacements: dict[Entry, Transfer]) -> None:
        """A payment that was recorded in parts loses its last part first."""
        for refund in candidate.refunds:
            rest = refund.amount
            for part in reversed(parts):
                if not rest:
                    break
                if part not in replacements:
                    replacements[part] = Transfer(refund.line, candidate.payer, replace(part), [], replaces=part.row)
                    replacements[part].deductions = list(self.deductions_of(part))
                net = replacements[part]
                share = min(rest, net.entry.amount)
                net.entry.amount -= share
                rest -= share
                if not rest:
                    net.deductions.append(refund.deduction)


def describe_changes(records: list[Transfer]) -> Iterator[tuple[Any, dict[str, Any]]]:
    """For ``Written.changed``, once the payments are saved."""
    for record in records:
        first = record.payments[0] if record.payments else None
        if first and record.deductions:
            yield first, {DEDUCTIONS: record.deductions}
        if record.replaces:
            yield record.replaces, {NET: first.pk if first else None}
