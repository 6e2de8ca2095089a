"""A survey that staff do not close is closed, and so published, by the scheduler. Staff are warned first."""

import datetime as dt

from django.db import transaction

from members.models import ReturnRound
from members.notifications.survey_closing import warn_staff
from members.services.returns import close_round
from persian.jalali import today
from post.tasks.failed_jobs import do_each

AFTER_DEADLINE = dt.timedelta(days=30)
AFTER_WARNING = dt.timedelta(days=14)


def closing_day(survey: ReturnRound) -> dt.date:
    """The day on which an open survey closes by itself."""
    return max(survey.due_on + AFTER_DEADLINE, (survey.warned_on or today()) + AFTER_WARNING)


def close_overdue_surveys() -> None:
    """Scheduled job. One query unless a warning or a closing is due."""
    surveys = ReturnRound.objects.open().order_by("year__year")
    do_each("closing of surveys", filter(_is_due, surveys), _warn_or_close)


def _is_due(survey: ReturnRound) -> bool:
    horizon = today() if survey.warned_on else today() + AFTER_WARNING
    return bool(survey.is_open) and closing_day(survey) <= horizon


@transaction.atomic
def _warn_or_close(survey: ReturnRound) -> None:
    locked = ReturnRound.objects.select_for_update(of=("self",)).select_related("year").order_by("year__year")
    survey = {row.pk: row for row in locked}[survey.pk]  # all of them, in the order in which closing locks them
    if not _is_due(survey):
        return
    if survey.warned_on:
        close_round(return_round=survey, by=None)
    else:
        survey.warned_on = today()
        survey.save(update_fields=["warned_on"])
        warn_staff(survey, closing_day(survey))
