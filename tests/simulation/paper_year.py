"""A year that a hurried clerk copies from paper minutes, and then keeps correcting and amending."""

import datetime as dt
from decimal import Decimal

from django.db.models import Sum
from django.urls import reverse

from actionplans import services
from actionplans.domain.paper.rules import paper_amendments, paper_approval
from actionplans.domain.progress.figures import plan_progress
from actionplans.models import ActionPlan, Activity, Funding, PaperCorrection, ProgressEntry
from actionplans.services.returns import withdraw_report
from council.models import Cluster, Decision, ProgramYear
from council.services import revoke_decision
from persian.jalali import format_day
from tests.actionplans import build_plans
from tests.conftest import make_person
from tests.simulation.machine import Simulation, action, invariant
from tests.support import build
from tests.support.paper import approve_on_paper, drafts, scan

APPROVED, DRAFTS = ActionPlan.objects.approved(), ActionPlan.objects.filter(state="draft")


def admin_url(name, *args):
    return reverse(f"admin:actionplans_{name}", args=args)


class PaperYear(Simulation):
    starts_at = dt.datetime(2024, 12, 5, 5, 0, tzinfo=dt.UTC)
    language = "en"
    follow_ups = {
        "revoke_paper": ["delete_draft"],
        "type_plan": ["add_or_strike"],
        "withdraw_reports": ["revoke_paper"],
    }
    history_length = 60
    seeds = (2,)

    def set_up(self):
        self.staff, self.supervisor = make_person("staff"), make_person("supervisor")
        self.funder = build.institution()
        for plan in drafts(build.year(state="planning"), None, 40, None):
            build.funding(plan, institution=self.funder, pledged=5000)
        Cluster.objects.update(set_up_on=self.today)
        approve_on_paper(self.year, self.staff)
        self.typed = {}  # by reason: (plan, term, value)
        self.amended = {}  # by decision: (plan, deadline, the deadline before it)

    @property
    def year(self):
        return ProgramYear.objects.get()

    def terms(self):
        """By plan, what counts on the year's first day."""
        found = {}
        for plan in APPROVED.all():
            baseline = plan.baseline_on(plan.year.start)
            found[plan.pk] = {
                "weight": baseline.weight,
                "activities-0-finish": baseline.activities.get().finish,
                "budget-0-pledged": plan.fundings.aggregate(total=Sum("approved"))["total"],
            }
        return found

    def send(self, page, field, values, expected=None):
        """Submit a correction. Once the year has a report, that alone must change nothing."""
        before, reason = self.terms(), self.unique("Reason")
        self.require(page.find_form(field))
        page.form(field).submit(values | {field: reason}, twice=self.chance(0.25)).accepted()
        self.typed[reason] = expected
        if ProgressEntry.objects.exists():
            assert self.terms() == before
        else:
            self.check_applied(PaperCorrection.objects.get(reason=reason))

    def check_applied(self, correction):
        self.reach(correction.kind)
        if correction.revokes_amendment:
            assert correction.original.is_revoked
            return
        if self.typed[correction.reason]:
            plan, term, value = self.typed[correction.reason]
            assert self.terms()[plan][term] == value
        assert APPROVED.exists() != (correction.kind == "revoke")
        if correction.kind in ("add", "strike"):
            assert (correction.plan_id in self.terms()) == (correction.kind == "add")

    @action(weight=3)
    def type_plan(self):
        form = self.browser(self.staff).open(admin_url("actionplan_add")).form("title")
        form.submit({"title": self.unique("Plan"), "weight": self.pick(["", "", "10"])}).accepted()

    @action(weight=2)
    def delete_draft(self):
        page = self.browser(self.staff).open(admin_url("actionplan_delete", self.pick(DRAFTS).pk)).accepted()
        page.form("why").submit().accepted()

    @action(weight=20)
    def enter_paper(self):
        self.require(self.year.state == "planning")
        approve_on_paper(self.year, self.staff)

    @action(weight=2)
    def revoke_paper(self):
        self.require(paper_approval(self.year) and not ProgressEntry.objects.not_undone().exists())
        if ProgressEntry.objects.exists():
            self.send(self.browser(self.staff).open(f"{admin_url('paper', 1403)}?revoke"), "reason", {})
        else:
            revoke_decision(decision=paper_approval(self.year), by=self.staff, why="Wrong paper")
            assert not APPROVED.exists()

    @action(weight=1)
    def withdraw_reports(self):
        self.require(ProgressEntry.objects.waiting().exists())
        for row in ProgressEntry.objects.waiting():
            withdraw_report(row=row, reason="Wrong year", by=self.staff)

    @action(weight=8)
    def retype(self):
        plan, finish = self.pick(APPROVED), self.year.end - dt.timedelta(days=self.pick(range(150)))
        term, value = self.pick(
            [
                ("weight", self.pick([10, 35])),
                ("activities-0-finish", finish),
                ("budget-0-pledged", self.pick([900, 7000])),
            ]
        )
        form = self.browser(self.staff).open(admin_url("edit", plan.pk)).form("seen")
        self.require(term in form.names)
        review = form.submit({term: format_day(value, "numeric", "fa") if value is finish else value}).accepted()
        self.require(review.find_form("review-paper"))
        page = review.form("review-paper").submit({"review-paper": "on"})
        self.send(page, "review-paper_reason", {"step": "save"}, (plan.pk, term, value))

    def minutes(self):
        """Some dates are before the approval or after setup."""
        day = self.pick(["1403/01/10", "1403/05/01", "1403/06/01", "1403/06/01", "1403/08/01", "1403/10/01"])
        return {"decided_on": day, "number": self.unique("No"), "scan": scan()}

    def send_minutes(self, form, values):
        """Submit a decision from later minutes. It must leave the year's first day as it was."""
        before = self.terms()
        known = set(paper_amendments(self.year))
        page = form.submit(values, twice=self.chance(0.25))
        recorded = set(paper_amendments(self.year)) - known
        if not recorded:
            page.accepted()
        [decision] = recorded
        assert not ProgressEntry.objects.exists()
        assert self.terms() == before
        return decision

    @action(weight=5)
    def amend_from_paper(self):
        plan = self.pick(APPROVED)
        finish = self.year.end - dt.timedelta(days=self.pick(range(90)))
        values = {f"review-{name}": value for name, value in self.minutes().items()}
        former = plan.activities.get().finish
        form = self.browser(self.staff).open(admin_url("edit", plan.pk)).form("seen")
        self.require("activities-0-finish" in form.names)
        review = form.submit({"activities-0-finish": format_day(finish, "numeric", "fa")}).accepted()
        self.require(review.find_form("review-earlier"))
        page = review.form("review-earlier").submit({"review-earlier": "on"})
        decision = self.send_minutes(page.form("review-decided_on"), values | {"step": "save"})
        self.amended[decision.pk] = (plan.pk, finish, former)
        self.reach("paper amendment")

    @action(weight=1)
    def stop_from_paper(self):
        plan = self.pick(APPROVED)
        values = self.minutes()
        page = self.browser(self.staff).open(admin_url("paper_stop", plan.pk))
        self.require(page.find_form("decided_on"))
        decision = self.send_minutes(page.form("decided_on"), values)
        assert APPROVED.get(pk=plan.pk).stopped_on == decision.adopted_on

    @action(weight=4)
    def revoke_amendment(self):
        decision = self.pick(paper_amendments(self.year))
        if ProgressEntry.objects.exists():
            self.send(self.browser(self.staff).open(f"{admin_url('paper', 1403)}?revoke={decision.pk}"), "reason", {})
            return
        before = self.terms()
        revoke_decision(decision=decision, by=self.staff, why="Wrong date")
        assert self.terms() == before
        assert self.year.state == "running"
        if decision.pk in self.amended:
            plan, _finish, former = self.amended[decision.pk]
            assert Activity.objects.get(plan=plan).finish == former

    @action(weight=5)
    def add_or_strike(self):
        plan = self.pick(DRAFTS if self.chance(0.5) else APPROVED)
        self.send(self.browser(self.staff).open(admin_url("paper_plan", plan.pk)), "paper_reason", {})

    @action(weight=2)
    def correct_date(self):
        day = self.pick(["1402/12/10", "1403/01/20", "1403/04/01"])
        self.send(self.browser(self.staff).open(admin_url("paper_date", 1403)), "paper_reason", {"decided_on": day})

    @action(weight=10)
    def review_correction(self):
        correction = self.pick(PaperCorrection.objects.pending())
        step, before = self.pick(["confirm", "confirm", "confirm", "reject", "withdraw"]), self.terms()
        browser = self.browser(self.staff if step == "withdraw" else self.supervisor)
        browser.post(f"{admin_url('paper', 1403)}?{step}={correction.pk}", {"why": "No"}).accepted()
        self.reach(step)
        if step == "confirm":
            self.check_applied(correction)
        else:
            assert self.terms() == before

    @action(weight=1)
    def report(self):
        activity = self.pick(Activity.objects.filter(plan__in=APPROVED, entries=None))
        services.record_entry(
            activity=activity, as_of=self.today, percent=Decimal(40), narrative="Begun", by=self.staff
        )

    @action(weight=1)
    def pay(self):
        services.record_payment(
            funding=self.pick(Funding.objects.unpaid()), amount=600, paid_on=self.today, by=self.staff
        )

    @action(weight=1)
    def council_amends(self):
        self.require(ProgressEntry.objects.exists())
        plan, payload = self.pick(APPROVED), {"title": self.unique("Plan")}
        decision = build_plans.proposed_decision(self.year, self.today)
        services.propose_plans(decision=decision, plans=[plan], act="amend", payload=payload, by=self.staff)
        services.run_plan_proposals(build_plans.adopt(decision), self.staff)

    @invariant()
    def weights_total_100(self):
        for day in (self.year.start, self.today) if APPROVED.exists() else ():
            assert sum(plan.baseline_on(day).weight for plan in APPROVED.all()) == 100

    @invariant()
    def paper_has_one_date(self):
        entries = Decision.objects.adopted().paper_approvals().exclude(paper_correction__kind="revoke")
        assert {entry.adopted_on for entry in entries} == {self.year.approved_on} - {None}

    @invariant()
    def amendments_count_from_their_date(self):
        deadlines = {}
        for decision in paper_amendments(self.year):
            assert self.year.approved_on < decision.adopted_on <= Cluster.objects.get().set_up_on
            if decision.pk in self.amended:
                plan, finish, former = self.amended[decision.pk]
                deadlines.setdefault((plan, decision.adopted_on - dt.timedelta(days=1)), former)
                deadlines[plan, decision.adopted_on] = finish
        for (plan, day), finish in deadlines.items():
            [activity] = plan_progress(APPROVED.get(pk=plan), day=day).figures.activities
            assert activity.facts.finish == finish

    @invariant()
    def what_counts_is_approved(self):
        assert all(line.paid <= (line.approved or 0) for line in Funding.objects.with_paid())
        assert not ProgressEntry.objects.counting().filter(activity__plan__in=DRAFTS).exists()

    @invariant(every=5)
    def blank_starts_follow_the_paper(self):
        for plan in APPROVED.all():
            [activity] = plan_progress(plan).figures.activities
            assert activity.facts.start == max(plan.year.start, plan.year.approved_on)

    @invariant(every=15)
    def corrections_are_public(self):
        corrections = PaperCorrection.objects.in_force()
        for plan in APPROVED.all():
            text = self.browser().open(f"/en/progress/1403/plans/{plan.number}/history/").text
            assert all(row.reason in text for row in corrections.filter(plan=plan))
        text = self.browser().open("/en/progress/1403/").text
        assert all(row.plan.title in text for row in corrections.filter(kind="strike", plan__in=DRAFTS))
        for plan in ActionPlan.objects.all():
            self.browser(self.staff).open(admin_url("actionplan_history", plan.pk))
