"""Recording and reversing many payments in a few queries, for imports."""

from collections import defaultdict
from collections.abc import Collection, Mapping

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models.functions import Coalesce
from django.utils.translation import gettext as _

from accounts.models import User
from dues import notifications
from dues.balances import Account, Subject, accounts_of
from dues.models import Charge, Payment, Reversal
from dues.services.payments import check_payment, obstacle_to_reversing, required_reason
from filing.services import record_changes
from persian import clock
from spreadsheets.importing.undo import lock_rows
from trainings.models import Enrolment

RELATIONS = ("charge", "enrolment", "recorded_by")  # validating each would cost a query


def account_ids(payments: Collection[int]) -> tuple[set[int], set[int]]:
    """The charges and the enrolments that these payments count for."""
    links = Coalesce("charge__merged_into", "charge"), Coalesce("enrolment__replaced_by", "enrolment")
    rows = list(Payment.objects.filter(pk__in=payments).values_list(*links))
    return {row[0] for row in rows if row[0]}, {row[1] for row in rows if row[1]}


def lock_accounts(charges: Collection[int], enrolments: Collection[int]) -> None:
    lock_rows(Charge, list(charges))
    lock_rows(Enrolment, list(enrolments))


def load_accounts(charges: Collection[int], enrolments: Collection[int]) -> list[Account]:
    dues = Charge.objects.filter(pk__in=charges, merged_into=None).select_related("schedule", "firm")
    fees = Enrolment.objects.filter(pk__in=enrolments, replaced_by=None).select_related("course")
    return accounts_of(list(dues)) + accounts_of(list(fees))


def by_account(ids: Collection[int]) -> list[tuple[Account, list[Payment]]]:
    """Those of the payments that are not reversed."""
    wanted = set(ids)
    return [(one, [row for row in one.counting if row.pk in wanted]) for one in load_accounts(*account_ids(ids))]


@transaction.atomic
def record_payments(
    *, payments: list[Payment], balances: Mapping[Subject, int], by: User, overpaid: Collection[Subject] = ()
) -> None:
    """Save all or none. ``balances``: what the caller saw when it looked for duplicates; a change since is refused.

    ``overpaid``: the accounts for which a surplus was confirmed.
    """
    ids = (
        {one.charge_id for one in payments if one.charge_id},
        {one.enrolment_id for one in payments if one.enrolment_id},
    )
    lock_accounts(*ids)
    accounts = {account.subject: account for account in load_accounts(*ids)}
    groups, now = defaultdict(list), clock.now()
    for payment in payments:
        payment.recorded_by, payment.recorded_at = by, now
        payment.clean_fields(exclude=RELATIONS)
        groups[payment.subject].append(payment)
    for subject, own in groups.items():
        if subject not in accounts or accounts[subject].balance != balances[subject]:
            raise ValidationError(_("A balance has just changed. Check the preview and import again."))
        total = sum(payment.amount for payment in own)
        days = [payment.paid_on for payment in own]
        for day in {min(days), max(days)}:
            check_payment(accounts[subject], amount=total, paid_on=day, allows_surplus=subject in overpaid)
    Payment.objects.bulk_create(payments)
    record_changes(payments, by=by, old="", new="recorded")
    left = {subject: balances[subject] - sum(one.amount for one in own) for subject, own in groups.items()}
    notifications.send_notices((notifications.payment_notice(one, one.subject) for one in payments), left)


@transaction.atomic
def reverse_payments(*, ids: Collection[int], reason: str, by: User) -> None:
    """Reverse all or none. Those that are reversed already are left alone."""
    reason, now = required_reason(reason)[:500], clock.now()
    lock_accounts(*account_ids(ids))
    reversals, notices, left = [], [], {}
    for account, payments in by_account(ids):
        if obstacle := obstacle_to_reversing(account, payments):
            raise ValidationError(obstacle)
        left[account.subject] = account.balance + sum(payment.amount for payment in payments)
        for payment in payments:
            reversals.append(Reversal(payment=payment, reason=reason, by=by, at=now))
            notices.append(notifications.reversal_notice(reversals[-1], account.subject))
    Reversal.objects.bulk_create(reversals)
    record_changes([reversal.payment for reversal in reversals], by=by, old="recorded", new="reversed")
    notifications.send_notices(notices, left)
