"""Undo a year's last step, with a reason, while nothing depends on it."""

from collections.abc import Callable

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan, Activity, IndicatorReading, ProgressEntry
from actionplans.registries import year_guards
from actionplans.services.closing import say_after
from actionplans.services.year_rows import held_plans, held_year, write_year
from core.refusals import require_reason
from council.models import ProgramYear
from filing.frozen import reports_naming
from filing.services import move_row
from persian import clock
from persian.digits import localised
from persian.text import normalise

State = ProgramYear.State
Plan = ActionPlan.State


@transaction.atomic
def take_back_step(*, year: ProgramYear, by: User, why: str) -> ProgramYear:
    """Closed → running → approved → in planning: one step, with its reason in the audit log. Raises ValidationError."""
    why = require_reason(normalise(why, one_line=True), _("Give a reason for undoing this."))
    year = held_year(year)
    steps: dict[str, Callable[..., None]] = {State.CLOSED: reopen, State.RUNNING: unstart, State.APPROVED: unapprove}
    if year.state not in steps:
        raise ValidationError(_("The year %(year)s is still in planning.") % {"year": localised(year.year)})
    steps[year.state](year, by=by, why=why)
    return year


def reopen(year: ProgramYear, *, by: User, why: str) -> None:
    """Set the plans running again. The year still reads as closed, and its unfinished activities keep their marks."""
    year_guards.refuse(year)
    write_year(year, State.RUNNING, by=by, why=why, reopened_at=clock.now())
    for plan in held_plans(year, [Plan.COMPLETED, Plan.CLOSED]):
        move_row(plan, Plan.RUNNING, by=by, why=why)


def has_progress(year: ProgramYear) -> bool:
    """Whether a report, a reading or a supervision visit was recorded, so that the year's start cannot be undone."""
    reports = ProgressEntry.objects.not_undone().filter(activity__plan__year=year)
    readings = IndicatorReading.objects.not_undone().filter(indicator__plan__year=year)
    return bool(reports.exists() or readings.exists() or year.visits.exists())


def unstart(year: ProgramYear, *, by: User, why: str) -> None:
    if has_progress(year):
        text = _(
            "Progress has already been recorded for %(year)s. The year must continue and can be closed when it ends."
        )
        raise ValidationError(text % {"year": localised(year.year)}, code="reported")
    if year.is_reopened and (reports := reports_naming(year)):
        text = _("“%(report)s” rests on this, so it cannot be undone.")
        raise ValidationError(text % {"report": reports[0]}, code="published")
    write_year(year, State.APPROVED, by=by, why=why, reopened_at=None)
    for plan in held_plans(year, [Plan.RUNNING]):
        move_row(plan, Plan.APPROVED, by=by, why=why)
    marked = Activity.objects.filter(plan__year=year, continued_by=None).exclude(after_year="")
    for activity in marked.select_for_update(of=("self",)).select_related("plan__year"):
        say_after(activity, "", by=by, why=why)


def unapprove(year: ProgramYear, *, by: User, why: str) -> None:
    write_year(year, State.PLANNING, by=by, why=why, approved_on=None)
