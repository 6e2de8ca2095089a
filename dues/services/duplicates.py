"""A payer's recorded money, in the form that ``filing.same_payment`` compares."""

from collections.abc import Iterable

from dues.balances import Account, Subject, accounts_of_firms, course_accounts_of_firms
from dues.models import Charge, Payment, Receipt
from filing.same_payment import Entry, Ledger, Match


def entry_of(row: Payment | Receipt, subject: Subject) -> Entry:
    debt = subject.schedule.year if isinstance(subject, Charge) else subject
    return Entry(row.amount, row.paid_on, row.reference, debt, row)


def ledger_of(accounts: Iterable[Account]) -> Ledger:
    entries = [entry_of(payment, account.subject) for account in accounts for payment in account.received]
    return Ledger(sorted(entries, key=lambda entry: entry.row.pk))


def find_recorded(account: Account, row: Payment | Receipt) -> Match | None:
    """Among the member's dues of all years and its course fees. Colleagues on a course may well pay alike."""
    subject = account.subject
    dues = accounts_of_firms([subject.firm_id]) if subject.firm_id else []
    courses = course_accounts_of_firms([subject.firm_id]) if isinstance(subject, Charge) else [account]
    return ledger_of([*dues, *courses]).find(entry_of(row, subject))
