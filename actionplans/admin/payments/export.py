"""The listed payments as a file for an auditor."""

from collections.abc import Iterator
from typing import Any

from django.db.models import QuerySet
from django.http import HttpResponse
from django.utils.translation import gettext as _

from actionplans.models import Funding, Payment
from persian.jalali import format_day
from spreadsheets.export.spreadsheets import csv_response

CHUNK = 500


def export_payments(payments: QuerySet[Payment]) -> HttpResponse:
    """Cash, kind and reversed amounts each have a column, so that a column's sum is the total on the page."""
    amounts = [_("%(heading)s (rials)") % {"heading": name} for name in (_("Cash"), _("In kind"), _("Reversed"))]
    subject = [_("Date"), _("Institution"), _("Year"), _("Action plan"), _("Budget line")]
    details = [_("Reason for reversal"), _("Note"), _("Receipt"), _("SHA-256"), _("Recorded by")]
    response: HttpResponse = csv_response("payments", [*subject, *amounts, *details], list_rows(payments))
    return response


def list_rows(payments: QuerySet[Payment]) -> Iterator[list[Any]]:
    for payment in payments.iterator(CHUNK):
        funding = payment.funding
        plan = funding.plan
        reversal = getattr(payment, "reversal", None)
        counted = 0 if reversal else payment.amount
        cash = counted if funding.kind == Funding.Kind.CASH else 0
        yield [
            format_day(payment.paid_on, "numeric"),
            str(funding.institution),
            plan.year.year,
            f"{plan} ({_('sample')})" if plan.is_sample else str(plan),
            funding.shown_subject,
            cash,
            counted - cash,
            payment.amount - counted,
            reversal.reason if reversal else "",
            payment.note,
            payment.file.name if payment.file else "",
            payment.file.sha256 if payment.file else "",
            str(payment.recorded_by),
        ]
