"""The sums that must be 100.00: of a plan's activities, and of the plans in force on every day of an approved year."""

from decimal import Decimal

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from actionplans.domain.defaults import share_activities, share_weights, typed_weight
from actionplans.domain.progress import figures
from actionplans.domain.progress.weight_totals import days_off_balance
from actionplans.domain.shares import FULL, fitted, of_whole, scaled, sum_of
from core.db.validation import validate
from persian.direction import join_path
from persian.jalali import format_day
from persian.numbers import number


def check_activity_weights(plan, activities):
    """The plan has activities, inside its year, and their weights sum to exactly 100.00."""
    if not activities:
        raise ValidationError(_("%(plan)s has no activities. Add them first.") % {"plan": plan})
    for activity in activities:
        validate(activity, exclude=["plan"])
    total = sum((activity.weight for activity in activities), Decimal(0))
    if total != FULL:
        raise ValidationError(wrong_total(plan, total))


def activity_problems(plan):
    """Everything about a draft's activities that would refuse its approval, once the defaults apply."""
    rows = list(plan.activities.select_related("plan__year").order_by("number"))
    problems = []
    for row in rows:
        try:
            row.clean()
        except ValidationError as refusal:
            problems += [f"{join_path(plan, row)}: {text}" for text in dict.fromkeys(refusal.messages)]
    total = sum_of(fitted([typed_weight(row) for row in rows]))
    return [*problems, wrong_total(plan, total)] if rows and total != FULL else problems


def wrong_total(plan, total):
    text = _("The activity weights for %(plan)s add up to %(sum)s. They must add up to 100.")
    return text % {"plan": plan, "sum": number(total, 2)}


def check_plan_weights(year, *, approved_on, since):
    """From ``since`` on the weights in force sum to exactly 100.00 on every day. One query. Names day and sum.

    Days before the year's approval are not looked at when it is approved: a plan may have been amended before.
    """
    wrong = days_off_balance(figures.weight_facts(year, approved_on), since)
    if wrong:
        day, total = wrong[0]
        raise ValidationError(
            _("From %(day)s, the weights of the approved plans add up to %(sum)s. They must add up to 100.")
            % {"day": format_day(day), "sum": number(total, 2)}
        )


@transaction.atomic
def spread_weights(*, year):
    """The year's drafts, and the activities of each, keep their proportions and sum to 100 with what is decided.

    Returns the number of weights that changed.
    """
    plans = list(year.plans.select_for_update(of=("self",)).order_by("number"))
    locked = set(year.plans.under_ballot().values_list("pk", flat=True))
    drafts = [plan for plan in plans if plan.is_draft and plan.pk not in locked]
    left = FULL - sum_of([plan.weight for plan in plans if plan not in drafts])
    changed = save_weights(drafts, scaled([plan.weight for plan in drafts], left)) if left > 0 else 0
    for plan in drafts:
        activities = list(plan.activities.order_by("number"))
        changed += save_weights(activities, shares_of(activities))
        share_activities(plan)
    share_weights(year)
    return changed


def make_room(year, sources):
    """Return the weight for a copy of each earlier plan, so that copying in steps equals copying at once.

    The year's earlier copies are scaled with them to total 100. Once somebody has entered or proposed weights, those
    stay, and each copy has the weight of its source.
    """
    plans = year.plans.select_for_update(of=("self",)).select_related("copied_from")
    there = [plan for plan in plans if typed_weight(plan) or plan.copied_from]
    copies = {plan.copied_from: plan for plan in there if plan.copied_from and plan.state == plan.State.DRAFT}
    is_untouched = len(copies) == len(there) and proportions(copies) == {old: new.weight for old, new in copies.items()}
    if not is_untouched:
        return {plan: plan.weight for plan in sources}
    weights = proportions([*copies, *sources])
    save_weights(copies.values(), [weights[source] for source in copies])
    return {plan: weights[plan] for plan in sources}


def proportions(plans):
    ordered = sorted(plans, key=lambda plan: plan.number)
    return dict(zip(ordered, of_whole([plan.weight for plan in ordered]), strict=True))


def shares_of(rows):
    """In percent; the same for each where none has a weight."""
    return scaled([row.weight for row in rows], FULL)


def save_weights(rows, weights):
    """Whoever edits such a row meanwhile sees that it changed."""
    changed = [(row, weight) for row, weight in zip(rows, weights, strict=True) if row.weight != weight]
    for row, weight in changed:
        row.weight = weight
        row.row_version += 1
        row.save(update_fields=["weight", "row_version"])
    return len(changed)
