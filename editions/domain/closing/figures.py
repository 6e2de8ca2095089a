"""The closing report's figures on plans and money, read from the annual reports' documents. None is “No data”."""

from collections.abc import Callable
from decimal import Decimal
from operator import itemgetter
from typing import Any

from actionplans.domain.budget.money import grouped
from actionplans.domain.progress.headline import Headline
from actionplans.domain.progress.phrases import Percent
from editions.domain.headlines import figure_with_unverified, plan_headline, year_headline
from editions.domain.payments import line_amounts
from editions.domain.result_lines import Document
from editions.domain.told import year_shares
from persian.numbers import points_between
from reports.domain.prices import Prices
from reports.domain.results.figures import Results

Figure = Callable[[Document], Any]


def year_of(document: Document) -> int:
    year: int = document["year"]["year"]
    return year


def prices_of(results: Results) -> Prices:
    """On the results page's base, with the indices of years that had no survey too."""
    return Prices({row.year: row.index.value for row in results.years if row.index}, results.prices.base)


def budget(name: str) -> Figure:
    return lambda document: document["money"]["total"][name] if document["money"]["lines"] else None


def at_constant_prices(figure: Figure, prices: Prices) -> Figure:
    return lambda document: prices.constant(figure(document), year_of(document))


def verified(document: Document) -> Decimal | None:
    share = year_shares(document)["verified"]
    return None if share is None else Decimal(share)


def reported(document: Document) -> Decimal | None:
    share = year_shares(document)["reported"]
    return None if share is None else Decimal(share)


def year_latest(document: Document) -> Percent | None:
    return _latest(document["progress"] | year_shares(document), year_headline(document))


def plan_latest(plan: Document) -> Percent | None:
    return _latest(plan, plan_headline(plan) if "headline" in plan else None)


def _latest(row: Document, headline: Headline | None) -> Percent | None:
    """The figure beside the verified one, of a row of ``with_latest``. Before schema 7, no headline decides."""
    if headline:
        return figure_with_unverified(headline)
    return Decimal(row["latest"]) if points_between(row["latest"], row["verified"]) else None


def handover(name: str) -> Figure:
    return lambda document: Decimal(document["handover"][name]) if document["handover"] else None


def plan_budgets(document: Document) -> dict[str, dict[str, int]]:
    """What was approved and paid, by the plan's key."""
    by_plan = grouped(document["money"]["lines"], itemgetter("plan"))
    return {plan: line_amounts(lines) for plan, lines in by_plan}


def total(figure: Figure, documents: list[Document]) -> int | None:
    """None if any of the documents lacks the figure."""
    values = [figure(document) for document in documents]
    return None if None in values else sum(values)
