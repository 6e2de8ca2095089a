"""Undoing an import of payments."""

from collections import Counter
from collections.abc import Iterator
from typing import Any

from django.utils.translation import gettext_lazy

from accounts.models import User
from actionplans.importing.undo import closed_years
from actionplans.models import Funding, Payment
from actionplans.services.line_payments import PAYMENTS_IMPORT
from actionplans.services.payments import copy_payment, record_payments, reverse_payments
from core.governance import gettext as _
from filing.models import ImportBatch
from spreadsheets.importing.undo import Undo
from spreadsheets.payments.refunds import NET


class UndoPayments(Undo[User]):
    kind = PAYMENTS_IMPORT
    effect = gettext_lazy("Each payment will be reversed and excluded from all totals. Your reason will be public.")
    permission = "actionplans.reverse_payment"

    def effect_of(self, batch: ImportBatch) -> Any:
        if not self.replaced(batch):
            return self.effect
        return f"{self.effect} {_('Payments that it reversed because of a refund will be recorded again in full.')}"

    def rows(self, batch: ImportBatch) -> Any:
        return Payment.objects.counting().filter(pk__in=batch.created)

    def replaced(self, batch: ImportBatch) -> list[Payment]:
        """The payments that were reversed for a refund, unless somebody has since reversed the net payment too."""
        counting = {None, *self.rows(batch).values_list("pk", flat=True)}
        ids = [pk for pk, facts in batch.changed.items() if NET in facts and facts[NET] in counting]
        return list(Payment.objects.filter(pk__in=ids).select_related("funding__plan").order_by("pk"))

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        replaced = self.replaced(batch)
        years = {*self.rows(batch).values_list("funding__plan__year", flat=True)}
        yield from closed_years(years | {payment.funding.plan.year_id for payment in replaced})
        needed: Counter[Funding] = Counter()
        for payment in replaced:
            needed[payment.funding] += payment.amount
        for funding, amount in needed.items():
            freed = sum(self.rows(batch).filter(funding=funding).values_list("amount", flat=True))
            if amount > funding.left() + freed:
                text = _("Too little is left of “%(row)s” to record its refunded payments in full again.")
                yield text % {"row": funding}

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        copies = {payment.pk: copy_payment(payment, payment.amount) for payment in self.replaced(batch)}
        reverse_payments(ids=batch.created, reason=reason, by=by)
        if copies:
            balances = {copy.funding_id: copy.funding.left() for copy in copies.values()}
            record_payments(payments=list(copies.values()), balances=balances, by=by)
            self.update_earlier_imports(batch, {old: copy.pk for old, copy in copies.items()})

    def update_earlier_imports(self, batch: ImportBatch, copies: dict[int, int]) -> None:
        """A reversal is final, so each payment came back as a copy. Undoing its own import must reverse that copy."""
        for earlier in ImportBatch.objects.filter(kind=self.kind, pk__lt=batch.pk, undone_at=None):
            if copies.keys().isdisjoint(earlier.created):
                continue
            earlier.created = [copies.get(pk, pk) for pk in earlier.created]
            earlier.changed = {str(copies.get(int(pk), pk)): facts for pk, facts in earlier.changed.items()}
            for facts in earlier.changed.values():
                if facts.get(NET) in copies:
                    facts[NET] = copies[facts[NET]]
            earlier.save(update_fields=["created", "changed"])
