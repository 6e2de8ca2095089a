"""The one rule for whether a typed, imported or member-sent payment is one that is already recorded.

Two entries of a payer are the same if the amount and the date agree and nothing contradicts it, or if the amount and
the reference agree and the dates are close. They are a near match, which a person must decide, if only the amount
agrees on close dates, or only the reference. A transfer that was split over several debts counts as its sum.
"""

import datetime as dt
import re
from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.forms.confirming import bind_tick
from persian.jalali import format_day
from persian.numbers import rial
from persian.text import plain

CLOSE = dt.timedelta(days=6)  # a transfer may be booked after holidays; weekly instalments are further apart
MOST_PARTS = 7


def reference_key(reference: str) -> str:
    """Spreadsheets drop leading zeros, and banks write 0 for none."""
    return re.sub(r"[\W_]", "", plain(reference)).casefold().lstrip("0")


@dataclass(eq=False)
class Entry:
    """``debt``: what it pays, if that is known. ``row``: the record that it represents."""

    amount: int
    paid_on: dt.date
    reference: str = ""
    debt: Hashable = None
    row: Any = None

    def __str__(self) -> str:
        return _(", ").join(filter(None, [rial(self.amount), format_day(self.paid_on), self.reference]))

    @cached_property
    def code(self) -> str:
        return reference_key(self.reference)


@dataclass(frozen=True)
class Match:
    parts: Sequence[Entry]
    is_certain: bool = False

    def __str__(self) -> str:
        return " + ".join(map(str, self.parts[:MOST_PARTS]))


def is_same(entry: Entry, parts: Sequence[Entry]) -> bool:
    """``parts``: entries of one day that add up to the amount."""
    codes = {part.code for part in parts}
    debts = {part.debt for part in parts}
    if entry.code and codes == {entry.code}:
        return abs(parts[0].paid_on - entry.paid_on) <= CLOSE
    debts_agree = len(debts) == len(parts) and (entry.debt is None or bool({entry.debt, None} & debts))
    return parts[0].paid_on == entry.paid_on and len({entry.code, *codes} - {""}) < 2 and debts_agree


def runs(entries: list[Entry]) -> Iterator[list[Entry]]:
    """Each entry alone, then the neighbours that may be parts of one transfer."""
    for length in range(1, min(len(entries), MOST_PARTS) + 1):
        yield from (entries[start : start + length] for start in range(len(entries) - length + 1))


class Ledger:
    """One payer's entries, in the order in which they were recorded."""

    def __init__(self, entries: Iterable[Entry] = ()) -> None:
        self.entries = list(entries)
        self.taken: set[Entry] = set()
        self.by_code: dict[str, list[Entry]] = defaultdict(list)
        self.by_sum: dict[int, list[list[Entry]]] = defaultdict(list)
        by_day = defaultdict(list)
        for entry in self.entries:
            self.by_code[entry.code].append(entry)
            by_day[entry.paid_on].append(entry)
        for parts in (parts for same_day in by_day.values() for parts in runs(same_day)):
            self.by_sum[sum(part.amount for part in parts)].append(parts)

    def take(self, match: Match) -> None:
        """An entry matches at most one row of a file."""
        self.taken.update(match.parts)

    def find(self, entry: Entry) -> Match | None:
        coded = [one for one in self.by_code[entry.code] if one not in self.taken] if entry.code else []
        near: list[Entry] = []
        for parts in (*([one] for one in coded if one.amount == entry.amount), *self.by_sum.get(entry.amount, ())):
            if self.taken.isdisjoint(parts) and abs(parts[0].paid_on - entry.paid_on) <= CLOSE:
                if is_same(entry, parts):
                    return Match(parts, is_certain=True)
                near = near or parts
        return Match(near or coded) if near or coded else None


def similar_text(match: Match) -> str:
    return _("A similar payment is already recorded: %(payment)s.") % {"payment": match}


def ask_if_separate(match: Match | None) -> None:
    """Raises the ValidationError that makes a ``SeparatePaymentForm`` ask."""
    if match:
        advice = _("If this is a different payment, tick this box and submit again.")
        raise ValidationError({"is_separate": f"{similar_text(match)} {advice}"})


class SeparatePaymentForm(forms.Form):
    """Adds the checkbox ``is_separate``, which is hidden until a service asks for it. It holds for one payment."""

    is_separate = forms.BooleanField(label=gettext_lazy("Separate payment"), required=False)

    def clean(self) -> dict[str, Any]:
        super().clean()
        bind_tick(self, "is_separate", *map(self.cleaned_data.get, ("amount", "paid_on", "reference")))
        return self.cleaned_data

    def __iter__(self) -> Iterator[forms.BoundField]:
        box = self["is_separate"]
        yield from (self[name] for name in self.fields if name != box.name)
        if box.errors or box.value():
            yield box
