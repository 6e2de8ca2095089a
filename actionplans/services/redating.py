"""The dates that plans and years took from a decision follow when the decision's date is corrected."""

import datetime as dt
from collections.abc import Iterator
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Exists, Max, OuterRef
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.budget.budget_lines import decisions_on
from actionplans.domain.defaults import default_start
from actionplans.domain.dependents import plans_of, sequence
from actionplans.models import ActionPlan, Activity, Baseline, BaselineActivity, Funding, Payment, PlanProposal
from actionplans.services.proposals import predates_sign_off
from actionplans.services.weights import check_plan_weights
from council.models import Decision, ProgramYear
from council.registries.redating import DateChange
from filing.corrections import CORRECTED, write
from filing.services import record_change
from persian.digits import localised
from persian.jalali import format_day


def follow_date(change: DateChange) -> list[str]:
    """Move baselines, stops and the approval of years. Returns one sentence for each change.

    Raises ValidationError if the new date would put a plan's baselines out of order, fall outside its year, or leave
    days on which the weights do not sum to 100.
    """
    meeting = change.decision.agenda_item.meeting
    of_meeting = Baseline.objects.filter(decision__agenda_item__meeting=meeting)
    touched = PlanProposal.objects.filter(decision__agenda_item__meeting=meeting).values("plan__year")
    years = list(ProgramYear.objects.select_for_update().filter(pk__in=touched).order_by("pk"))
    require_budget_order(change)
    require_sign_off_order(change)
    moved = list(move_baselines(change))
    lines = [*moved, *move_stops(change), *early_payments(change)]
    # A meeting's decisions are corrected one by one, and only the last leaves its years consistent.
    if moved and not of_meeting.filter(in_force_on=change.old).exists():
        for year in years:
            if of_meeting.filter(plan__year=year).exists():
                require_order(year)
                lines += move_approval(year, change)
    return lines


def move_baselines(change: DateChange) -> Iterator[str]:
    rows = Baseline.objects.filter(decision=change.decision).exclude(in_force_on=change.new)
    for baseline in rows.select_related("plan__year"):
        if change.new > baseline.plan.year.end:
            text = _("The decision was taken after the end of %(year)s.")
            raise ValidationError(text % {"year": localised(baseline.plan.year.year)})
        write(baseline, "in_force_on", change.new, change.reason, change.by)
        baseline.in_force_on = change.new
        baseline.save(update_fields=["in_force_on"])
        words = {"plan": baseline.plan, "version": localised(baseline.version), "day": format_day(change.new)}
        yield _("Approved version %(version)s of %(plan)s is effective from %(day)s.") % words
        yield from move_blank_starts(baseline, change)


def move_blank_starts(baseline: Baseline, change: DateChange) -> Iterator[str]:
    """An activity that this version introduced without a start begins with its decision, in later versions too."""
    earlier = BaselineActivity.objects.filter(baseline__plan=baseline.plan, baseline__version__lt=baseline.version)
    introduced = baseline.activities.filter(activity__is_start_blank=True)
    for first in introduced.exclude(activity__in=earlier.values("activity")).select_related("activity"):
        for row in first.activity.baseline_rows.order_by("baseline__version"):
            start = default_start(baseline.plan.year, change.new, row.finish)
            if start != row.start:
                write(row, "start", start, change.reason, change.by)
                row.start = start
                row.save(update_fields=["start"])
        if Activity.objects.filter(pk=first.activity_id).exclude(start=start).update(start=start):
            yield _("“%(activity)s” starts on %(day)s.") % {"activity": first, "day": format_day(start)}


def move_stops(change: DateChange) -> Iterator[str]:
    """A stop for which the council named a day keeps that day."""
    named = change.decision.plan_proposals.filter(payload__has_key="stopped_on").values("plan")
    plans = ActionPlan.objects.select_for_update(of=("self",)).filter(stopped_by=change.decision).exclude(pk__in=named)
    for plan in plans.select_related("year").order_by("pk"):
        if not plan.year.start <= change.new <= plan.year.end:
            raise ValidationError(_("The stop date for %(plan)s is outside its year.") % {"plan": plan})
        redate(plan, "stopped_on", change.new, by=change.by, why=change.reason)
        yield _("%(plan)s is stopped from %(day)s.") % {"plan": plan, "day": format_day(change.new)}


def early_payments(change: DateChange) -> Iterator[str]:
    """A payment is a fact of its own and stays as it is, but staff should know."""
    rows = Payment.objects.counting().filter(funding__decision=change.decision, paid_on__lt=change.new)
    for payment in rows.select_related("funding__plan", "funding__institution").order_by("pk"):
        text = _("The payment on %(day)s (%(funding)s) is now earlier than its decision. Check its date.")
        yield text % {"day": format_day(payment.paid_on), "funding": payment.funding}


def require_order(year: ProgramYear) -> None:
    overtaken = Baseline.objects.filter(
        plan=OuterRef("plan"), version__lt=OuterRef("version"), in_force_on__gt=OuterRef("in_force_on")
    )
    wrong = Baseline.objects.filter(Exists(overtaken), plan__year=year).select_related("plan", "decision").first()
    if wrong is not None:
        raise out_of_order(wrong.decision, wrong.plan)


def require_sign_off_order(change: DateChange) -> None:
    """The network's plans stay after the sign-off, whichever of the two is moved. One meeting moves both."""
    sign_off = Decision.objects.filter(handover_closing__closed_on__isnull=False).first()
    if sign_off is None:
        return
    plans = ActionPlan.objects.approved() if sign_off == change.decision else change.decision.approved_plans.all()
    others = plans.exclude(approved_by__agenda_item__meeting=sign_off.agenda_item.meeting_id)
    for plan in others.select_related("year", "approved_by"):
        if predates_sign_off(plan.year, plan.approved_by):
            text = _("With this date, %(plan)s would be approved before the sign-off. Correct the other date first.")
            raise ValidationError(text % {"plan": plan}, code="before sign-off")


def require_budget_order(change: DateChange) -> None:
    """An increase or a cut is a difference, so in another order a line would show amounts that nobody decided."""
    own = change.decision
    meeting = change.decision.agenda_item.meeting
    for funding in Funding.objects.approved().filter(plan__in=plans_of(own)):
        decisions = decisions_on(funding)
        for other in decisions - {own} if own in decisions else ():
            if other.agenda_item.meeting == meeting and not meeting.is_between:
                continue  # it gets the same date
            first, second = sorted([own, other], key=sequence)
            days = {own: change.new, other: other.decided_on}
            if days[first] > days[second] and second.plan_proposals.filter(plan=funding.plan_id).exists():
                raise out_of_order(second, funding.plan)


def out_of_order(decision: Decision, plan: ActionPlan) -> ValidationError:
    text = _(
        "With this date, decision %(number)s would amend %(plan)s before the decision that it builds on. "
        "Correct the date of the other meeting first."
    )
    return ValidationError(text % {"number": localised(decision.number), "plan": plan}, code="order")


def move_approval(year: Any, change: DateChange) -> list[str]:
    """A year is approved as of the last decision that its approval rested on."""
    if year.approved_on is None:
        return []
    day = year.approved_on
    if change.old == day or change.old < day < change.new:
        earlier = Baseline.objects.filter(plan__year=year, in_force_on__lte=day)
        day = max(change.new, earlier.aggregate(day=Max("in_force_on"))["day"] or change.new)
    check_plan_weights(year, approved_on=day, since=max(day, year.start))
    if day == year.approved_on:
        return []
    redate(year, "approved_on", day, by=change.by, why=change.reason)
    return [_("The year %(year)s is approved as of %(day)s.") % {"year": localised(year.year), "day": format_day(day)}]


def redate(row: Any, name: str, day: dt.date, *, by: User, why: str) -> None:
    """Save another date in a plan or a year, with an audit entry."""
    old = getattr(row, name)
    setattr(row, name, day)
    row.save(update_fields=[name])
    record_change(row, by=by, old=row.state, new=CORRECTED, why=f"{name}: {old} → {day}. {why}")
