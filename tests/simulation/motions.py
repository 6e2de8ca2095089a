"""A running year whose clerk leaves the wording of every motion to the portal, and keeps changing her mind."""

import datetime as dt
import re
from decimal import Decimal

from django.core.exceptions import ValidationError

from actionplans.models import ActionPlan, Baseline, PlanProposal
from council import services
from council.models import Decision, Institution
from persian.digits import to_latin
from tests.actionplans.approved_plan import hold, running_plan
from tests.actionplans.editing import changed
from tests.conftest import make_person
from tests.simulation.council.records import admin_url, editor_lines
from tests.simulation.machine import Simulation, action, invariant, rolled_back
from tests.support import build
from tests.support.motions import PROPOSED, named_draft

LINKED = PlanProposal.objects.filter(decision__state__in=["proposed", "deferred"])
PENDING = LINKED.filter(decision__state="proposed")
RUNNING = ActionPlan.objects.filter(state="running")
IDLE = RUNNING.exclude(pk__in=PENDING.values("plan"))
DRAFTS = ActionPlan.objects.filter(approved_by=None)
SENTENCES = {
    "approve": r"The action plans? (“[^.]+”) (?:is|are) approved",
    "stop": r"(“[^”]+”), is stopped",
    "amend": r"(“[^”]+”), is amended",
}


class Motions(Simulation):
    starts_at = dt.datetime(2024, 11, 10, 5, 0, tzinfo=dt.UTC)
    language = "en"
    follow_ups = {
        "amend": ["rename_funder"],
        "rename_funder": ["revise"],
        "propose_plan": ["rename_plan"],
        "withdraw": ["propose_plan"],
    }
    history_length = 80

    def set_up(self):
        self.clerk = make_person("staff")
        self.year = running_plan(self.clerk).year
        services.add_meeting(held_on=self.today)
        self.deferred_with = {}  # by decision: its text and items
        self.needs_editing = set()  # the motions whose items changed while they were deferred

    def open(self, name, key, query=""):
        return self.browser(self.clerk).open(admin_url(f"actionplans_{name}", key) + query)

    def send(self, form, values):
        """Submit the form, and agree to discard any deferred change that it asks about."""
        consent = {name: "on" for name in form.names if "discard" in name}
        return form.submit(values | consent, twice=self.chance(0.2)).accepted()

    def destination(self):
        """The query that joins an open motion, or one that asks for a new motion."""
        joinable = PROPOSED.exclude(plan_proposals__act="stop")
        return f"?decision={self.pick(joinable).pk}" if joinable and self.chance(0.5) else "?"

    @action(weight=3)
    def propose_plan(self):
        self.require(IDLE.exists())
        query = self.destination()
        drafts = DRAFTS.exclude(pk__in=PENDING.values("plan"))
        if drafts:
            plan = self.pick(drafts)
            self.reach("proposed again")
        else:
            plan = named_draft(self.year, self.unique("Plan"), weight=5)
            build.funding(plan, institution=self.pick(Institution.objects.all()), pledged=self.amount())
        self.note(f"{plan} {query}")
        page = self.open("propose", self.year.year, f"{query}&plan={plan.pk}").form("plans").submit()
        if warned := page.find_form(button="anyway"):
            self.send(warned, {"anyway": dict(warned.buttons)["anyway"]})
        else:
            page.accepted()

    @action(weight=2)
    def propose_stop(self):
        self.require(RUNNING.count() - LINKED.filter(act="stop").count() > 2)
        plan = self.pick(IDLE.all())
        other = self.pick(IDLE.exclude(pk=plan.pk))
        moved = self.pick([Decimal(0), plan.weight // 2])
        self.note(f"{plan}, {moved} to {other}")
        weights = {f"weight-{plan.pk}": plan.weight - moved, f"weight-{other.pk}": other.weight + moved}
        self.send(self.open("stop", plan.pk).form("reason"), {"reason": "No partner"} | weights)

    @action(weight=3)
    def amend(self):
        self.edit_budget(self.pick(IDLE.all()), self.destination())

    @action(weight=2)
    def revise(self):
        self.edit_budget(self.pick(PENDING.filter(act="amend", plan__state="running")).plan)

    def amount(self):
        return self.random.randint(11, 999) * 1_000_000

    def edit_budget(self, plan, query=""):
        """Give the plan's one budget line a new amount."""
        typed = {"budget__0__pledged": self.amount(), "budget__0__propose": "on"}
        if not editor_lines(plan):
            typed["budget__0__institution"] = self.pick(Institution.objects.all()).pk
        self.note(f"{plan} {query} {typed}")
        form = self.open("edit", plan.pk, query).form("seen")
        page = form.page.browser.post(form.action, changed(form.values, typed)).accepted()
        if review := page.find_form("reviewed"):
            self.send(review, {"step": "save", "review-council_reason": "Prices changed"})

    @action(weight=1)
    def rename_funder(self):
        funder = self.pick(Institution.objects.filter(fundings__decision__in=LINKED.values("decision")))
        Institution.objects.filter(pk=funder.pk).update(name=self.unique("Funder"), name_en=self.unique("Funder"))

    @action(weight=1)
    def rename_plan(self):
        plan = self.pick(LINKED.filter(act="approve")).plan
        self.note(plan)
        self.send(self.open("edit", plan.pk).form("seen"), {"title": self.unique("Plan")})

    @action(weight=3)
    def withdraw(self):
        plan = self.pick(LINKED.exclude(act="amend", reason="") or LINKED.all()).plan
        self.note(plan)
        self.send(self.open("actionplan_change", plan.pk).form(action="/withdraw/"), {})

    @action(weight=2)
    def defer(self):
        decision = hold(self.pick(PROPOSED.all()))
        self.note(decision.pk)
        services.settle_decision(decision=decision, state="deferred", by=self.clerk)
        self.deferred_with[decision.pk] = (decision.text, items_on(decision))

    @action(weight=3)
    def resume(self):
        """Propose a deferred motion again, at its own meeting or at a new one."""
        decision = self.pick(Decision.objects.filter(state="deferred", pk__in=LINKED.values("decision")))
        text, items = self.deferred_with[decision.pk]
        assert decision.text == text, "The text of a deferred motion changed"
        has_changed = items_on(decision) != items or decision.pk in self.needs_editing
        self.note(decision.pk)
        if self.chance(0.5):
            services.settle_decision(decision=decision, state="proposed", by=self.clerk)
        else:
            meeting = services.add_meeting(held_on=self.today)
            item = services.move_to_meeting(item=decision.agenda_item, meeting=meeting, by=self.clerk)
            decision = item.decisions.get()
            self.reach("carried over")
        if has_changed:
            self.needs_editing.add(decision.pk)

    @action(weight=3)
    def adopt_or_drop(self):
        decision = self.pick(PROPOSED.all())
        self.note(decision.pk)
        if not self.adopt(decision):
            services.settle_decision(decision=decision, state="withdrawn", by=self.clerk)

    @invariant()
    def an_adopted_text_says_what_took_effect(self):
        """Adopt each open motion on trial."""
        for decision in PROPOSED.all():
            with rolled_back():
                self.adopt(decision)

    def adopt(self, decision):
        """Return whether the motion could be adopted. If so, compare its text with its effect."""
        before = budgets()
        try:
            decision = services.adopt_decision(decision=hold(decision), by=self.clerk)
        except ValidationError as refusal:
            if getattr(refusal, "code", "") == "text outdated" and decision.pk not in self.needs_editing:
                raise AssertionError(f"The portal refuses its own draft: {decision.text_en}") from refusal
            return False
        self.compare(decision, before, budgets())
        return True

    def compare(self, decision, before, after):
        approved = set(ActionPlan.objects.filter(approved_by=decision))
        stopped = set(decision.stopped_plans.all())
        funded = {plan for plan in before if before[plan] != after[plan]}
        amended = funded | {row.plan for row in decision.plan_proposals.filter(act="amend").exclude(reason="")}
        reweighted = {row.plan for row in Baseline.objects.filter(decision=decision)} - approved - stopped
        has_own_weight = decision.plan_proposals.filter(plan__in=amended, payload__has_key="weight").exists()
        if has_own_weight or not (approved or stopped):
            amended |= reweighted
        for act, plans in {"approve": approved, "stop": stopped, "amend": amended}.items():
            named = re.findall("“(.+?)”", " ".join(re.findall(SENTENCES[act], decision.text_en)))
            titles = [plan.title_en or plan.title for plan in plans]
            assert sorted(named) == sorted(titles), f"To {act}: {titles}; the text: {decision.text_en}"
            if plans:
                self.reach(act)
        in_persian = {plan for plan in ActionPlan.objects.all() if f"«{plan.title}»" in decision.text}
        assert in_persian == approved | stopped | amended, decision.text
        amounts = sorted(rials for plan in funded for rials in (before[plan], after[plan]) if rials)
        for text in (decision.text, decision.text_en):
            assert amounts_in(text) == amounts, f"The amounts: {amounts}; the text: {text}"


def items_on(decision):
    return list(decision.plan_proposals.values("plan", "payload")), list(decision.fundings.values("pk", "pledged"))


def budgets():
    return {plan: sum(line.approved for line in plan.fundings.approved()) for plan in ActionPlan.objects.approved()}


def amounts_in(text):
    return sorted(int(re.sub(r"\D", "", found)) for found in re.findall(r"\d+(?:[,٬]\d{3}){2,}", to_latin(text)))
