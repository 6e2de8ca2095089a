"""A statement's refund of recorded dues becomes a refund on the member's account.

The payment itself stays, because it has a numbered receipt, and the exports must match the bank's statement.
"""

from collections import Counter, defaultdict
from collections.abc import Hashable, Mapping
from dataclasses import replace

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from dues.domain.balances import Account, Subject
from dues.importing.allocation import Debts
from dues.services.bulk import new_entries
from dues.services.duplicates import entry_of
from filing.same_payment import Entry, Ledger, Match
from persian.jalali import today
from persian.numbers import rial
from spreadsheets.payments.records import reference_of
from spreadsheets.payments.refunds import Candidate, Refund, Refunds
from spreadsheets.payments.transfers import Deduction, Transfer


def list_refunds(accounts: list[Account]) -> Ledger:
    """The recorded refunds, with positive amounts."""
    entries = [entry_of(row, account.subject) for account in accounts for row in account.counting if row.is_refund]
    return Ledger(replace(entry, amount=-entry.amount) for entry in sorted(entries, key=lambda one: one.row.pk))


class DuesRefunds(Refunds):
    """In place of a net payment, ``deduct()`` returns a transfer with a negative amount and the refunded ``match``."""

    def __init__(
        self, ledgers: Mapping[Hashable, Ledger], deductions: dict[int, list[Deduction]], debts: Debts
    ) -> None:
        super().__init__(ledgers, deductions)
        accounts = {firm: [*dues, *debts.courses[firm]] for firm, dues in debts.dues.items()}
        self.recorded = {firm: ledger for firm, own in accounts.items() if (ledger := list_refunds(own)).entries}

    def find_recorded(self, refund: Refund) -> list[tuple[Ledger, Match]]:
        if refund.day is None:
            return []
        entry = Entry(refund.amount, refund.day)
        ledgers = [ledger for firm, ledger in self.recorded.items() if refund.payer in (None, firm)]
        return [(ledger, match) for ledger in ledgers if (match := ledger.find(entry))]

    def take_deducted(self, refund: Refund) -> bool:
        for ledger, match in self.find_recorded(refund):
            if match.is_certain:
                ledger.take(match)
                refund.line.skip(_("This refund is already recorded."))
                return True
        return super().take_deducted(refund)

    def is_refunded(self, transfer: Transfer) -> bool:
        """Also if the row that takes all of it back is a recorded refund."""
        ledger = self.recorded.get(transfer.payer, Ledger())
        runs = ledger.by_sum.get(transfer.entry.amount, ())
        return super().is_refunded(transfer) or any(ledger.taken.issuperset(parts) for parts in runs)

    def join_parts(self, entries: list[Entry]) -> list[tuple[Entry, list[Entry]]]:
        """A transfer that paid several debts is one payment."""
        sums = defaultdict(list)
        for entry in entries:
            sums[entry.row.group or entry.row.pk].append(entry)
        return [(replace(parts[0], amount=sum(part.amount for part in parts)), parts) for parts in sums.values()]

    def hint_for(self, refund: Refund) -> str:
        hint = _(
            "Does this row refund a payment? A new payment is then imported without the refunded amount. For a "
            "recorded one, a refund is entered on the member’s account."
        )
        similar = _("A similar refund is already recorded: %(refund)s.")
        return " ".join([hint, *(similar % {"refund": match} for _ledger, match in self.find_recorded(refund))])

    def deduct_recorded(self, candidate: Candidate, parts: list[Entry], replacements: dict[Entry, Transfer]) -> None:
        for refund in candidate.refunds:
            if refund.day is None or refund.day > today():
                refund.line.refuse("paid_on", _("A refund needs its date, which cannot be in the future."))
                continue
            entry = Entry(-refund.amount, refund.day, reference_of(refund.line.quiet()))
            replacements[entry] = Transfer(refund.line, candidate.payer, entry, [], match=Match(parts))


def allocate_refund(refund: Transfer, debts: Debts) -> int:
    """Fill ``refund.payments``, and return how much more the member will owe. Raises ValidationError.

    The unsaved entries join their accounts, so that the later rows of the file are judged after them.
    """
    own = {account.subject: account for account in (*debts.dues[refund.payer], *debts.courses[refund.payer])}
    parts = refund.match.parts if refund.match else ()
    paid = [(own[part.row.subject], part.amount) for part in reversed(parts)]
    new_debt = 0
    for subject, share in divide_refund(-refund.entry.amount, paid).items():
        entries = new_entries([(subject, -share)], paid_on=refund.entry.paid_on, reference=refund.entry.reference)
        refund.payments += entries
        own[subject].payments.extend(entries)
        new_debt += own[subject].outstanding - debts.left[subject]
        debts.left[subject] = own[subject].outstanding
    return new_debt


def divide_refund(amount: int, paid: list[tuple[Account, int]]) -> Counter[Subject]:
    """Take it from credit, which is what a refund usually returns, and then from the payment's parts in order."""
    shares: Counter[Subject] = Counter()
    credited = [(account, account.credit) for account, _part in paid]
    for account, limit in (*credited, *paid):
        available = min(limit, account.paid) - shares[account.subject]
        shares[account.subject] += max(min(available, amount - shares.total()), 0)
    if shares.total() < amount:
        text = _(
            "Only %(amount)s of that payment can be refunded. The rest has been refunded or used as credit. "
            "Choose another payment, or first reverse that entry on the member’s account."
        )
        raise ValidationError({"amount": text % {"amount": rial(shares.total())}})
    return +shares
