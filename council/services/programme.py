"""The programme's years: which can be opened, and how they follow the cluster's profile."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import DO_NOTHING, F, ManyToOneRel, QuerySet
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Cluster, Decision, Meeting, ProgramYear
from filing.services import record_change
from persian.digits import localised
from persian.jalali import today, year_bounds, year_of


def first_day() -> dt.date:
    """The programme's first day, or today if it has not begun."""
    cluster = Cluster.objects.first()
    return min(year_bounds(cluster.first_year if cluster else year_of(today()))[0], today())


def unopened_years(cluster: Cluster) -> list[ProgramYear]:
    """Unsaved years, from the programme's first to the current one or the one after the last open year."""
    opened = dict(ProgramYear.objects.values_list("year", "ordinal"))
    last = max(opened, default=0)
    first = last - opened[last] + 1 if opened else cluster.first_year
    numbers = range(first, max(first, last + 1, year_of(today())) + 1)
    return [ProgramYear(year=number, ordinal=number - first + 1) for number in numbers if number not in opened]


def add_year(year: ProgramYear, *, by: User) -> ProgramYear:
    year.full_clean()
    year.save(force_insert=True)
    record_change(year, by=by, old="", new=year.state)
    return year


def is_stage_final(cluster: Cluster) -> bool:
    """The answer can be corrected until the handover is recorded or the council decides something in the portal."""
    return bool(cluster.handed_over_on or (cluster.stage and has_council_decided()))


def has_council_decided() -> bool:
    return Decision.objects.filter(snapshot__isnull=False, paper_minutes=None, is_sample=False).exists()


def is_used(year: ProgramYear) -> bool:
    if year.state != ProgramYear.State.PLANNING:
        return True
    return any(
        QuerySet(relation.field.model).filter(**{relation.field.name: year}).exists()
        for relation in ProgramYear._meta.get_fields(include_hidden=True)
        if isinstance(relation, ManyToOneRel) and relation.on_delete is not DO_NOTHING
    )


def surplus_years(cluster: Cluster) -> list[ProgramYear]:
    """The open years that lie outside this programme. Raises ValidationError if one has records."""
    surplus = [
        year
        for year in ProgramYear.objects.all()
        if year.year < cluster.first_year or not cluster.allows_year(year.year - cluster.first_year + 1)
    ]
    for year in filter(is_used, surplus):
        text = _("The year %(year)s has records, so the programme must include it. Check its first year and length.")
        raise ValidationError(text % {"year": localised(year.year)}, code="year in use")
    return surplus


@transaction.atomic
def align_years(*, cluster: Cluster, by: User) -> None:
    """Renumber the years from the programme's first, and open the past years of a cluster that starts late."""
    for year in surplus_years(cluster):
        year.delete()
    ProgramYear.objects.update(ordinal=F("year"))  # in two steps, as uniqueness is checked row by row
    ProgramYear.objects.update(ordinal=F("year") - cluster.first_year + 1)
    for year in unopened_years(cluster) if cluster.started_late else ():
        if year.ordinal <= cluster.years and year.year <= year_of(today()):
            add_year(year, by=by)


def default_seat_start() -> dt.date:
    """The first seats start with the programme. Once a meeting has been held here, a new seat starts today."""
    has_met = Meeting.objects.filter(state__in=Meeting.AFTER, source=None).exists()
    return today() if has_met or Decision.objects.filter(ballot__isnull=False).exists() else first_day()
