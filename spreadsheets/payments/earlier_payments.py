"""Bank statements overlap, so a payment that was reversed comes again with the next one."""

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterable, Mapping
from dataclasses import replace

from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from filing.same_payment import Entry, Ledger
from persian.jalali import format_day
from spreadsheets.importing.earlier_rows import EarlierRows, Identity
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

    ``reversed_entries``: each with its payer. Payers who share one of the ``ledgers`` share these as well.
    """

    def __init__(
        self, earlier: EarlierRows, ledgers: Mapping[Hashable, Ledger], reversed_entries: list[tuple[Hashable, Entry]]
    ) -> None:
        self.earlier = earlier
        self.ledgers = ledgers
        forgotten = earlier.undone_ids if reversed_entries else set()
        entries = defaultdict(list)
        for payer, entry in reversed_entries:
            if entry.row.pk not in forgotten:
                entries[ledgers[payer]].append(entry)
        self.reversed = {ledger: Ledger(own) for ledger, own in entries.items()}

    def may_add(self, transfer: Transfer, identity: Identity) -> bool:
        """For a row that matches no payment that counts. False only if the user chose to skip it."""
        return self.earlier.may_add(transfer.line, transfer, identity, ending=self.describe_reversal(transfer))

    def describe_reversal(self, transfer: Transfer) -> str:
        """Return '' unless an equal payment was reversed, whichever of the payer's debts it went to."""
        ledger = self.reversed.get(self.ledgers[transfer.payer])
        match = ledger.find(replace(transfer.entry, debt=None)) if ledger else None
        if not (match and match.is_certain):
            return ""
        day = localdate(match.parts[0].row.reversal.at)
        return _("“%(name)s” was recorded, and then reversed on %(day)s.") % {"name": transfer, "day": format_day(day)}
