"""Applies the rule of ``filing.same_payment`` to a whole file: against what is recorded, and among its own rows."""

from collections import defaultdict
from collections.abc import Hashable, Mapping
from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext as _

from filing.same_payment import Entry, Ledger, Match, similar_text
from spreadsheets.importing.rows import Line

SKIP = "skip"
IMPORT = "import"


@dataclass(eq=False)
class Transfer:
    """A row by which money arrived. ``payer``: a member or a pledge. ``payments``: the unsaved rows made of it."""

    line: Line
    payer: Any
    entry: Entry
    years: list[int]
    match: Match | None = None
    payments: list[Any] = field(default_factory=list)

    def __str__(self) -> str:
        return _(", ").join([str(self.payer), str(self.entry)])

    def is_wanted(self, subject: str, hint: str, *, skip: str, keep: str, for_all: str = "") -> bool:
        """Ask whether to import it. False until the answer is yes."""
        answer = self.line.decide(subject, str(self), {SKIP: skip, IMPORT: keep}, hint, for_all=for_all)
        if answer == SKIP:
            self.line.skip(_("You chose to skip it."))
        return answer == IMPORT


def without_duplicates(transfers: list[Transfer], ledgers: Mapping[Hashable, Ledger]) -> list[Transfer]:
    """Certain matches are settled first, so that their entries raise no question about another row."""
    for transfer in sorted(transfers, key=lambda one: not one.entry.code):
        ledger = ledgers[transfer.payer]
        if (match := ledger.find(transfer.entry)) and match.is_certain:
            ledger.take(match)
            transfer.match = match
            transfer.line.skip(_("This payment is already recorded."))
    new = [transfer for transfer in transfers if not transfer.match]
    doubts = repeated_rows(transfers) | near_matches(new, ledgers)
    labels = {
        "skip": _("The same payment: skip it"),
        "keep": _("A separate payment: import it"),
        "for_all": _("All similar payments that you leave unanswered"),
    }
    return [one for one in new if one not in doubts or one.is_wanted("same", doubts[one], **labels)]


def near_matches(transfers: list[Transfer], ledgers: Mapping[Hashable, Ledger]) -> dict[Transfer, str]:
    """Also rows that together equal one entry, and a transfer that is recorded for another payer."""
    sums: dict[Hashable, int] = defaultdict(int)
    for transfer in transfers:
        sums[transfer.payer, transfer.entry.paid_on] += transfer.entry.amount
    owners = {
        (entry.code, entry.amount, entry.paid_on): payer
        for payer, ledger in ledgers.items()
        for entry in ledger.entries
        if entry.code and entry not in ledger.taken
    }
    doubts = {}
    for transfer in transfers:
        ledger = ledgers[transfer.payer]
        entry = transfer.entry
        if match := ledger.find(entry) or ledger.find(Entry(sums[transfer.payer, entry.paid_on], entry.paid_on)):
            doubts[transfer] = similar_text(match)
        elif owner := owners.get((entry.code, entry.amount, entry.paid_on)):
            doubts[transfer] = _("The same amount, date and reference are recorded for “%(name)s”.") % {"name": owner}
    return doubts


def repeated_rows(transfers: list[Transfer]) -> dict[Transfer, str]:
    """Equal rows get a warning, or a question if their reference is equal too or one of them is recorded."""
    seen: dict[Hashable, dict[str, Transfer]] = defaultdict(dict)
    doubts = {}
    for transfer in transfers:
        entry = transfer.entry
        earlier = seen[transfer.payer, entry.amount, entry.paid_on, entry.debt]
        if earlier and not transfer.match:
            twin = earlier.get(entry.code)
            if twin and (entry.code or twin.match):
                doubts[transfer] = _("This row duplicates an earlier one.")
            else:
                transfer.line.warn(_("This payment appears twice: an earlier row has the same payer, amount and date."))
        earlier.setdefault(entry.code, transfer)
    return doubts
