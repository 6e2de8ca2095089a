"""Dashboard summary of each running year's progress."""

from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from actionplans.figures import progress_of_years
from council.models import ProgramYear
from persian.numbers import points_between
from reports.pages.cards import bar

DESKS = [
    ("actionplans.record_progress", "admin:actionplans_progress_desk", _("Record progress")),
    ("actionplans.verify_progress", "admin:actionplans_verify_desk", pgettext_lazy("actionplans", "Verification")),
]


@dataclass(frozen=True)
class YearLine:
    """``verified`` in percent, or None if nothing is; ``behind`` in points; ``url`` is this person's desk."""

    year: int
    verified: Any
    behind: Any
    bar: dict[str, str]
    url: str
    button: str


def year_lines(user: Any) -> list[YearLine]:
    """For who records or verifies progress. Four queries at most, however many years run."""
    desk = next((desk for desk in DESKS if user.has_perm(desk[0])), None)
    years = desk and list(ProgramYear.objects.filter(state=ProgramYear.State.RUNNING).order_by("year"))
    if not (desk and years):
        return []
    _permission, page, button = desk
    return [
        YearLine(
            year=progress.year.year,
            verified=progress.figures.verified if progress.figures.has_verification else None,
            behind=points_between(progress.figures.planned, progress.figures.verified),
            bar=bar(progress.figures),
            url=f"{reverse(page)}?year={progress.year.year}",
            button=str(button),
        )
        for progress in progress_of_years(years, user=user)
    ]
