"""What the public sees of a survey after staff withdrew its jobs or sales figures. No queries.

The stored snapshot never changes, so disclosure checks still treat these figures as published.
"""

from dataclasses import replace
from typing import Any

from django.utils.translation import gettext_lazy as _

from members.domain.surveys.aggregates import GROWING, Sums, Tables
from members.domain.surveys.snapshots import section_order, snapshot_of
from members.models import ReturnRound
from persian.jalali import year_name

JOBS = "jobs"
SALES = "sales"
MEASURES_OF = {JOBS: GROWING, SALES: ("exports", "local_sales")}
NOTICES = {
    JOBS: _(
        "The jobs figures for %(year)s, and the change to and from that year, were withdrawn because of an error. "
        "They are not replaced, as that could reveal a firm’s answer."
    ),
    SALES: _(
        "The sales and export figures for %(year)s, and the change to and from that year, were withdrawn because of an "
        "error. They are not replaced, as that could reveal a firm’s answer."
    ),
}


def withdrawn_of(*surveys: ReturnRound | None) -> tuple[str, ...]:
    """The topics that any of these surveys has withdrawn. For a change, pass both years."""
    return tuple(
        topic for topic in MEASURES_OF if any(one and getattr(one, f"{topic}_withdrawn_on") for one in surveys)
    )


def notice(topic: str, year: int) -> str:
    return str(NOTICES[topic]) % {"year": year_name(year)}


def public_total(survey: ReturnRound) -> Sums | None:
    """A withdrawn measure is None."""
    return _masked(snapshot_of(survey).total(), survey)


def public_tables(survey: ReturnRound) -> Tables:
    """A withdrawn measure is None in the total and in every row."""
    found = snapshot_of(survey).tables(section_order(survey))
    return replace(
        found,
        total=_masked(found.total, survey),
        sections={key: _masked(sums, survey) for key, sums in found.sections.items()},
        sizes={key: _masked(sums, survey) for key, sums in found.sizes.items()},
    )


def _masked(sums: Sums | None, survey: ReturnRound) -> Sums | None:
    hidden: dict[str, Any] = {name: None for topic in withdrawn_of(survey) for name in MEASURES_OF[topic]}
    return replace(sums, **hidden) if sums and hidden else sums
