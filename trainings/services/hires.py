"""Publishing a year's hires, 90 days after its end. No sum, and no change of one, reveals an employer."""

import datetime as dt
from collections import defaultdict
from typing import Any

from django.db import transaction
from django.db.models import Count, F, Max, Q, Sum

from members.domain.surveys.batching import releasable
from persian.jalali import today, year_bounds, year_of
from post.tasks.failed_jobs import do_each
from trainings.models import PublishedHires, Vacancy

AFTER_YEAR_END = dt.timedelta(days=90)


def lock_hires() -> None:
    """Serialise the publishing of hires on the oldest vacancy. Call it before locking any other vacancy."""
    Vacancy.objects.order_by("pk").select_for_update(of=("self",)).values_list("pk").first()


@transaction.atomic
def publish_hires(*, closed_on: dt.date, is_sample: bool = False) -> bool:
    """Publish that day's year if it is due and five employers reported. Later corrections need five employers too.

    Sample vacancies are published separately: their figures are known, so they would hide nothing.
    """
    if closed_on > _last_day_due():
        return False
    lock_hires()
    closed = Vacancy.objects.filter(closed_on__range=year_bounds(year_of(closed_on)), is_sample=is_sample)
    batch = _safe(_unpublished(closed))
    counted_on = closed.aggregate(last=Max("closed_on"))["last"]
    for row in batch:
        row.counted_on = counted_on
    PublishedHires.objects.bulk_create(batch)
    return bool(batch)


def publish_due_hires() -> None:
    """Scheduled job. One query unless there is something to publish."""
    years = defaultdict(list)
    for row in _unpublished(Vacancy.objects.filter(closed_on__lte=_last_day_due())):
        years[year_of(row.vacancy.closed_on), row.vacancy.is_sample].append(row)
    due = [rows[0].vacancy for rows in years.values() if _safe(rows)]
    do_each("publication of hires", due, lambda one: publish_hires(closed_on=one.closed_on, is_sample=one.is_sample))


def _last_day_due() -> dt.date:
    """The end of the latest year that ended at least 90 days ago."""
    last: dt.date = year_bounds(year_of(today() - AFTER_YEAR_END + dt.timedelta(days=1)) - 1)[1]
    return last


def _unpublished(closed: Any) -> list[PublishedHires]:
    """Unsaved rows for the outcomes and corrections that the public sums lack."""
    vacancies = closed.annotate(
        times=Count("published_hires"),
        hired=F("taken_on") - Sum("published_hires__taken_on", default=0),
        trained=F("from_course") - Sum("published_hires__from_course", default=0),
    )
    return [
        PublishedHires(vacancy=one, offers=0 if one.times else 1, taken_on=one.hired, from_course=one.trained)
        for one in vacancies.filter(~Q(times__gt=0, hired=0, trained=0)).order_by("pk")
    ]


def _safe(rows: list[PublishedHires]) -> list[PublishedHires]:
    return releasable(rows, cells=figures_moved, source=lambda row: (row.vacancy.firm_id, row.vacancy.institution_id))


def figures_moved(row: PublishedHires) -> list[str]:
    """An outcome contributes to every figure, also with a zero; a correction only to those that it changes."""
    return [name for name in ("offers", "taken_on", "from_course") if row.offers or getattr(row, name)]
