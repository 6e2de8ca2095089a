"""The sums over the cases of one period, with small cells hidden.

The tables are few, fixed and not crossed. Where winners were from is told of all counted cases; category, reason,
quarter and supply of those that an outside winner got. Amounts are whole rials, nothing is a fraction.
"""

from dataclasses import dataclass
from functools import partial

from django.db.models import Count, F, Sum

from market.domain.cases.suppression import Cell, Support, hidden_keys, is_closed
from market.models import CaseReason, ProcurementCase
from members.models import Capability

WINNERS, CATEGORIES, REASONS, QUARTERS, SUPPLY = "winners", "categories", "reasons", "quarters", "supply"
SUPPORT = {
    "filers": Count("reporter", distinct=True),
    "buyers": Count("buyer_key", distinct=True),
}
MEASURES = {"cases": Count("pk", distinct=True), "amount": Sum("amount")} | SUPPORT


@dataclass(frozen=True)
class Table:
    """One table: by what its cells are told apart. ``overlaps``: a case may stand in several cells."""

    by: object
    overlaps: bool = False

    def rows(self, cases):
        """A dictionary for each filled cell. One query."""
        return list(cases.order_by().values(cell=self.by).annotate(**MEASURES).order_by("cell"))

    def support_of(self, cases, keys):
        """What these cells stand on together. One query."""
        return support_of(cases.annotate(cell=self.by).filter(cell__in=list(keys)))

    def rest_of(self, cases, key):
        """What the cases outside one of overlapping cells stand on. One query."""
        inside = ProcurementCase.objects.filter(reasons=key).values("pk")
        return support_of(cases.exclude(pk__in=inside))


BY_WINNER = Table(F("winner"))
WINNER_NAMES = {value: {"key": value} for value in ProcurementCase.Winner.values}
TABLES = {
    CATEGORIES: Table(F("branch")),
    REASONS: Table(F("reasons"), overlaps=True),
    QUARTERS: Table(F("quarter")),
    SUPPLY: Table(F("checked_supply")),
}


def support_of(cases):
    return Support(**cases.order_by().aggregate(**SUPPORT))


def has_firm_reports(cases):
    """The minimum of reporters protects firms. In a period without any, each purchase counts as a reporter."""
    return cases.filter(filer_key__startswith="firm-").exists()


def figures_of(cases):
    """The figures of one period; it has no tables if too few reported. The number of queries is fixed."""
    cases = cases.annotate(reporter=F("filer_key" if has_firm_reports(cases) else "pk"))
    outside = cases.filter(winner__in=ProcurementCase.OUTSIDE)
    support = support_of(outside)
    document = {"all": None, "outside": None, "tables": {}}
    if not (support_of(cases) if support.is_nothing else support).is_enough_for_total:
        return document
    others, is_total_safe = other_winners(cases.exclude(winner__in=ProcurementCase.OUTSIDE))
    document["all"] = total_of(cases) if is_total_safe else None
    document["tables"][WINNERS] = shown(BY_WINNER, outside, WINNER_NAMES) + others
    if not support.is_nothing:
        document["outside"] = total_of(outside)
        names = names_of()
        for name, table in TABLES.items():
            document["tables"][name] = shown(table, outside, names[name])
    return document


def total_of(cases):
    """The cases and their rials."""
    found = cases.order_by().aggregate(cases=Count("pk"), amount=Sum("amount"))
    return {"cases": found["cases"], "amount": int(found["amount"])}


def other_winners(cases):
    """The rows of local, cancelled and unknown outcomes, and whether the grand total may be shown beside them.

    A small row is protected by withholding that total, so one cancelled purchase does not hide what local firms won.
    """
    rows, cells = read_table(BY_WINNER, cases, WINNER_NAMES)
    hidden = [cell for cell in cells if not cell.is_safe]
    is_total_safe = is_closed(hidden, partial(BY_WINNER.support_of, cases))
    return masked(rows, WINNER_NAMES, {cell.key for cell in hidden}), is_total_safe


def shown(table, cases, names):
    """The rows of a table in their order, those that are hidden without a figure."""
    rows, cells = read_table(table, cases, names)
    return masked(rows, names, hidden_keys(cells, partial(table.support_of, cases)))


def read_table(table, cases, names):
    places = {key: place for place, key in enumerate(names)}
    rows = sorted(table.rows(cases), key=lambda row: places[row["cell"]])
    return rows, [cell_of(table, cases, row, places[row["cell"]]) for row in rows]


def masked(rows, names, hidden):
    return [names[row["cell"]] | ({"hidden": True} if row["cell"] in hidden else figures_in(row)) for row in rows]


def cell_of(table, cases, row, place):
    support = Support(row["filers"], row["buyers"])
    rest = table.rest_of(cases, row["cell"]) if table.overlaps and support.is_enough else None
    return Cell(row["cell"], place, row["cases"], support, rest)


def figures_in(row):
    return {"cases": row["cases"], "amount": int(row["amount"])}


def names_of():
    """How the cells of each table are called, in their order; the document keeps it, so that the page reads no more."""
    quarters = ProcurementCase.objects.order_by("quarter").values_list("quarter", flat=True).distinct()
    return {
        CATEGORIES: {row.pk: words_of(row) for row in Capability.objects.all()},
        REASONS: {row.pk: words_of(row) for row in CaseReason.objects.all()},
        QUARTERS: {quarter: {"key": quarter} for quarter in quarters},
        SUPPLY: {value: {"key": value} for value in ProcurementCase.Supply.values},
    }


def words_of(row):
    return {"key": row.key, "name": row.name, "name_en": row.name_en}
