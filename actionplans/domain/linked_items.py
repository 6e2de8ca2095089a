"""A plan or a budget line as a linked item of a proposal: the facts that voters are shown."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet
from django.utils.translation import gettext_lazy as _

from actionplans.models import ActionPlan, Activity, Funding, Indicator, PlanProposal
from council.registries import subjects
from council.registries.subjects import Fact, Item
from council.registries.subjects.values import in_both_languages
from persian.digits import localised

Act = PlanProposal.Act
ACTIONS: dict[str, Any] = {
    Act.APPROVE: _("Approve action plan"),
    Act.AMEND: _("Amend action plan"),
    Act.STOP: _("Stop action plan"),
}
CONTRIBUTIONS: dict[str, Any] = {
    Funding.Kind.CASH: _("Cash contribution"),
    Funding.Kind.IN_KIND: _("In-kind contribution"),
}
# What precedes an item's key in a snapshot: the name under which its subject is registered.
PLANS = "plans:"
PLEDGES = "accept_fundings:"
PLAN_KEY = f"{PLANS}{Act.APPROVE}/"
PLEDGE_KEY = f"{PLEDGES}pledge/"


def plan_key(pk: int) -> str:
    """The key of the item that approves a plan. A comment names its plan by it."""
    return f"{PLAN_KEY}{pk}"


def describe_whole_plans(plans: QuerySet[ActionPlan]) -> subjects.Snapshot:
    """The items that would approve these plans as they stand."""
    loaded = plans.select_related("year", "lead").prefetch_related("sections", "partners", "indicators")
    rows = list(loaded.order_by("number"))
    activities = activities_by_plan(rows) if rows else {}
    return [approval_item(plan, activities[plan.pk]).stored(PLANS) for plan in rows]


def approval_item(plan: ActionPlan, activities: list[Activity]) -> Item:
    parts = [activity_item(row) for row in activities]
    parts += [indicator_item(row) for row in plan.indicators.all() if not row.is_removed]
    facts = [number_fact(plan), *plan_facts(plan)]
    return Item(f"{Act.APPROVE}/{plan.pk}", ACTIONS[Act.APPROVE], (plan.title, plan.title_en), facts, parts)


def number_fact(plan: ActionPlan) -> Fact:
    return subjects.choice("number", _("number"), plan.key, plan_number(plan), in_minutes=True)


def plan_number(plan: ActionPlan) -> tuple[str, str]:
    return localised(plan.key, "fa"), plan.key


def activities_by_plan(plans: Sequence[ActionPlan]) -> dict[int, list[Activity]]:
    """All activities of a draft; of an approved plan those that no amendment has dropped."""
    rows: QuerySet[Activity] = Activity.objects.filter(plan__approved_by=None)
    if any(plan.approved_by_id for plan in plans):
        rows |= Activity.objects.in_newest_baseline()
    found = defaultdict(list)
    for row in rows.filter(plan__in=plans).order_by("number"):
        found[row.plan_id].append(row)
    return found


def plan_facts(plan: ActionPlan) -> list[Fact]:
    return [
        subjects.percent("weight", _("weight"), plan.weight, in_minutes=True),
        subjects.text("objective", _("objective"), plan.objective, plan.objective_en),
        subjects.choice("pillar", _("pillar"), plan.pillar, dict(ActionPlan.Pillar.choices).get(plan.pillar, "")),
        named("lead", _("lead institution"), [plan.lead] if plan.lead else []),
        named("partners", _("partner institutions"), list(plan.partners.all())),
        named("sections", _("sectors"), list(plan.sections.all())),
    ]


def named(key: str, label: Any, rows: Sequence[Any], *, in_minutes: bool = False) -> Fact:
    """Related rows are compared by key, so renaming one does not change what was voted on."""
    related = sorted(rows, key=lambda row: row.pk)
    names = "، ".join(row.name for row in related), ", ".join(row.name_en or row.name for row in related)
    return subjects.choice(key, label, ",".join(str(row.pk) for row in related), names, in_minutes=in_minutes)


def activity_item(row: Activity) -> Item:
    facts = [
        subjects.percent("weight", _("weight"), row.weight),
        subjects.choice("start", _("start"), "adoption", _("the date of the decision"))
        if row.is_start_blank
        else subjects.day("start", _("start"), row.start),
        subjects.day("finish", _("finish"), row.finish),
        subjects.choice("profile", _("profile"), row.profile, Activity.Profile(row.profile).label),
        subjects.text("done_when", _("done when"), row.done_when, row.done_when_en),
    ]
    return Item(f"activity/{row.pk}", _("Activity"), (row.title, row.title_en), facts)


def indicator_item(row: Indicator) -> Item:
    facts = [
        subjects.number("start", _("baseline value"), row.baseline_value),
        subjects.day("start_on", _("baseline date"), row.baseline_on),
        subjects.number("target", _("target"), row.target),
        subjects.text("unit", _("unit"), row.unit, row.unit_en),
        subjects.choice("direction", _("direction"), row.direction, Indicator.Direction(row.direction).label),
        subjects.choice("level", _("level"), row.level, Indicator.Level(row.level).label),
    ]
    return Item(f"indicator/{row.pk}", _("Indicator"), (row.title, row.title_en), facts)


def funding_item(row: Funding, *, is_hidden: bool = False) -> Item:
    plan = row.plan
    persian, english = plan_number(row.plan)
    of_plan = (f"{persian} {plan.title}", f"{english} {plan.title_en or plan.title}")
    facts = [
        subjects.money("amount", _("amount"), row.pledged, in_minutes=True),
        named("institution", _("institution"), [row.institution], in_minutes=True),
        subjects.choice("plan", _("action plan"), plan.pk, of_plan, in_minutes=True),
        subjects.choice("kind", _("type"), row.kind, Funding.Kind(row.kind).label),
        subjects.day("pledged_on", _("pledged on"), row.pledged_on),
    ]
    kind = in_both_languages(CONTRIBUTIONS[row.kind])
    title = (row.subject or kind["fa"], row.subject_en or row.subject or kind["en"])
    return Item(f"pledge/{row.pk}", _("Approve pledge"), title, facts, is_hidden=is_hidden)
