"""How an annual or status report shows its sums of payments."""

from collections.abc import Mapping
from typing import Any

from actionplans.domain.budget.money import recorded_paid
from editions.domain.labels import is_before_schema_11


def shown_paid(document: Mapping[str, Any], amounts: Mapping[str, int]) -> int | None:
    """Return what a line or total has paid: None without a payment, but 0 in reports before schema 11."""
    return amounts["paid"] if is_before_schema_11(document) else recorded_paid(amounts["paid"])


def lacks_payments(document: Mapping[str, Any]) -> bool:
    """Whether the report says “No payments recorded” of its budget."""
    money = document["money"]
    return bool(money["lines"]) and shown_paid(document, money["total"]) is None
