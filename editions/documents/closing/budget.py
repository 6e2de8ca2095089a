"""What the closing report says of the amounts approved and paid."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from actionplans.domain.budget.money import recorded_paid
from editions.domain.closing import figures
from editions.domain.result_lines import Document
from persian.numbers import rial_in_words
from reports.domain.wording.words import Words


class Budget:
    """``funded``: the annual reports that have a budget. ``with_payments``: those that give an amount paid."""

    def __init__(self, documents: list[Document], closing_format: int, words: Words) -> None:
        self.words = words
        self.prints_zero_paid = closing_format < 6
        self.funded = [document for document in documents if document["money"]["lines"]]
        self.with_payments = [document for document in self.funded if self.year_paid(document) is not None]
        self.approved = figures.total(figures.budget("approved"), self.funded)

    def shown_paid(self, rials: int | None) -> int | None:
        return rials if self.prints_zero_paid else recorded_paid(rials)

    def year_paid(self, document: Document) -> int | None:
        return self.shown_paid(figures.budget("paid")(document))

    def headline(self) -> str:
        approved = rial_in_words(self.approved)
        if not self.with_payments:
            return _("The council approved %(approved)s. No payments recorded.") % {"approved": approved}
        sums = {"approved": approved, "paid": rial_in_words(figures.total(self.year_paid, self.with_payments))}
        return _("Of the %(approved)s approved by the council, %(paid)s has been paid.") % sums

    def notes(self) -> Iterator[str]:
        """Name the years that have a budget but no payment."""
        years = [figures.year_of(document) for document in self.funded if self.year_paid(document) is None]
        if years:
            names = self.words.listed([self.words.year_name(year) for year in years])
            yield _("No payments recorded for %(years)s.") % {"years": names}
