"""How an annual or status report shows its sums of payments."""

from collections.abc import Iterable, Mapping
from typing import Any

from actionplans.domain.budget.money import Amounts, Sums, recorded_paid
from actionplans.domain.budget.support_words import advance_sentences
from editions.domain.labels import is_before_schema_11, is_before_schema_15

AMOUNTS = ("approved", "paid", "paid_cash", "paid_in_kind")
Line = Mapping[str, Any]


def shown_paid(document: Mapping[str, Any], amounts: Mapping[str, int]) -> int | None:
    """Return what a line or total has paid: None without a payment, but 0 in reports before schema 11."""
    return amounts["paid"] if is_before_schema_11(document) else recorded_paid(amounts["paid"])


def lacks_payments(document: Mapping[str, Any]) -> bool:
    """Whether the report says “No payments recorded” of its budget."""
    money = document["money"]
    return bool(money["lines"]) and shown_paid(document, money["total"]) is None


def separates_kinds(document: Mapping[str, Any]) -> bool:
    """Whether its tables give cash and kind apart. Before schema 15, only a sentence did."""
    return not is_before_schema_15(document) and bool(document["money"]["total"]["paid_in_kind"])


def sum_lines(lines: Iterable[Line]) -> Sums:
    def amounts(line: Line) -> Amounts:
        key = line["plan"], line["institution"]["key"], line["subject"] and line["subject"]["fa"]
        return Amounts(key, line["kind"], line["pledged"], line["approved"], line["paid"])

    return Sums.of_amounts([*map(amounts, lines)])


def line_amounts(lines: Iterable[Line]) -> dict[str, int]:
    """The sums of these lines, under the names of a report's total."""
    sums = sum_lines(lines)
    return {name: getattr(sums, name) for name in AMOUNTS}


def stated_advances(document: Mapping[str, Any]) -> str:
    """The sentences on what was paid before its approval. Since schema 15."""
    return "" if is_before_schema_15(document) else advance_sentences(sum_lines(document["money"]["lines"]))
