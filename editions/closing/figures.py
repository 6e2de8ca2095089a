"""The closing report's figures, read from the annual reports' documents alone. None is “No data”."""

from collections import defaultdict
from collections.abc import Callable
from decimal import Decimal
from typing import Any

from editions.result_lines import Document, result_figure
from reports.prices import Prices

Figure = Callable[[Document], Any]


def year_of(document: Document) -> int:
    year: int = document["year"]["year"]
    return year


def prices_of(documents: list[Document]) -> Prices:
    levels = {year_of(document): result_figure(document, "index") for document in documents}
    return Prices({year: level for year, level in levels.items() if level})


def surveyed(name: str) -> Figure:
    return lambda document: ((document["firms"] or {}).get("total") or {}).get(name)


def reported_amount(name: str) -> Figure:
    """A sum of money stays at zero until five firms have reported one."""
    return lambda document: surveyed(name)(document) or None


def result(name: str) -> Figure:
    return lambda document: result_figure(document, name)


def budget(name: str) -> Figure:
    return lambda document: document["money"]["total"][name] if document["money"]["lines"] else None


def at_constant_prices(figure: Figure, prices: Prices) -> Figure:
    return lambda document: prices.constant(figure(document), year_of(document))


def real_change(name: str, prices: Prices) -> Figure:
    return lambda document: prices.in_real_terms(
        result_figure(document, name), year_of(document) - 1, year_of(document)
    )


def trained(document: Document) -> int | None:
    sums = document["trainings"]["sums"]
    return sums["trained"] if sums["courses"] else None


def verified(document: Document) -> Decimal | None:
    share = document["progress"]["verified"]
    return None if share is None else Decimal(share)


def handover(name: str) -> Figure:
    return lambda document: Decimal(document["handover"][name]) if document["handover"] else None


def plan_budgets(document: Document) -> dict[str, dict[str, int]]:
    """What was approved and paid, by the plan's key."""
    sums: dict[str, dict[str, int]] = defaultdict(lambda: {"approved": 0, "paid": 0})
    for line in document["money"]["lines"]:
        for name in ("approved", "paid"):
            sums[line["plan"]][name] += line[name]
    return dict(sums)


def total(figure: Figure, documents: list[Document]) -> int | None:
    """None if any of the documents lacks the figure."""
    values = [figure(document) for document in documents]
    return None if None in values else sum(values)
