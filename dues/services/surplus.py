"""A transfer above the balance pays the payer's other debts, or becomes a refund due. A person chooses each time."""

import datetime as dt
from collections.abc import Mapping
from dataclasses import dataclass

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from dues.balances import Account, Subject, accounts_of_firms, course_accounts, course_accounts_of_firms
from dues.models import Charge, Payment
from dues.services.bulk import RELATIONS, lock_accounts
from dues.services.duplicates import find_recorded
from dues.services.payments import above_balance, add_payment, check_payment, earliest_payment_day, locked_account
from filing.same_payment import ask_if_separate
from persian.numbers import rial
from trainings.models import Enrolment


def purpose_of(subject: Subject) -> str:
    return str(subject.schedule if isinstance(subject, Charge) else subject)


@dataclass(frozen=True)
class Split:
    """``parts``: what each debt receives. The ``surplus`` is recorded on the first."""

    parts: dict[Subject, int]
    surplus: int

    def __str__(self) -> str:
        texts = [f"{purpose_of(subject)}: {rial(part)}" for subject, part in self.parts.items() if part]
        refund = [_("Refund due: %(amount)s") % {"amount": rial(self.surplus)}] if self.surplus else []
        return " + ".join(texts + refund)

    @property
    def key(self) -> str:
        """It holds the amounts, so an answer does not count for another amount or balance."""
        parts = (f"{subject._meta.model_name}{subject.pk}_{part}" for subject, part in self.parts.items())
        return "-".join([*parts, str(self.surplus)])

    @property
    def amounts(self) -> dict[Subject, int]:
        first = next(iter(self.parts))
        amounts = self.parts | {first: self.parts[first] + self.surplus}
        return {subject: amount for subject, amount in amounts.items() if amount}


def split_over(amount: int, debts: Mapping[Subject, int]) -> Split:
    parts: dict[Subject, int] = {}
    for subject, balance in debts.items():
        if amount:
            parts[subject] = min(amount, balance)
            amount -= parts[subject]
    return Split(parts, amount)


def splits_of(amount: int, own: Mapping[Subject, int], others: Mapping[Subject, int]) -> dict[str, Split]:
    """By key. After its ``own`` debts the money pays all the others in order, one of them, or none."""
    choices = [others, *({subject: balance} for subject, balance in others.items()), {}]
    splits = (split_over(amount, {**own, **chosen}) for chosen in choices)
    return {split.key: split for split in splits}


def other_debts(subject: Subject, paid_on: dt.date, user: User) -> dict[Subject, int]:
    """What the same firm or private learner owes besides, as far as the user may see it: oldest first, dues first."""
    if isinstance(subject, Enrolment) and subject.firm_id is None:
        accounts = course_accounts(subject.learner.enrolments.filter(firm=None).order_by("pk"))
    else:
        accounts = accounts_of_firms([subject.firm_id])[::-1]
        if user.has_perm("trainings.view_enrolment"):
            accounts += course_accounts_of_firms([subject.firm_id])[::-1]
    return {
        one.subject: one.outstanding
        for one in accounts
        if one.outstanding and one.subject != subject and earliest_payment_day(one.subject) <= paid_on
    }


def offered_splits(account: Account, *, amount: int, paid_on: dt.date, user: User) -> dict[str, Split]:
    """Empty for an amount that needs no question."""
    if amount <= account.payable:
        return {}
    return splits_of(amount, {account.subject: account.outstanding}, other_debts(account.subject, paid_on, user))


def lock_debts(subject: Subject, paid_on: dt.date, user: User) -> None:
    """All at once and in the order of imports, so that two transfers of one payer cannot deadlock."""
    rows = [subject, *other_debts(subject, paid_on, user)]
    lock_accounts(*([row.pk for row in rows if isinstance(row, model)] for model in (Charge, Enrolment)))


@transaction.atomic
def record_transfer(
    *,
    subject: Subject,
    amount: int,
    paid_on: dt.date,
    by: User,
    reference: str = "",
    is_separate: bool = False,
    split: str = "",
) -> list[Payment]:
    """Record money received. Above the balance, ``split`` must be the key of one of the ``offered_splits()``."""
    if split:
        lock_debts(subject, paid_on, by)
    account = locked_account(subject)
    whole = Payment(amount=amount, paid_on=paid_on, reference=reference)
    whole.clean_fields(exclude=RELATIONS)
    check_payment(account, amount=amount, paid_on=paid_on, allows_surplus=True)
    if not is_separate:
        ask_if_separate(find_recorded(account, whole))
    splits = offered_splits(account, amount=amount, paid_on=paid_on, user=by)
    if splits and split not in splits:
        advice = _("Check the amount and its unit. If it is right, choose how to record it.")
        raise ValidationError({"split": f"{above_balance(account)} {advice}"})
    amounts = splits[split].amounts if splits else {account.subject: amount}
    return [
        add_payment(
            row, amount=part, paid_on=paid_on, reference=reference, by=by, is_separate=True, allows_surplus=True
        )
        for row, part in amounts.items()
    ]
