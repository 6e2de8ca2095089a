"""The year in which a meeting or ballot is numbered. After the programme, the first of them opens it."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from accounts.models import User
from core import cluster_settings
from council.models import Cluster, ProgramYear
from council.models.cluster import LEAD_TIME
from council.services.programme import is_used, unopened_years
from filing.services import record_change
from persian.jalali import format_day, today, year_bounds, year_of


def is_after_programme(day: dt.date) -> bool:
    cluster = cluster_settings.cluster()
    return cluster is not None and year_of(day) > cluster.last_year


def lock_meeting_year(day: dt.date) -> ProgramYear | None:
    """Lock the year of ``day``. None if it is not open and only planning can open it. Raises ValidationError.

    A new year after the programme is returned unsaved, so that a refused form opens nothing. Pass it to
    ``insert_year`` in the same transaction.
    """
    opened = ProgramYear.objects.select_for_update().filter(start__lte=day, end__gte=day)
    if (year := opened.first()) or not is_after_programme(day):
        return year
    number = year_of(day)
    start, end = year_bounds(number)
    if today() < start - LEAD_TIME:
        text = _("%(day)s is in a year after the programme. Meetings of that year can be entered from %(first)s.")
        raise ValidationError({"held_on": text % {"day": format_day(day), "first": format_day(start - LEAD_TIME)}})
    cluster = Cluster.objects.select_for_update().get()  # serialises the opening of years
    for year in unopened_years(cluster, until=number):
        if year.year == number:
            year.start, year.end = start, end
            year.validate_unique()
            return year
    return opened.first()  # a concurrent request opened it


def delete_emptied_year(day: dt.date, *, by: User) -> None:
    """After a meeting has moved away from ``day``, delete a year that was open only for it."""
    year = ProgramYear.objects.select_for_update().filter(year=year_of(day)).first()
    if year and not year.is_plannable and not is_used(year):
        record_change(year, by=by, old=year.state, new="deleted")
        year.delete()
