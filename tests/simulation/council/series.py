"""Series of decisions, revocations and copies: what is in force is the “after” of the decisions that stand."""

from collections import Counter
from decimal import Decimal

from django.core.exceptions import ValidationError

from actionplans.models import ActionPlan, Funding
from actionplans.services import opening
from council.models import Decision, Institution, ProgramYear
from council.registries import subjects
from council.services import revoke_decision
from filing.data_checks import open_findings
from filing.models import StateChange
from tests.simulation.browser import RefusedError
from tests.simulation.council.amendments import rials_in, row_fields
from tests.simulation.council.records import admin_url, changes, decided_values, editor_lines
from tests.simulation.machine import NotPossibleError, invariant

# Corrections and staff change these without a decision.
NOT_ONLY_DECIDED = {"title", "short_title", "stopped_on", "person", "valid_from", "valid_to"}


class SeriesInvariants:
    @invariant(every=3)
    def standing_decisions_are_in_force(self):
        compare_with_decisions(self.effects)

    @invariant(every=25)
    def any_decision_of_a_series_is_revoked_or_refused(self):
        """On trial: three amendments of one plan, then revocations in any order."""
        plan = self.pick(self.changeable_plans().filter(year__start__lte=self.today))
        effects, series = dict(self.effects), []
        for _step in range(3):
            decision, before = self.amendment_of(plan), decided_values()
            self.adopt_today(decision)
            effects[decision.pk] = changes(before, decided_values())
            series.append(decision)
        for _step in range(3):
            decision = self.pick(series)
            try:
                revoke_decision(decision=decision, by=self.staff, why="The count was wrong")
            except ValidationError as refusal:
                assert decision != series[-1], f"Nothing builds on the newest decision, but: {refusal}"  # noqa: PT017
                self.browser(self.staff).open(refusal.url)
                self.reach("older decision refused")
            else:
                self.reach("newest decision revoked" if decision == series[-1] else "older decision revoked")
                series.remove(decision)
            compare_with_decisions(effects)
        assert open_findings("plans.differing_budgets") == []

    def amendment_of(self, plan):
        """Mostly of the first approved line, whose amount is then typed twice."""
        lines = [(place, line) for place, line in enumerate(editor_lines(plan)) if line.approved is not None]
        if not lines or self.chance(0.3):
            return self.propose_edit(plan, self.pick(self.indicator_edits(plan)))
        place, line = lines[0]
        for _time in range(2):
            rials = line.paid + self.random.randint(1, 1500) * 10_000_000
            decision = self.propose_edit(plan, row_fields("budget", place, pledged=rials))
            [row] = subjects.display(subjects.snapshot(decision))[0].changes
            assert rials_in(row.after) == rials, f"{rials} was typed, but {row.after} is proposed"
        return decision

    def propose_edit(self, plan, typed):
        try:
            review = self.send_edit(admin_url("actionplans_edit", plan.pk), typed).find_form("review-council_reason")
            self.require(review)
            agreed = {name: "on" for name in review.names if "discard" in name}
            review.submit({"step": "save", "review-council_reason": "Needed"} | agreed).accepted()
        except RefusedError as refusal:
            raise NotPossibleError from refusal
        return plan.proposals.latest("pk").decision

    @invariant(every=40)
    def copies_in_steps_keep_proportions_and_meanings(self):
        left = list(ProgramYear.objects.latest("year").plans.approved().filter(weight__gt=0).order_by("pk"))
        self.require(left and left[0].year.ordinal < 9)
        year = opening.open_year(by=self.facilitator)
        while step := self.some(left, self.pick([1, 2])):
            self.copy(year, step)
            left = [plan for plan in left if plan not in step]
            weights = list(year.plans.values_list("weight", "copied_from__weight"))
            whole = sum(old for _new, old in weights)
            assert all(abs(new - 100 * old / whole) <= Decimal("0.01") for new, old in weights), weights
        copy, identity = self.pick(ActionPlan.objects.filter(year=year)), self.pick(["same", "different"])
        self.send_edit(admin_url("actionplans_edit", copy.pk), {"indicators__0__unit": "tenders won"}, identity)
        assert bool(copy.indicators.get(unit="tenders won").copied_from) == (identity == "same")
        self.reach("copied in steps")


def compare_with_decisions(effects):
    """``effects``: by decision, the values that its adoption changed."""
    standing = Decision.objects.adopted().in_bulk(field_name="number")
    adoptions = StateChange.objects.filter(model="council.decision", new="adopted", object_key__in=standing)
    institutions = dict(Institution.history.values_list("name", "id"))  # minutes keep the name of their day
    values, stated = {}, Counter()
    for entry in adoptions.order_by("pk"):
        decision = standing[entry.object_key]
        values |= {key: new for key, (_old, new) in effects.get(decision.pk, {}).items()}
        for item in decision.snapshot.get("approved", []):
            read_amounts(item, stated, institutions)
    now = decided_values()
    wrong = {key: (new, now.get(key)) for key, new in values.items() if now.get(key) != new}
    assert {key[2] for key in wrong} <= NOT_ONLY_DECIDED, f"Decided and in force: {wrong}"
    budgets = Counter()
    for row in Funding.objects.approved().select_related("plan__year"):
        budgets[row.plan.key, row.institution_id] += row.approved
    assert budgets == stated, f"The minutes say {stated}, but this is in force: {budgets}"


def read_amounts(item, stated, institutions):
    """Apply what the minutes say of one item to the amounts by plan and institution."""
    facts = {fact["label"]["en"]: fact["value"] for fact in item["facts"]}
    if item["action"]["en"] == "Approve pledge":
        stated[facts["action plan"]["en"].split()[0], institutions[facts["institution"]["en"]]] += facts["amount"]
    for row in (change["en"] for change in item.get("changes", [])):
        if row["what"] == "Amount (rials)":
            stated[facts["number"]["en"], institutions[row["where"].removeprefix("Budget: ")]] = rials_in(row["after"])
        elif row["what"] == "New budget line":
            stated[facts["number"]["en"], institutions[row["after"].partition(" (")[0]]] += rials_in(row["after"])
