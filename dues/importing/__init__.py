"""Payments of dues from a spreadsheet or a bank statement, through the shared import wizard."""

from dues.importing.columns import blank_payments
from dues.importing.payments import UndoDuesPayments, payments_importer

__all__ = ["UndoDuesPayments", "blank_payments", "payments_importer"]
