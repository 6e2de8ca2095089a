"""Recognising a row of a bank statement by the reference that a recorded payment has in its note."""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Hashable, Mapping

from actionplans.models import Funding
from filing.same_payment import Entry, Ledger
from persian.digits import to_latin

# In a sentence, a number without such a word may be the payer's account, a year or an instalment.
LABELLED = re.compile(r"(?:پیگیری|رهگیری|فیش|سند|مرجع|ارجاع|\bref(?:erence)?)\D{0,8}\d", re.IGNORECASE)
NOTE_SEPARATOR = "؛ "


def read_numbers(text: str) -> set[str]:
    """Spreadsheets drop leading zeros."""
    return {digits.lstrip("0") for digits in re.findall(r"\d+", to_latin(text))} - {""}


def has_reference(note: str) -> bool:
    """Whether it has a cell that is only a number, or a number that it calls a reference."""
    has_bare_number = any(to_latin(cell).isdecimal() for cell in note.split(NOTE_SEPARATOR))
    return bool(read_numbers(note) and (has_bare_number or LABELLED.search(note)))


class RecordedPayments:
    """The payments that count, by day and number. A reversed one's budget line may have been the mistake."""

    def __init__(self, fundings: Mapping[str, Funding], ledgers: Mapping[Hashable, Ledger]) -> None:
        self.fundings = fundings
        self.by_number: dict[tuple[dt.date | None, str], list[tuple[Ledger, Entry]]] = defaultdict(list)
        for ledger in dict.fromkeys(ledgers.values()):
            for entry in ledger.entries:
                for number in read_numbers(entry.row.note):
                    self.by_number[entry.paid_on, number].append((ledger, entry))

    def find_line(self, note: str, amount: int | None, day: dt.date | None) -> Funding | None:
        """The one budget line that has this payment. ``amount`` is None while its unit is being asked."""
        if not has_reference(note):
            return None
        wanted = read_numbers(note)
        parts: dict[Ledger, list[Entry]] = defaultdict(list)
        for ledger, entry in min((self.by_number.get((day, number), []) for number in wanted), key=len):
            if wanted <= read_numbers(entry.row.note):
                parts[ledger].append(entry)
        found = []
        for entries in parts.values():
            is_whole = amount in (None, sum(entry.amount for entry in entries))
            found += [entry for entry in entries if is_whole or entry.amount == amount][:1]
        return self.fundings[str(found[0].debt)] if len(found) == 1 else None
