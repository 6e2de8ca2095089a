"""A payer's recorded money, in the form that ``filing.same_payment`` compares."""

from collections import defaultdict
from collections.abc import Iterable

from dues.domain.balances import Account, Subject
from dues.domain.settlement import payer_accounts
from dues.models import Charge, Payment, Receipt
from filing.same_payment import Entry, Ledger, Match


def entry_of(row: Payment | Receipt, subject: Subject) -> Entry:
    debt = subject.schedule.year if isinstance(subject, Charge) else subject
    return Entry(row.amount, row.paid_on, row.reference, debt, row)


def ledger_of(accounts: Iterable[Account], others: Iterable[Account] = ()) -> Ledger:
    """A split sum is found by its total, however many parts it has. From ``others`` only such totals count."""
    own, further = (
        [entry_of(payment, account.subject) for account in rows for payment in account.received]
        for rows in (accounts, others)
    )
    ledger = Ledger(sorted(own, key=lambda entry: entry.row.pk))
    groups = defaultdict(list)
    for entry in (*ledger.entries, *further):
        if entry.row.group:
            groups[entry.row.group].append(entry)
    for parts in groups.values():
        ledger.by_sum[sum(part.amount for part in parts)].append(parts)
    return ledger


def find_recorded(account: Account, row: Payment | Receipt) -> Match | None:
    """Among the member's dues of all years and its course fees. Colleagues on a course may well pay alike."""
    subject = account.subject
    accounts = payer_accounts(subject)
    if isinstance(subject, Charge):
        return ledger_of(accounts).find(entry_of(row, subject))
    dues = [one for one in accounts if isinstance(one.subject, Charge)]
    places = [one for one in accounts if not isinstance(one.subject, Charge) and one.subject != subject]
    return ledger_of([*dues, account], places).find(entry_of(row, subject))
