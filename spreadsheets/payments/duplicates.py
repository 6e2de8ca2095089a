"""Applies the rule of ``filing.same_payment`` to a whole file: against what is recorded, and among its own rows."""

from collections import defaultdict
from collections.abc import Hashable, Mapping

from django.utils.translation import gettext as _

from filing.same_payment import Entry, Ledger, Match, similar_text
from spreadsheets.payments.transfers import IMPORT, SKIP, Transfer


def without_duplicates(transfers: list[Transfer], ledgers: Mapping[Hashable, Ledger]) -> list[Transfer]:
    """Certain matches are settled first, so that their entries raise no question about another row.

    A row that is being asked about stays, so that its other questions share the page.
    """
    for transfer in sorted(transfers, key=lambda one: not one.entry.code):
        ledger = ledgers[transfer.payer]
        if (match := ledger.find(transfer.entry)) and match.is_certain:
            ledger.take(match)
            transfer.match = match
            transfer.line.skip(_("This payment is already recorded."))
    new = [transfer for transfer in transfers if not transfer.match]
    doubts = repeated_rows(transfers) | near_matches(new, ledgers)
    return [one for one in new if one not in doubts or not is_same_payment(one, doubts[one], ledgers[one.payer])]


def is_same_payment(transfer: Transfer, doubt: str, ledger: Ledger) -> bool:
    choices = {SKIP: _("The same payment: skip it"), IMPORT: _("A separate payment: import it")}
    if transfer.ask("same", choices, doubt, for_all=_("All similar payments that you leave unanswered")) != SKIP:
        return False
    transfer.match = ledger.find(transfer.entry)
    return True


def near_matches(transfers: list[Transfer], ledgers: Mapping[Hashable, Ledger]) -> dict[Transfer, str]:
    doubts = {}
    for transfer, (payer, match) in find_similar(transfers, ledgers).items():
        elsewhere = _("The same amount, date and reference are recorded for “%(name)s”.") % {"name": payer}
        doubts[transfer] = similar_text(match) if payer == transfer.payer else elsewhere
    return doubts


def find_similar(
    transfers: list[Transfer], ledgers: Mapping[Hashable, Ledger]
) -> dict[Transfer, tuple[Hashable, Match]]:
    """The entries that rows resemble, each with its payer.

    Also rows that together equal one entry, and a transfer that is entered for another payer.
    """
    sums: dict[Hashable, int] = defaultdict(int)
    for transfer in transfers:
        sums[transfer.payer, transfer.entry.paid_on] += transfer.entry.amount
    coded = {
        (entry.code, entry.amount, entry.paid_on): (payer, Match([entry]))
        for payer, ledger in ledgers.items()
        for entry in ledger.entries
        if entry.code and entry not in ledger.taken
    }
    similar = {}
    for transfer in transfers:
        ledger = ledgers[transfer.payer]
        entry = transfer.entry
        if match := ledger.find(entry) or ledger.find(Entry(sums[transfer.payer, entry.paid_on], entry.paid_on)):
            similar[transfer] = (transfer.payer, match)
        elif found := coded.get((entry.code, entry.amount, entry.paid_on)):
            similar[transfer] = found
    return similar


def repeated_rows(transfers: list[Transfer]) -> dict[Transfer, str]:
    """Rows that equal an earlier one, unless each has a bank reference of its own."""
    seen: dict[Hashable, set[str]] = defaultdict(set)
    doubts = {}
    for transfer in transfers:
        entry = transfer.entry
        codes = seen[transfer.payer, entry.amount, entry.paid_on, entry.debt]
        is_told_apart = entry.code and codes.isdisjoint({entry.code, ""})
        if codes and not is_told_apart and not transfer.match:
            doubts[transfer] = _("An earlier row has the same payer, amount and date.")
        codes.add(entry.code)
    return doubts
