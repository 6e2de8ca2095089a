"""Closing a programme year: what becomes of its plans, and of what is unfinished in them."""

from collections.abc import Iterable

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import translation

from accounts.models import User
from actionplans.domain import leftovers
from actionplans.domain.progress import arithmetic, figures
from actionplans.models import ActionPlan, Activity
from actionplans.services.leading import pass_over
from actionplans.services.proposals import move_plan
from actionplans.services.year_rows import held_plans, held_year, move_year
from core.governance import gettext as _
from council.models import ProgramYear
from filing.services import record_change
from persian import jalali
from persian.digits import localised

State = ProgramYear.State
AfterYear = Activity.AfterYear
Plan = ActionPlan.State


@transaction.atomic
def close_year(
    *, year: ProgramYear, by: User, seen: str | None = None, ending: Iterable[Activity] | None = None
) -> ProgramYear:
    """From now on only returned reports are corrected. Plans verified as complete on the last day become «completed»,
    the others «closed».

    ``seen``: the version of what was open as the page showed it (``leftovers.OpenInYear``). ``ending``: the unfinished
    activities that end with the year; the others go on in the next one. Raises ValidationError before the year's last
    day, and while the council is still to decide on something of the year.
    """
    year = held_year(year)
    if jalali.today() < year.end:
        raise ValidationError(
            _("The year %(year)s ends on %(day)s and cannot be closed before then.")
            % {"year": localised(year.year), "day": jalali.format_day(year.end)}
        )
    found = leftovers.open_in(year)
    if found.proposed:
        text = _("A proposal for this year is still before the council. Record the decision, or withdraw the proposal.")
        raise ValidationError(text, code="proposed")
    if seen is not None and seen != found.version:
        text = _("Something has changed since you opened this page. Review the updated list, then close the year.")
        raise ValidationError(text, code="changed")
    move_year(year, State.CLOSED, by=by)
    for report in found.sent:
        with translation.override(report.sent_by.language):
            answer = _("The year was closed before this could be included in a progress report.")
            pass_over(report=report, answer=answer, by=by)
    marked = Activity.objects.filter(plan__year=year).exclude(after_year="").select_related("plan__year")
    if ending is None:  # a reopened year keeps its marks
        ending = marked.filter(after_year=AfterYear.ENDS, continued_by=None)
    ends = {activity.pk for activity in ending}
    for activity in marked.exclude(pk__in=[row.pk for row in found.unfinished]):
        say_after(activity, "", by=by)
    for taken in Activity.objects.filter(pk__in=ends, continued_by__isnull=False).distinct()[:1]:
        raise ValidationError(_("%(activity)s has already been continued in a later year.") % {"activity": taken})
    for activity in found.unfinished:
        say_after(activity, AfterYear.ENDS if activity.pk in ends else AfterYear.GOES_ON, by=by)
    for plan, state in closed_states(year, held_plans(year, [Plan.RUNNING])):
        move_plan(plan, state, by=by)
    return year


def closed_states(year: ProgramYear, plans: list[ActionPlan]) -> list[tuple[ActionPlan, str]]:
    """Each plan's state after closing, from its verified progress on the year's last day. Two queries."""
    if not plans:
        return []
    facts = figures.facts_of(year, plans, up_to=year.end)
    done = {plan.number for plan in arithmetic.year_figures(facts, year.end).plans if plan.verified == arithmetic.FULL}
    return [(plan, Plan.COMPLETED if plan.number in done else Plan.CLOSED) for plan in plans]


def settle_closed(plan: ActionPlan, *, by: User) -> None:
    """A verdict or a corrected report that comes after the year was closed may complete its plan, or take that back."""
    if plan.year.state != State.CLOSED:
        return
    held = held_plans(plan.year, [Plan.COMPLETED, Plan.CLOSED], pk=plan.pk)
    for row, state in closed_states(plan.year, held):
        if row.state != state:
            move_plan(row, state, by=by)
    if held:
        settle_leftovers(plan, by=by)


def settle_leftovers(plan: ActionPlan, *, by: User) -> None:
    """What became unfinished goes on if there is a next year; what became complete is left over no longer."""
    unfinished = set(leftovers.unfinished_activities(plan.year).filter(plan=plan).values_list("pk", flat=True))
    for activity in plan.activities.select_for_update(of=("self",)).order_by("number"):
        if activity.pk not in unfinished:
            say_after(activity, "", by=by)
        elif not activity.after_year:
            say_after(activity, leftovers.default_after_year(plan.year), by=by)


@transaction.atomic
def decide_leftover(*, activity: Activity, after: str, by: User) -> None:
    """Change whether a closed year's unfinished activity carries over or ends. Raises ValidationError."""
    year = held_year(activity.plan.year)
    activity = Activity.objects.select_for_update(of=("self",)).select_related("plan__year").get(pk=activity.pk)
    if year.state != State.CLOSED or not activity.after_year or after not in AfterYear.values:
        raise ValidationError(_("This applies only to activities that were unfinished when their year was closed."))
    if after == AfterYear.ENDS and activity.continued_by.exists():
        raise ValidationError(_("%(activity)s has already been continued in a later year.") % {"activity": activity})
    say_after(activity, after, by=by)


def say_after(activity: Activity, after: str, *, by: User, why: str = "") -> None:
    """Set ``after_year`` and write an audit entry, unless it is unchanged."""
    if activity.after_year != after:
        old = activity.after_year
        activity.after_year = after
        activity.row_version += 1
        activity.save(update_fields=["after_year", "row_version"])
        record_change(activity, by=by, old=old, new=after or "open", why=why)
