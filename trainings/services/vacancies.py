"""A vacancy's way: posted, changed, offered longer, closed with its outcome. Each event once, under its lock."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.db.models import Max, QuerySet
from django.utils import timezone
from django.utils.translation import gettext as _

from filing.services import record_change
from persian.digits import localised
from persian.jalali import today
from post.set_aside import do_each
from trainings.jobs.matching import fitting_learners
from trainings.models import Vacancy
from trainings.notices import jobs as notices
from trainings.services.hires import lock_hires, publish_hires

State = Vacancy.State
LONGER = dt.timedelta(days=30)
AHEAD = dt.timedelta(days=366)
AT_A_TIME = 200  # letters of one step of the worker
ASKED_FOR = dt.timedelta(days=30)  # a clock that stood still asks for the outcome of a month, not of years


def lock_vacancy(vacancy: Vacancy) -> Vacancy:
    rows = Vacancy.objects.select_for_update(of=("self",)).select_related("firm", "institution", "capability")
    return rows.get(pk=vacancy.pk)


def check_last_day(day: dt.date) -> dt.date:
    """Raises ValidationError for a day that is over, or so far away that it must be a slip."""
    if day < today():
        raise ValidationError(_("This day is over. Choose the last day on which people can still apply."))
    if day > today() + AHEAD:
        raise ValidationError(_("This is more than a year away. Choose an earlier day: you can offer it longer later."))
    return day


@transaction.atomic
def post_vacancy(*, vacancy: Vacancy, by: Any) -> Vacancy:
    """Everybody finds it from now on; the worker writes to those whom it fits. Two at once get two numbers."""
    vacancy.posted_by = by
    for _try in range(3):
        vacancy.number = (Vacancy.objects.aggregate(last=Max("number"))["last"] or 0) + 1
        try:
            with transaction.atomic():
                vacancy.save(force_insert=True)
            break
        except IntegrityError:
            vacancy.pk = None
    record_change(vacancy, by=by, old="", new=State.OPEN)
    return vacancy


@transaction.atomic
def prolong_vacancy(*, vacancy: Vacancy, by: Any) -> Vacancy:
    """Thirty days more, counted from the last day or from today, whichever is later. ValidationError once closed."""
    vacancy = lock_vacancy(vacancy)
    if vacancy.state != State.OPEN:
        raise ValidationError(_("This was closed already. Post it anew if somebody is wanted again."), code="closed")
    old, vacancy.last_day = vacancy.last_day, max(vacancy.last_day, today()) + LONGER
    vacancy.asked_at = None
    keep(vacancy, "last_day", "asked_at")
    record_change(vacancy, by=by, old=State.OPEN, new=State.OPEN, why=f"{old} → {vacancy.last_day}")
    return vacancy


def keep(vacancy: Vacancy, *fields: str) -> None:
    vacancy.row_version += 1
    vacancy.changed_at = timezone.now()
    vacancy.save(update_fields=[*fields, "row_version", "changed_at"])


@transaction.atomic
def close_vacancy(
    *, vacancy: Vacancy, taken_on: int, from_course: int, people: set[Any] | None = None, by: Any
) -> Vacancy:
    """Nobody can apply any more; how many were taken on is what its people say. Again: the figures are corrected.

    ``people``: the keys of the applications that were successful. Raises ValidationError, by field.
    """
    lock_hires()
    vacancy, people = lock_vacancy(vacancy), people or set()
    check_outcome(taken_on, from_course, len(people))
    old, vacancy.state = vacancy.state, State.CLOSED
    vacancy.taken_on, vacancy.from_course = taken_on, from_course
    vacancy.closed_on = vacancy.closed_on or today()
    keep(vacancy, "state", "taken_on", "from_course", "closed_on")
    for is_taken_on, rows in (
        (True, vacancy.applications.filter(pk__in=people)),
        (False, vacancy.applications.exclude(pk__in=people)),
    ):
        rows.update(is_taken_on=is_taken_on)
    record_change(vacancy, by=by, old=old, new=State.CLOSED, why=f"{taken_on}/{from_course}")
    publish_hires(closed_on=vacancy.closed_on, is_sample=vacancy.is_sample)
    return vacancy


def check_outcome(taken_on: int, from_course: int, named: int) -> None:
    """Who is named was taken on, and came from a course: the figures must have room for them."""
    if taken_on < named:
        text = _("You ticked %(named)s people below, so at least as many were taken on.")
        raise ValidationError({"taken_on": text % {"named": localised(named)}})
    if from_course > taken_on:
        text = _("This is a part of those taken on, so it is %(limit)s at most.")
        raise ValidationError({"from_course": text % {"limit": localised(taken_on)}})


def write_letters() -> int:
    """What the worker does: write to the next people whom a vacancy fits. Gives how many letters it wrote.

    The place in the list is kept on the vacancy, so that a step costs the same at any number of people.
    """
    waiting = untold().order_by("posted_at", "pk").only("pk")
    return sum(do_each("letters about jobs", waiting, write_next_letters, at_once=1))


def untold() -> QuerySet[Any]:
    return Vacancy.objects.offered().filter(told_at__isnull=True)


def write_next_letters(vacancy: Vacancy) -> int:
    """One step for this vacancy, unless it was told or closed at this moment."""
    found = untold().filter(pk=vacancy.pk).select_related("firm", "institution", "capability")
    held = found.select_for_update(of=("self",)).first()
    return write_to_some(held) if held else 0


def write_to_some(vacancy: Vacancy) -> int:
    learners = list(fitting_learners(vacancy).filter(pk__gt=vacancy.told_up_to).order_by("pk")[:AT_A_TIME])
    written = notices.tell_of_vacancy(vacancy, learners)
    if learners:
        vacancy.told_up_to = learners[-1].pk
    if len(learners) < AT_A_TIME:
        vacancy.told_at = timezone.now()
    vacancy.save(update_fields=["told_up_to", "told_at"])
    return written


def ask_outcomes() -> None:
    """What the clock does: the day after its last day, its people are asked once what came of it."""
    over = Vacancy.objects.over().filter(asked_at__isnull=True, last_day__gte=today() - ASKED_FOR, is_sample=False)
    do_each("jobs past their last day", over.select_related("firm", "institution"), ask_outcome)


def ask_outcome(vacancy: Vacancy) -> None:
    notices.ask_outcome(vacancy)
    vacancy.asked_at = timezone.now()
    vacancy.save(update_fields=["asked_at"])
