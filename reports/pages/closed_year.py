"""What the page of a closed year adds: its key figures, their last verification, and what was achieved."""

import datetime as dt
from collections.abc import Sequence
from typing import Any

from django.utils.translation import ngettext

from actionplans.facts import YearFigures
from core.charts.bars import meter
from reports.pages.achievements import achievements, targets_met
from reports.pages.addresses import Addresses
from reports.pages.status import status_word
from reports.pages.words import Words
from reports.pages.year import counts
from reports.reading import YearRows
from reports.year_results import YearResult


def closed_year(rows: YearRows, results: Sequence[YearResult], addresses: Addresses, words: Words) -> dict[str, Any]:
    figures = rows.progress.figures
    verified_on = last_verification(figures, results)
    return {
        "bar": meter(figures.verified, pending=figures.reported),
        "tally": tally(rows, words),
        "has_unverified_work": any(plan.reported != plan.verified for plan in figures.plans),
        "verified_on": words.day(verified_on) if verified_on else "",
        "targets": targets_met(results, words),
        "achieved": achievements(results, addresses, words),
    }


def tally(rows: YearRows, words: Words) -> list[str]:
    """“4 plans completed”, “2 fell short”."""
    parts: list[str] = []
    for status, count in counts(rows.progress):
        amount = words.figure(count)
        if not parts:
            amount = ngettext("%(count)s plan", "%(count)s plans", count) % {"count": amount}
        parts.append(f"{amount}\u00a0{status_word(status, final=True).lower()}")
    return parts


def last_verification(figures: YearFigures, results: Sequence[YearResult]) -> dt.date | None:
    """The day of the latest verdict behind the figures shown, which may be after the year's end."""
    days = [row.verified_entry.verdict_on for row in figures.activities if row.verified_entry]
    return max(filter(None, days + [row.verified_on for row in results]), default=None)
