"""What the closing report says of the amounts approved and paid."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from actionplans.domain.budget.money import recorded_paid
from actionplans.domain.budget.support_words import budget_sentences
from documents.cells import Cell, figure, quiet
from editions.documents.outputs.report.amount_columns import AmountColumns
from editions.domain.closing import figures
from editions.domain.payments import AMOUNTS, sum_lines
from editions.domain.result_lines import Document
from persian.numbers import DASH, rial_in_words
from reports.domain.prices import Prices
from reports.domain.wording.words import Words


class Budget:
    """``funded``: the annual reports that have a budget. ``with_payments``: those that give an amount paid."""

    def __init__(self, documents: list[Document], closing_format: int, words: Words) -> None:
        self.words = words
        self.prints_zero_paid = closing_format < 6
        self.funded = [document for document in documents if document["money"]["lines"]]
        self.with_payments = [document for document in self.funded if self.year_paid(document) is not None]
        self.approved = figures.total(figures.budget("approved"), self.funded)
        self.sums = sum_lines(line for document in documents for line in document["money"]["lines"])
        self.is_before_format_9 = closing_format < 9
        self.columns = AmountColumns(
            words,
            largest=self.approved or 0,
            separates_kinds=bool(self.sums.paid_in_kind) and not self.is_before_format_9,
            prints_zero_paid=self.prints_zero_paid,
            prints_small_decimals=self.is_before_format_9,
        )

    def shown_paid(self, rials: int | None) -> int | None:
        return rials if self.prints_zero_paid else recorded_paid(rials)

    def year_paid(self, document: Document) -> int | None:
        return self.shown_paid(figures.budget("paid")(document))

    def headline(self) -> str:
        if not self.is_before_format_9:
            return budget_sentences(self.sums)
        approved = rial_in_words(self.approved)
        if not self.with_payments:
            return _("The council approved %(approved)s. No payments recorded.") % {"approved": approved}
        sums = {"approved": approved, "paid": rial_in_words(figures.total(self.year_paid, self.with_payments))}
        return _("Of the %(approved)s approved by the council, %(paid)s has been paid.") % sums

    def cells(self, documents: list[Document], prices: Prices) -> list[Cell]:
        """The sums of these years: paid at constant prices, paid, and approved."""
        unknown = quiet(_("No data"))
        if figures.total(figures.budget("approved"), documents) is None:
            return [unknown] * (len(self.columns.titles) + 1)
        amounts = {name: figures.total(figures.budget(name), documents) or 0 for name in AMOUNTS}
        approved, *paid = self.columns.cells(amounts)
        with_payments = [document for document in documents if self.year_paid(document) is not None]
        if not with_payments:
            return [*[figure(DASH)] * len(self.columns.titles), approved]
        constant = figures.total(figures.at_constant_prices(self.year_paid, prices), with_payments)
        return [unknown if constant is None else self.columns.cell(constant), *paid, approved]

    def notes(self) -> Iterator[str]:
        """Name the years that have a budget but no payment."""
        years = [figures.year_of(document) for document in self.funded if self.year_paid(document) is None]
        if years:
            names = self.words.listed([self.words.year_name(year) for year in years])
            yield _("No payments recorded for %(years)s.") % {"years": names}
