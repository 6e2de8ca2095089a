"""Bank statements overlap, so a payment that was reversed comes again with the next one."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Mapping
from dataclasses import replace

from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from filing.same_payment import Entry, Ledger, Match
from persian.jalali import format_day
from spreadsheets.importing.earlier_rows import EarlierRows, Identity
from spreadsheets.payments.duplicates import find_similar
from spreadsheets.payments.transfers import Transfer


def identify_transfers(transfers: Iterable[Transfer]) -> dict[Transfer, Identity]:
    """Call it before a refund or a running total changes an amount. Equal rows of one file are numbered."""
    counts: Counter[Identity] = Counter()
    identities: dict[Transfer, Identity] = {}
    for transfer in transfers:
        entry = transfer.entry
        facts = (transfer.payer.pk, entry.amount, entry.paid_on, entry.code, *transfer.years)
        counts[facts] += 1
        identities[transfer] = (*facts, counts[facts])
    return identities


class EarlierPayments:
    """A payment that was typed has no hash, so rows are compared with the reversed payments too.

    Whatever would raise a question about a payment that counts raises one here: that answer may have been “the same”.
    ``reversed_entries``: each with its payer. Payers who share one of the ``ledgers`` share these as well.
    """

    def __init__(
        self, earlier: EarlierRows, ledgers: Mapping[Hashable, Ledger], reversed_entries: list[tuple[Hashable, Entry]]
    ) -> None:
        self.earlier = earlier
        forgotten = earlier.undone_ids if reversed_entries else set()
        entries = defaultdict(list)
        for payer, entry in reversed_entries:
            if entry.row.pk not in forgotten:
                entries[ledgers[payer]].append(entry)
        shared = {ledger: Ledger(own) for ledger, own in entries.items()}
        self.reversed = defaultdict(Ledger, {payer: shared[own] for payer, own in ledgers.items() if own in shared})

    def filter_wanted(self, transfers: list[Transfer], identities: Mapping[Transfer, Identity]) -> list[Transfer]:
        """For rows that match no payment that counts. Leaves out only those that the user chose to skip."""
        similar = find_similar(transfers, self.reversed)
        endings = {transfer: self.describe_reversal(transfer, match) for transfer, (_payer, match) in similar.items()}
        return [
            one
            for one in transfers
            if self.earlier.may_add(one.line, one, identities[one], ending=endings.get(one, ""))
        ]

    def describe_reversal(self, transfer: Transfer, similar: Match) -> str:
        """A payment is equal whichever of the payer's debts it went to."""
        equal = self.reversed[transfer.payer].find(replace(transfer.entry, debt=None))
        if equal and equal.is_certain:
            text = _("“%(name)s” was recorded, and then reversed on %(day)s.")
            return text % {"name": transfer, "day": format_reversal_day(equal)}
        text = _("“%(name)s” resembles a payment that was reversed on %(day)s: %(payment)s.")
        return text % {"name": transfer, "day": format_reversal_day(similar), "payment": similar}


def format_reversal_day(match: Match) -> str:
    return str(format_day(localdate(match.parts[0].row.reversal.at)))
