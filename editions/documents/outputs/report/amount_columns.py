"""The columns of a printed table for what was approved and paid."""

from collections.abc import Mapping
from dataclasses import dataclass
from operator import itemgetter
from typing import Any, Self

from django.utils.translation import gettext as _

from actionplans.domain.budget.money import grouped, recorded_paid
from actionplans.domain.budget.support_words import KIND_TITLES
from documents.cells import Cell, figure
from editions.documents.outputs.reader import Reader
from editions.domain.labels import is_before_schema_11, is_before_schema_15
from editions.domain.payments import line_amounts, separates_kinds
from reports.domain.wording.words import Words
from reports.views.pages.money import as_decimal, in_unit, is_too_small, unit_for


@dataclass(frozen=True)
class AmountColumns:
    """``largest`` selects the unit; 0 gives whole rials. The last two fields keep the figures of earlier releases."""

    words: Words
    largest: int
    separates_kinds: bool
    prints_zero_paid: bool = False
    prints_small_decimals: bool = False

    @classmethod
    def of(cls, reader: Reader, *, in_rials: bool = False) -> Self:
        document = reader.document
        total = document["money"]["total"]
        paid = (
            0 if is_before_schema_15(document) else total["paid"]
        )  # earlier, the approved amount alone chose the unit
        return cls(
            reader.words,
            largest=0 if in_rials else max(total["approved"] or 0, paid or 0),
            separates_kinds=separates_kinds(document),
            prints_zero_paid=is_before_schema_11(document),
            prints_small_decimals=is_before_schema_15(document),
        )

    @property
    def paid_titles(self) -> dict[str, str]:
        """By the name of the amount in a report's total."""
        titles = KIND_TITLES if self.separates_kinds else {"paid": _("Paid")}
        return {name: str(title) for name, title in titles.items()}

    @property
    def titles(self) -> list[str]:
        return [_("Approved"), *self.paid_titles.values()]

    @property
    def unit_name(self) -> str:
        return str(unit_for(self.largest)[1])

    @property
    def head(self) -> list[str]:
        return [f"{title}\n({self.unit_name})" for title in self.titles]

    @property
    def narrow_titles(self) -> list[str]:
        return [title.replace(" ", "\n", 1) for title in self.titles]

    @property
    def narrow_head(self) -> list[str]:
        """For a crowded table: three columns in the room of two."""
        if not self.separates_kinds:
            return self.head
        return ["\n".join([title, *f"({self.unit_name})".split()]) for title in self.narrow_titles]

    def widths(self, width: float = 0) -> list[float]:
        return [width] * len(self.titles)

    def cells(self, amounts: Mapping[str, int] | None) -> list[Cell]:
        if not amounts:
            return [""] * len(self.titles)
        paid = [amounts[name] if self.prints_zero_paid else recorded_paid(amounts[name]) for name in self.paid_titles]
        return [self.cell(rials) for rials in (amounts["approved"], *paid)]

    def cell(self, rials: int | None) -> Cell:
        unit = unit_for(self.largest)[0]
        if is_too_small(rials, unit) and not self.prints_small_decimals:
            return in_unit(rials, unit, self.words)  # it names its unit, so it runs in the direction of the text
        return figure(as_decimal(rials, unit, self.words))


def largest_funders(reader: Reader, *, most: int, spare: int = 0) -> list[tuple[str, dict[str, int]]]:
    """Each funder's amounts, the largest budget first. Those after ``most`` are one row, if more than ``spare``."""
    lines = reader.document["money"]["lines"]
    funders: list[tuple[str, list[Any]]] = grouped(lines, lambda line: reader.institution(line["institution"]))
    funders.sort(key=lambda funder: -sum(map(itemgetter("approved"), funder[1])))
    if len(funders) > most + spare:
        funders[most:] = [(_("Others"), [line for _name, own in funders[most:] for line in own])]
    return [(name, line_amounts(own)) for name, own in funders]
