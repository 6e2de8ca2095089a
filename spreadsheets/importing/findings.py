"""What a preview says about a file's rows: each message once, with every row that it concerns."""

from collections.abc import Iterable, Iterator
from itertools import groupby
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from persian.digits import localised


class Findings:
    """Iterating gives the sentences. ``texts``: sentences that are complete already."""

    def __init__(self, texts: Iterable[str] = ()) -> None:
        self.rows: dict[tuple[str, str], set[int]] = {("", text): set() for text in texts}

    def add(self, text: Any, sheet: str = "", *rows: int) -> None:
        self.rows.setdefault((sheet, str(text)), set()).update(rows)

    def extend(self, other: Findings) -> None:
        for (sheet, text), rows in other.rows.items():
            self.add(text, sheet, *rows)

    def __len__(self) -> int:
        return len(self.rows)

    def __iter__(self) -> Iterator[str]:
        for (sheet, text), rows in self.rows.items():
            place = place_of(sheet, rows)
            yield f"{place}: {text}" if place else text


def place_of(sheet: str, rows: Iterable[int] = ()) -> str:
    """«Sheet “دی”, rows 2 to 5, 9»."""
    numbers = sorted(rows)
    parts = [_("Sheet “%(name)s”") % {"name": sheet}] if sheet else []
    if numbers:
        parts.append(ngettext("Row %(rows)s", "Rows %(rows)s", len(numbers)) % {"rows": runs_of(numbers)})
    return _(", ").join(parts)


def runs_of(numbers: list[int]) -> str:
    texts: list[str] = []
    for _offset, pairs in groupby(enumerate(numbers), lambda pair: pair[1] - pair[0]):
        run = [localised(number) for _index, number in pairs]
        texts += run if len(run) < 3 else [_("%(first)s to %(last)s") % {"first": run[0], "last": run[-1]}]
    return _(", ").join(texts)
