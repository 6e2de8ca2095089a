"""Undoing an import of payments."""

from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext_lazy

from accounts.models import User
from actionplans.importing.undo import closed_years
from actionplans.models import Payment
from actionplans.services.line_payments import PAYMENTS_IMPORT
from actionplans.services.payments import reverse_payments
from filing.models import ImportBatch
from spreadsheets.importing.undo import Undo


class UndoPayments(Undo[User]):
    kind = PAYMENTS_IMPORT
    effect = gettext_lazy("Each payment will be reversed and excluded from all totals. Your reason will be public.")
    permission = "actionplans.reverse_payment"

    def rows(self, batch: ImportBatch) -> Any:
        return Payment.objects.counting().filter(pk__in=batch.created)

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        return closed_years(self.rows(batch).values("funding__plan__year"))

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        reverse_payments(ids=batch.created, reason=reason, by=by)
