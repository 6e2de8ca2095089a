"""Plans and pledges as the linked items of a proposal: what voters are shown, and how the links move."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from copy import copy
from dataclasses import replace
from typing import Any

from django.db.models import Q, QuerySet
from django.utils.dateparse import parse_date
from django.utils.translation import gettext_lazy as _

from actionplans.models import ActionPlan, Activity, Baseline, Funding, Indicator, PlanProposal
from actionplans.models.undecided import still_held
from actionplans.services.baselines import WORDS
from actionplans.services.funding import held_all, tie
from actionplans.snapshots import INDICATORS, REDUCTIONS, attributes
from council import subjects
from council.models import Decision, Institution, ProgramYear
from council.subjects import Fact, Item
from council.subjects.values import in_both_languages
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


def held_plans(decision: Decision) -> QuerySet[PlanProposal]:
    waiting = ~Q(act=Act.APPROVE) | Q(plan__state=ActionPlan.State.PROPOSED)
    return still_held(decision, decision.plan_proposals.all(), "plan", waiting=waiting)


def describe_plans(decision: Decision) -> Iterator[Item]:
    """Each plan with everything that adopting the proposal would freeze or change. At most six queries."""
    rows = held_plans(decision).select_related("plan__year", "plan__lead").order_by("plan__year__year", "plan__number")
    proposals = list(rows.prefetch_related("plan__sections", "plan__partners", "plan__indicators"))
    if not proposals:
        return
    if decision.state == Decision.State.ADOPTED:
        rewind_to_baselines([proposal.plan for proposal in proposals], decision)
    activities = activities_by_plan([proposal.plan_id for proposal in proposals])
    for proposal in proposals:
        plan = proposal.plan
        if proposal.act == Act.APPROVE:
            facts = plan_facts(plan)
            parts = [activity_item(row, {}) for row in activities[plan.pk]]
            parts += [indicator_item(row) for row in plan.indicators.all() if not row.is_removed]
        else:
            facts = amended_facts(plan, proposal)
            parts = amended_activities(activities[plan.pk], proposal.payload.get("activities"))
            parts += amended_indicators(plan, proposal.payload)
        number = subjects.choice("number", _("number"), plan.key, plan_number(plan), in_minutes=True)
        title = (plan.title, plan.title_en)
        yield Item(f"{proposal.act}/{plan.pk}", ACTIONS[proposal.act], title, [number, *facts], parts)


def rewind_to_baselines(plans: Sequence[ActionPlan], decision: Decision) -> None:
    """Give the loaded plans the weight and wording that the decision froze; later ones may have amended them."""
    by_key = {plan.pk: plan for plan in plans}
    for baseline in Baseline.objects.filter(decision=decision, plan__in=by_key).select_related("words"):
        plan = by_key[baseline.plan_id]
        plan.weight = baseline.weight
        for name in WORDS:
            setattr(plan, name, getattr(getattr(baseline, "words", plan), name))


def plan_number(plan: ActionPlan) -> tuple[str, str]:
    return localised(plan.key, "fa"), plan.key


def activities_by_plan(plans: Sequence[int]) -> dict[int, list[Activity]]:
    """All activities of a draft; of an approved plan those that no amendment has dropped."""
    rows: QuerySet[Activity] = Activity.objects.filter(plan__approved_by=None) | Activity.objects.in_newest_baseline()
    found = defaultdict(list)
    for row in rows.filter(plan__in=plans).order_by("number"):
        found[row.plan_id].append(row)
    return found


def plan_facts(plan: ActionPlan) -> list[Fact]:
    return [
        subjects.percent("weight", _("weight"), plan.weight, in_minutes=True),
        subjects.text("objective", _("objective"), plan.objective, plan.objective_en),
        subjects.choice("pillar", _("pillar"), plan.pillar, ActionPlan.Pillar(plan.pillar).label),
        named("lead", _("lead institution"), [plan.lead] if plan.lead else []),
        named("partners", _("partner institutions"), list(plan.partners.all())),
        named("sections", _("sectors"), list(plan.sections.all())),
    ]


def named(key: str, label: Any, rows: Sequence[Any], *, in_minutes: bool = False) -> Fact:
    """Related rows are compared by key, so renaming one does not change what was voted on."""
    related = sorted(rows, key=lambda row: row.pk)
    names = "، ".join(row.name for row in related), ", ".join(row.name_en or row.name for row in related)
    return subjects.choice(key, label, ",".join(str(row.pk) for row in related), names, in_minutes=in_minutes)


def amended_facts(plan: ActionPlan, proposal: PlanProposal) -> list[Fact]:
    """The new values of an amendment or a stop. The minutes list them all."""
    new = proposal.payload
    facts = [subjects.percent("weight", _("new weight"), new.get("weight"), in_minutes=True)]
    for name, label in (("title", _("new title")), ("objective", _("new objective"))):
        if name in new or f"{name}_en" in new:
            texts = [new.get(column, getattr(plan, column)) for column in (name, f"{name}_en")]
            fact = subjects.text(name, label, *texts, in_minutes=True)
            facts.append(fact if any(texts) else subjects.choice(name, label, "none", "—", in_minutes=True))
    if "lead" in new:
        leads = list(Institution.objects.filter(pk=new["lead"]))
        label = _("new lead institution")
        no_lead = subjects.choice("lead", label, "none", "—", in_minutes=True)
        facts.append(named("lead", label, leads, in_minutes=True) if leads else no_lead)
    if "indicators" in new:
        count = len(new["indicators"])
        facts.append(subjects.number("indicators", _("indicators after the change"), count, in_minutes=True))
    for row in plan.indicators.all():
        words = in_both_languages(_("new target of “%(indicator)s”"))
        of_target = (words["fa"] % {"indicator": row.title}, words["en"] % {"indicator": row.title_en or row.title})
        target = new.get("targets", {}).get(str(row.number))
        facts.append(subjects.number(f"target/{row.number}", of_target, target, in_minutes=True))
    if "activities" in new:
        facts.append(
            subjects.number("activities", _("activities after the change"), len(new["activities"]), in_minutes=True)
        )
    if "stopped_on" in new:
        facts.append(subjects.day("stopped_on", _("stop date"), parse_date(new["stopped_on"]), in_minutes=True))
    elif proposal.act == Act.STOP:
        facts.append(
            subjects.choice("stopped_on", _("stop date"), "adoption", _("the date of the decision"), in_minutes=True)
        )
    return [*facts, *reduction_facts(new.get(REDUCTIONS, [])), subjects.text("reason", _("reason"), proposal.reason)]


def reduction_facts(rows: list[dict[str, Any]]) -> Iterator[Fact]:
    """The former and the new amount of each budget line that is lowered."""
    institutions = Institution.objects.in_bulk([row["institution"] for row in rows])
    labels = {"before": _("amount approved earlier (%(institution)s)"), "after": _("lowered amount (%(institution)s)")}
    for row in rows:
        funder = institutions.get(row["institution"], Institution())
        names = {"fa": funder.name, "en": funder.name_en or funder.name}
        for name, label in labels.items():
            words = in_both_languages(label)
            persian, english = (words[language] % {"institution": names[language]} for language in ("fa", "en"))
            yield subjects.money(f"budget/{row['id']}/{name}", (persian, english), row[name], in_minutes=True)


def amended_indicators(plan: ActionPlan, payload: dict[str, Any]) -> list[Item]:
    """The indicators that an amendment adds, removes, or changes in more than their target."""
    if INDICATORS not in payload:
        return []
    known, items = {row.number: row for row in plan.indicators.all() if not row.is_removed}, []
    for place, values in enumerate(payload[INDICATORS]):
        row = copy(known.pop(values["number"])) if values.get("number") in known else Indicator()
        row.target = payload.get("targets", {}).get(str(row.number), row.target)
        changes = attributes(INDICATORS, values)
        for name, value in changes.items():
            setattr(row, name, value)
        if row.pk is None:
            items.append(replace(indicator_item(row), key=f"new-indicator/{place}", action=_("New indicator")))
        elif changes:
            items.append(replace(indicator_item(row), action=_("Changed indicator")))
    removed = _("Removed indicator")
    return items + [Item(f"removed/{row.pk}", removed, (row.title, row.title_en)) for row in known.values()]


def amended_activities(current: Sequence[Activity], payload: list[dict[str, Any]] | None) -> list[Item]:
    """The plan's activities as they would be after the amendment, and those that it drops."""
    if payload is None:
        return []
    known, items = {row.number: row for row in current}, []
    for place, values in enumerate(payload):
        row = known.pop(values["number"]) if values.get("number") in known else Activity()
        items.append(activity_item(row, values, place))
    return items + [
        Item(f"dropped/{row.pk}", _("Removed activity"), (row.title, row.title_en)) for row in known.values()
    ]


def activity_item(row: Activity, changes: dict[str, Any], place: int = 0) -> Item:
    def value(name: str) -> Any:
        return changes.get(name, getattr(row, name))

    def day(name: str) -> Any:
        return parse_date(str(changes[name])) if name in changes else getattr(row, name)

    facts = [
        subjects.percent("weight", _("weight"), value("weight")),
        subjects.day("start", _("start"), day("start")),
        subjects.day("finish", _("finish"), day("finish")),
        subjects.choice("profile", _("profile"), value("profile"), Activity.Profile(value("profile")).label),
        subjects.text("done_when", _("done when"), value("done_when"), value("done_when_en")),
    ]
    if row.pk is None:
        return Item(f"new/{place}", _("New activity"), (value("title"), value("title_en")), facts)
    action = _("Changed activity") if changes.keys() - {"number"} else _("Activity")
    return Item(f"activity/{row.pk}", action, (value("title"), value("title_en")), facts)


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


def hold_plans(decision: Decision) -> None:
    """Lock in the order of the adoption: years, then plans. Every edit of a plan's rows takes one of the two."""
    plans = ActionPlan.objects.filter(pk__in=decision.plan_proposals.values("plan"))
    list(ProgramYear.objects.select_for_update().filter(pk__in=plans.values("year")).order_by("pk"))
    list(plans.select_for_update(of=("self",)).order_by("number"))


def move_plans(old: Decision, new: Decision, by: Any) -> None:
    held_plans(old).update(decision=new)


def describe_fundings(decision: Decision) -> Iterator[Item]:
    """Each pledge with its amount, its source and its plan. One query."""
    rows = decision.fundings.select_related("plan__year", "institution")
    for row in rows.order_by("plan__year__year", "plan__number", "pk"):
        plan, (persian, english) = row.plan, plan_number(row.plan)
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
        yield Item(f"pledge/{row.pk}", _("Approve pledge"), title, facts)


def hold_fundings(decision: Decision) -> None:
    list(ProgramYear.objects.select_for_update().filter(pk__in=decision.fundings.values("plan__year")).order_by("pk"))
    held_all(decision=decision)


def move_fundings(old: Decision, new: Decision, by: Any) -> None:
    for funding in held_all(decision=old, approved__isnull=True):
        tie(funding, new)
