"""Locking and loading several accounts at once."""

from collections.abc import Collection

from django.db.models.functions import Coalesce

from dues.domain.balances import Account, Subject, accounts_of
from dues.domain.settlement import payer_accounts
from dues.models import Charge, Payment
from spreadsheets.importing.undo import lock_rows
from trainings.models import Enrolment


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


def lock_payer(subject: Subject) -> None:
    """All at once and in the order of imports, so that two sums of one payer cannot deadlock."""
    rows = [subject, *(account.subject for account in payer_accounts(subject))]
    lock_accounts(*([row.pk for row in rows if isinstance(row, model)] for model in (Charge, Enrolment)))
