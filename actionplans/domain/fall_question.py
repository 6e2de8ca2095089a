"""What happened to a figure that got worse. The progress page and the previews of both imports ask it alike."""

from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _

from actionplans.domain.falls import EarlierFigures, Fall, get_figure
from actionplans.domain.replacing import get_place, show_figure
from actionplans.models import ProgressEntry
from core.forms.confirming import fingerprint
from persian.jalali import format_day

REAL = "real"
NEW_IS_WRONG = "new"
EARLIER_IS_WRONG = "earlier"


@dataclass
class Tick:
    """An earlier figure. ``lock``: what has to be reopened before it can be withdrawn."""

    name: str
    row: Any
    is_ticked: bool
    lock: str

    @property
    def label(self) -> str:
        return _("%(figure)s, reported for %(day)s") % {
            "figure": show_figure(self.row),
            "day": format_day(self.row.as_of),
        }


class FallQuestion:
    """``values``: what the page sent. Its boxes' names begin with ``prefix``.

    The choice is named by all the figures that were shown, so it never answers for others.
    """

    def __init__(self, fall: Fall, figures: EarlierFigures, values: Mapping[str, Any], prefix: str) -> None:
        self.fall = fall
        row = fall.row
        kind = row._meta.model_name
        shown = fingerprint(kind, *get_place(row), get_figure(row), [old.pk for old in fall.doubted])
        self.name = f"{prefix}fall-{shown}"
        self.ticks = []
        for old in fall.doubted:
            name = f"{prefix}typo-{kind}-{old.pk}"
            self.ticks.append(Tick(name, old, bool(values.get(name)), figures.describe_lock(old)))
        self.ticked = [tick for tick in self.ticks if tick.is_ticked]
        self.answer = values.get(self.name, "")
        if self.answer not in (REAL, NEW_IS_WRONG):
            is_chosen = self.answer == EARLIER_IS_WRONG or bool(self.ticked)
            self.answer = EARLIER_IS_WRONG if is_chosen else ""

    @property
    def title(self) -> str:
        text = _("%(figure)s is worse than an earlier figure that is not verified. What happened?")
        return text % {"figure": show_figure(self.fall.row)}

    @property
    def choices(self) -> dict[str, str]:
        is_report = isinstance(self.fall.row, ProgressEntry)
        return {
            REAL: _("The work really fell back") if is_report else _("The value really got worse"),
            NEW_IS_WRONG: _("The new figure is wrong: do not record it"),
            EARLIER_IS_WRONG: _("An earlier figure was wrong:"),
        }

    @property
    def error(self) -> str:
        """Why the question is still open, or ''."""
        if not self.answer:
            return _("Choose why this figure is worse than the earlier one.")
        if self.answer != EARLIER_IS_WRONG and self.ticked:
            return _("You ticked an earlier figure. Untick it, or choose that an earlier figure was wrong.")
        if self.answer == EARLIER_IS_WRONG and not self.ticked:
            return _("Tick each earlier figure that was wrong.")
        return next((tick.lock for tick in self.ticked if tick.lock), "")

    @property
    def field_count(self) -> int:
        """The most that it adds to a form: its ticks, their list and the choice."""
        return len(self.ticks) + 2

    @property
    def rejects_row(self) -> bool:
        return self.answer == NEW_IS_WRONG and not self.error

    @property
    def typos(self) -> list[Any]:
        """The earlier rows to withdraw, newest first."""
        return [] if self.error else [tick.row for tick in self.ticked]

    @property
    def typo_ids(self) -> list[int]:
        return [row.pk for row in self.typos]

    @property
    def floor(self) -> Decimal | None:
        """The figure that the new one will follow."""
        return self.fall.find_floor(self.typos)


def ask_about_fall(row: Any, values: Mapping[str, Any], prefix: str) -> FallQuestion | None:
    """Return None unless the unsaved row is worse than an unverified figure."""
    figures = EarlierFigures([row])
    fall = figures.find_fall(row)
    return FallQuestion(fall, figures, values, prefix) if fall else None
