"""The years in which there is something to do: those that run, and closed ones in which something is pending."""

from dataclasses import dataclass

from django.db.models import Exists, OuterRef, Q

from actionplans.models import Activity, Funding, IndicatorReading, ProgressEntry
from council.models import ProgramYear

State = ProgramYear.State


def running_years() -> list[ProgramYear]:
    """Newest first: a year may still run when the next one begins. One query."""
    return list(ProgramYear.objects.filter(state=State.RUNNING).order_by("-year"))


def years_at_work() -> list[ProgramYear]:
    """Running ones, and closed ones with reports, money or work that is pending. Newest first. One query."""
    return list(ProgramYear.objects.filter(Q(state=State.RUNNING) | pending()).order_by("-year"))


def pending() -> Q:
    """Closed years with something awaiting verification, correction, payment or carry-over."""
    here = OuterRef("pk")
    waits = (
        Exists(ProgressEntry.objects.waiting().filter(activity__plan__year=here))
        | Exists(IndicatorReading.objects.waiting().filter(indicator__plan__year=here))
        | Exists(Activity.objects.returned().filter(plan__year=here))
        | Exists(Activity.objects.to_take_along().filter(plan__year=here))
        | Exists(Funding.objects.unpaid().filter(plan__year=here))
    )
    return Q(waits, state=State.CLOSED)


@dataclass(frozen=True)
class YearChoice:
    """An entry in the admin's year switcher."""

    year: ProgramYear
    is_chosen: bool


def year_choices(chosen: ProgramYear | None) -> list[YearChoice]:
    """The year switcher's entries, newest first; empty if there is no choice. One query."""
    if chosen is None:
        return []
    years = {year.pk: year for year in [*years_at_work(), chosen]}
    found = sorted(years.values(), key=lambda year: -year.year)
    return [YearChoice(year, year.pk == chosen.pk) for year in found] if len(found) > 1 else []
