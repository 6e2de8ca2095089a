"""The one rule for where a payer's money goes.

It pays the account where it was entered, then the payer's other places in that course, then its oldest debts. The
payer is the firm, or a learner whom no firm enrolled.
"""

import datetime as dt
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from django.utils.translation import gettext as _

from dues.domain.balances import Account, Subject, accounts_of_firms, course_accounts, course_accounts_of_firms
from dues.models import Charge, Payment
from persian.numbers import rial
from trainings.models import Enrolment


class Move(NamedTuple):
    source: Subject
    target: Subject
    amount: int


def payer_accounts(subject: Subject) -> list[Account]:
    if isinstance(subject, Enrolment) and subject.firm_id is None:
        return course_accounts(Enrolment.objects.filter(learner=subject.learner_id, firm=None))
    return accounts_of_firms([subject.firm_id]) + course_accounts_of_firms([subject.firm_id])


def is_sample(subject: Subject) -> bool:
    """Real money never pays a sample debt, nor the other way round."""
    source = subject.schedule if isinstance(subject, Charge) else subject.course
    return source.is_sample or (subject.firm is not None and subject.firm.is_sample)


def age(subject: Subject) -> tuple[dt.date, int, int]:
    """A debt dates from the first day of its year or course."""
    if isinstance(subject, Charge):
        return subject.schedule.starts_on, 0, 0
    return subject.course.starts_on or dt.date.max, subject.course_id, subject.number


def next_debts(subject: Subject, owed: Mapping[Subject, int]) -> dict[Subject, int]:
    """Those of one payer's debts that money entered on ``subject`` goes on to pay, in order."""

    def is_same_course(other: Subject) -> bool:
        return isinstance(subject, Enrolment) and isinstance(other, Enrolment) and subject.course_id == other.course_id

    debts = [other for other in owed if owed[other] and other != subject and is_sample(other) == is_sample(subject)]
    return {other: owed[other] for other in sorted(debts, key=lambda other: (not is_same_course(other), age(other)))}


def outstanding(accounts: Iterable[Account]) -> dict[Subject, int]:
    return {account.subject: account.outstanding for account in accounts}


def credit_moves(sources: Iterable[Account], targets: Iterable[Account]) -> list[Move]:
    """How the credit of some of a payer's accounts would pay others."""
    owed = outstanding(targets)
    moves = []
    for source in sorted((one for one in sources if one.usable_credit), key=lambda one: age(one.subject)):
        left = source.usable_credit
        for target, balance in next_debts(source.subject, owed).items():
            if amount := min(left, balance):
                moves.append(Move(source.subject, target, amount))
                owed[target] -= amount
                left -= amount
    return moves


def offered_moves(account: Account, accounts: list[Account]) -> list[Move]:
    """What “Use this credit” does: it spends the account's own credit, or pays its debt from the payer's others."""
    return credit_moves([account], accounts) or credit_moves(accounts, [account])


def covered_by_credit(firms: list[int]) -> Counter[Subject]:
    """How much of each debt its firm's credit would pay. Four queries at most."""
    by_firm = defaultdict(list)
    for account in accounts_of_firms(firms) + course_accounts_of_firms(firms):
        by_firm[account.subject.firm_id].append(account)
    covered: Counter[Subject] = Counter()
    for accounts in by_firm.values():
        for move in credit_moves(accounts, accounts):
            covered[move.target] += move.amount
    return covered


def purpose_of(subject: Subject) -> str:
    return str(subject.schedule if isinstance(subject, Charge) else subject)


def itemise(parts: Iterable[tuple[Subject, int]], *, names_learners: bool) -> list[str]:
    """A line for each account. A reader who may not see learners gets one total of course fees."""
    sums: Counter[Subject | None] = Counter()
    for subject, amount in parts:
        sums[subject if names_learners or isinstance(subject, Charge) else None] += amount
    return [f"{purpose_of(one) if one else _('Course fees')}: {rial(amount)}" for one, amount in sums.items() if amount]


class Breakdown(NamedTuple):
    """A sum with the accounts that it pays and, for a credit transfer, those that it comes from."""

    total: int
    targets: list[str]
    sources: list[str]


def breakdown(parts: list[tuple[Subject, int]], *, names_learners: bool) -> Breakdown:
    targets = [(subject, amount) for subject, amount in parts if amount > 0]
    sources = [(subject, -amount) for subject, amount in parts if amount < 0]
    return Breakdown(
        sum(amount for _subject, amount in targets),
        itemise(targets, names_learners=names_learners),
        itemise(sources, names_learners=names_learners),
    )


def group_breakdown(payment: Payment, *, names_learners: bool) -> Breakdown | None:
    """The whole sum of which this entry is a part."""
    if payment.group is None:
        return None
    parts = Payment.objects.filter(group=payment.group).with_subject().order_by("pk")
    return breakdown([(part.subject, part.amount) for part in parts], names_learners=names_learners)


def net_changes(moves: list[Move]) -> list[tuple[Subject, int]]:
    changes: Counter[Subject] = Counter()
    for move in moves:
        changes[move.source] -= move.amount
        changes[move.target] += move.amount
    return list(changes.items())
