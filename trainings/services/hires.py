"""Publishing hires in batches, so that no change of a public sum reveals what one employer reported."""

import datetime as dt
from typing import Any

from django.db import transaction
from django.db.models import Count, Sum

from members.batching import releasable
from persian.jalali import year_bounds, year_of
from trainings.models import PublishedHires, Vacancy


def lock_hires() -> None:
    """Serialise the publishing of hires on the oldest vacancy. Call it before locking any other vacancy."""
    Vacancy.objects.order_by("pk").select_for_update(of=("self",)).values_list("pk").first()


@transaction.atomic
def publish_hires(*, closed_on: dt.date, is_sample: bool = False) -> bool:
    """Publish the pending outcomes and corrections of that day's year if they come from at least five employers.

    Sample vacancies form batches of their own: their figures are known, so they would hide nothing.
    """
    lock_hires()
    closed = Vacancy.objects.filter(closed_on__range=year_bounds(year_of(closed_on)), is_sample=is_sample)
    vacancies: list[Any] = list(closed.order_by("pk"))
    sums = PublishedHires.objects.filter(vacancy__in=closed).values_list("vacancy")
    published = {pk: rest for pk, *rest in sums.annotate(Count("pk"), Sum("taken_on"), Sum("from_course"))}
    counted_on = max((vacancy.closed_on for vacancy in vacancies), default=closed_on)
    pending = []
    for vacancy in vacancies:
        rows, taken_on, from_course = published.get(vacancy.pk, (0, 0, 0))
        change = {
            "offers": 0 if rows else 1,
            "taken_on": vacancy.taken_on - taken_on,
            "from_course": vacancy.from_course - from_course,
        }
        if any(change.values()):
            pending.append(PublishedHires(vacancy=vacancy, counted_on=counted_on, **change))
    batch = releasable(
        pending, cells=figures_moved, source=lambda row: (row.vacancy.firm_id, row.vacancy.institution_id)
    )
    PublishedHires.objects.bulk_create(batch)
    return bool(batch)


def figures_moved(row: PublishedHires) -> list[str]:
    """An outcome contributes to every figure, also with a zero; a correction only to those that it changes."""
    return [name for name in ("offers", "taken_on", "from_course") if row.offers or getattr(row, name)]
