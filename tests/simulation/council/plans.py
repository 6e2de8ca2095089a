"""Years, action plans, their progress, their money and the annual report."""

import datetime as dt
from decimal import Decimal

from actionplans import services
from actionplans.domain.replacing import Earlier
from actionplans.models import ActionPlan, Activity, Funding, IndicatorReading, Payment, ProgressEntry
from actionplans.services import opening, taking_back
from council.models import Decision, Meeting, ProgramYear
from editions import services as editions
from editions.domain.todo import tasks_of
from editions.models import YearEdition
from filing import corrections
from filing.frozen import reports_naming
from tests.actionplans.editing import changed
from tests.simulation.council.decisions import split_weight
from tests.simulation.council.records import admin_url, editor_lines
from tests.simulation.machine import action
from tests.support import build
from tests.support.replacing import is_outdated

DAY = dt.timedelta(days=1)


def line_left(funding):
    same = {"institution": funding.institution, "kind": funding.kind, "subject": funding.subject}
    return sum(row.left() for row in funding.plan.fundings.approved().filter(**same))


class PlanActions:
    def plan(self, plans):
        plan = self.pick(plans)
        self.note(f"plan {plan.key}")
        return plan

    def year(self, years):
        year = self.pick(years)
        self.note(year.year)
        return year

    def new_plan(self, year, weight):
        number = max(year.plans.values_list("number", flat=True), default=0) + 1
        plan = build.plan(number, weight, year=year, title=self.unique("Plan"), lead=self.pick(self.institutions))
        for share in split_weight(100, 2):
            finish = year.end - DAY * self.pick([0, 40, 150])
            build.activity(plan, weight=share, title=self.unique("Activity"), finish=finish)
        build.indicator(plan, title=self.unique("Indicator"), is_yearly=self.chance(0.3))
        return plan

    def propose(self, decision, plans, act, payload=None):
        services.propose_plans(decision=decision, plans=plans, act=act, payload=payload, by=self.facilitator)
        self.note(f"{act} {[plan.key for plan in plans]} {payload or ''}")
        for plan in plans:
            self.link(decision, act, plan.pk, payload or {})
            self.ever_proposed.append(plan.pk)

    def changeable_plans(self):
        plans = ActionPlan.objects.filter(state__in=["approved", "running"], year__end__gt=self.today + 20 * DAY)
        return plans.exclude(
            pk__in=Decision.objects.filter(state="proposed", plan_proposals__isnull=False)
            .exclude(agenda_item__meeting__state="cancelled")
            .values("plan_proposals__plan")
        )

    # Years

    @action(weight=20)
    def open_year(self):
        last = ProgramYear.objects.latest("year")
        self.require(last.end < self.today + 70 * DAY)
        self.note(opening.open_year(by=self.facilitator, expected=last.year + 1).year)

    @action(weight=12)
    def copy_plans(self):
        year = self.year(ProgramYear.objects.filter(state="planning"))
        sources = ActionPlan.objects.approved().filter(year__year=year.year - 1)
        self.require(sources.filter(copies=None).exists() or self.chance(0.3))
        self.copy(year, self.some(sources, self.pick([1, 2, 3])))

    def copy(self, year, earlier):
        self.require(earlier)
        chosen = {plan: list(plan.activities.in_newest_baseline()) for plan in earlier}
        return opening.take_along(year=year, chosen=chosen, by=self.facilitator)

    @action(weight=1)
    def draft_plan(self):
        year = self.year(ProgramYear.objects.filter(state="planning"))
        self.require(year.plans.count() < 3)
        self.new_plan(year, Decimal(20))

    @action(weight=20)
    def propose_year(self):
        """All drafts of a year, with weights that add up to 100."""
        year = self.plan(ActionPlan.objects.proposable().filter(year__state="planning")).year
        plans = list(year.plans.proposable().order_by("pk"))
        rest = 100 - sum(plan.weight for plan in year.plans.all() if plan not in plans)
        decision = self.new_proposal()
        for plan, weight in zip(plans, split_weight(max(rest, 0), len(plans)), strict=True):
            ActionPlan.objects.filter(pk=plan.pk).update(weight=weight)
        self.propose(decision, plans, "approve")
        if self.chance(0.5):
            self.pledge_to(self.pick(plans), decision)

    @action(weight=3)
    def edit_draft(self):
        """Through the admin, which offers no form during a ballot."""
        plan = self.plan(ActionPlan.objects.filter(approved_by=None).exclude(year__state="closed"))
        form = self.browser(self.facilitator).get(admin_url("actionplans_edit", plan.pk)).find_form("seen")
        self.require(form)
        values = self.pick([{"title": self.unique("Plan")}, {"indicators-0-target": self.random.randint(100, 400)}])
        form.submit(values).accepted()

    @action(weight=0.5)
    def withdraw_plan(self):
        plan = self.plan(ActionPlan.objects.awaiting_approval())
        proposal = plan.proposals.filter(decision__state="proposed").latest("pk")
        services.withdraw_proposal(proposal=proposal, by=self.facilitator)
        del self.matter_of(proposal.decision).links["approve", plan.pk]

    @action(weight=25)
    def approve_year(self):
        years = ProgramYear.objects.filter(state="planning").order_by("pk")
        year = self.year([year for year in years if sum(plan.weight for plan in year.plans.approved()) == 100])
        services.approve_year(year=year, by=self.facilitator)

    @action(weight=25)
    def start_year(self):
        services.start_year(year=self.year(ProgramYear.objects.filter(state="approved")), by=self.facilitator)
        self.reach("a further year runs")

    @action(weight=12)
    def close_year(self):
        year = self.year(ProgramYear.objects.filter(state="running", end__lt=self.today))
        ending = self.some(Activity.objects.filter(plan__year=year, continued_by=None), 1)
        services.close_year(year=year, by=self.facilitator, ending=ending)
        self.reach("closed year")

    @action(weight=0.3)
    def change_verification_interval(self):
        year, months = self.year(ProgramYear.objects.filter(state="running")), self.pick([1, 2, 3])
        url = admin_url("council_programyear_change", year.pk)
        self.submit(url, "verification_interval", {"verification_interval": str(months)}, self.staff)
        assert ProgramYear.objects.get(pk=year.pk).verification_interval == months

    @action(weight=1.2)
    def take_back_year_step(self):
        years = ProgramYear.objects.filter(state__in=["approved", "closed"])
        unreported = ProgramYear.objects.filter(state="running").exclude(plans__activities__entries__isnull=False)
        year = self.year([*years.order_by("pk"), *unreported.order_by("pk")])
        taking_back.take_back_step(year=year, by=self.staff, why="Too early")
        self.reach(f"step back from a {year.state} year")

    # Changing approved plans

    @action(weight=2)
    def propose_amendment(self):
        plan = self.plan(self.changeable_plans())
        kept = self.some(plan.activities.in_newest_baseline(), self.pick([1, 2, 2]))
        activities = [
            {
                "number": row.number,
                "weight": f"{weight:.2f}",
                "finish": str(max(row.start, plan.year.end - DAY * self.random.randint(0, 90))),
            }
            for row, weight in zip(sorted(kept, key=lambda row: row.number), split_weight(100, len(kept)), strict=True)
        ]
        parts = [
            ("title", self.unique("Plan")),
            ("targets", {str(self.pick(plan.indicators.current()).number): str(self.random.randint(100, 400))}),
            ("activities", activities),
        ]
        self.propose(self.new_proposal(), [plan], "amend", dict(self.some(parts, self.pick([1, 1, 2]))))

    @action(weight=2)
    def propose_weights(self):
        first = self.plan(self.changeable_plans())
        second = self.plan(self.changeable_plans().filter(year=first.year).exclude(pk=first.pk))
        decision, moved = self.new_proposal(), min(first.weight, Decimal(self.random.randint(1, 9)))
        self.propose(decision, [first], "amend", {"weight": str(first.weight - moved)})
        self.propose(decision, [second], "amend", {"weight": str(second.weight + moved)})

    @action(weight=12)
    def change_deferred_plan(self):
        """Nobody has agreed to discard the deferred change, so this is to be refused."""
        shelved = Decision.objects.undecided().filter(plan_proposals__act="amend")
        plan = self.plan(self.changeable_plans().filter(proposals__decision__in=shelved))
        self.propose(self.new_proposal(), [plan], "amend", {"title": self.unique("Plan")})

    @action(weight=2)
    def propose_stop(self):
        plan = self.plan(self.changeable_plans().filter(year__start__lte=self.today))
        day = min(plan.year.end, self.day_in(-10, 70))
        self.propose(self.new_proposal(), [plan], "stop", {"stopped_on": str(day)} if self.chance(0.5) else {})

    @action(weight=3)
    def correct_title(self):
        plan = self.plan(ActionPlan.objects.approved().filter(year__end__gte=self.today - 200 * DAY))
        row = self.pick([plan, plan, *plan.activities.order_by("pk"), *plan.indicators.order_by("pk")])
        title = self.unique(type(row).__name__)
        self.note(f"{row.title} to {title}")
        corrections.correct(row=row, values={"title": title}, reason="Typo", by=self.staff)

    # Progress

    def reporting_day(self, plan):
        self.require(plan.year.start <= self.today)
        return max(plan.year.start, min(plan.year.end, plan.stopped_on or plan.year.end, self.day_in(-25, 0)))

    @action(weight=7)
    def record_progress(self):
        plan = self.plan(
            ActionPlan.objects.filter(state="running")
            | ActionPlan.objects.filter(stopped_on__gt=self.today, year__state="running")
        )
        day, by = self.reporting_day(plan), self.facilitator
        for activity in self.some(plan.activities.in_newest_baseline(), 2):
            percent = Decimal(self.pick([10, 35, 60, 85, 100, 100]))
            services.record_entry(
                activity=activity, as_of=day, percent=percent, by=by, narrative="Done", fall_reason="Recount", typos=()
            )
        value = Decimal(self.random.randint(10, 2500)) / 10
        services.record_reading(indicator=self.pick(plan.indicators.current()), as_of=day, value=value, by=by, typos=())

    @action(weight=4)
    def verify(self):
        """Also long afterwards, and also a second time."""
        models = (ProgressEntry, IndicatorReading)
        reports = [row for model in models for row in model.objects.not_undone().order_by("pk") if not is_outdated(row)]
        self.require(reports)
        for report in self.some(reports[-9:], 3) + self.some(reports, 1):
            self.give_verdict(report)

    def give_verdict(self, report):
        is_entry, by, last = (
            isinstance(report, ProgressEntry),
            self.supervisor,
            report.verifications.order_by("pk").last(),
        )
        self.note(f"{report.plan.key} {report.as_of}")
        if (last.verdict == "verified") if last else self.chance(0.2):
            if last and self.chance(0.6):
                return
            earlier = self.pick(list(Earlier))
            give_back = services.return_entry if is_entry else services.return_reading
            give_back(**{"entry" if is_entry else "reading": report}, by=by, reason="No evidence", earlier=earlier)
        elif is_entry:
            services.verify_entry(entry=report, by=by, percent=report.percent - self.pick([0, 0, 5]), reason="Seen")
        else:
            services.verify_reading(reading=report, by=by, value=report.value - self.pick([0, 1]), reason="Counted")
        if report.plan.year.state == "closed":
            self.reach("verdict in a closed year")

    # Money

    def pledge_to(self, plan, decision):
        amount = self.random.randint(11, 900) * 10_000_000
        funding = build.funding(plan, institution=self.pick(self.institutions), pledged=amount)
        self.propose_pledge(funding, decision)

    def propose_pledge(self, funding, decision):
        services.propose_funding(funding=funding, decision=decision, by=self.facilitator)
        self.link(decision, "pledge", funding.pk)
        self.note(f"pledge of {funding.pledged}")

    @action(weight=3)
    def pledge(self):
        plan = self.plan(ActionPlan.objects.approved().filter(year__end__gt=self.today).exclude(year__state="closed"))
        self.pledge_to(plan, self.new_proposal())

    def free_pledges(self):
        pledges = Funding.objects.filter(approved=None, raised_from=None).exclude(plan__year__state="closed")
        waiting = Decision.objects.filter(state="proposed").exclude(agenda_item__meeting__state="cancelled")
        return pledges.exclude(decision__in=waiting)

    @action(weight=1)
    def propose_pledge_again(self):
        self.propose_pledge(self.pick(self.free_pledges().filter(plan__approved_by__isnull=False)), self.new_proposal())

    @action(weight=3)
    def edit_pledge(self):
        funding = self.pick(Funding.objects.filter(approved=None).exclude(plan__year__state="closed"))
        browser, url = self.browser(self.facilitator), admin_url("actionplans_edit", funding.plan_id)
        lines = editor_lines(funding.plan)
        self.require(funding in lines)
        field = f"budget-{lines.index(funding)}-pledged"
        form = browser.get(url).find_form(field)
        assert bool(form) != (funding.is_under_ballot or funding.plan.is_under_ballot), "Only a ballot locks a pledge"
        self.require(form)
        self.note(f"pledge of {funding.pledged}")
        page = browser.post(url, changed(form.values, {field: funding.pledged + 10_000_000})).accepted()
        if review := self.answer_identity(page).find_form("reviewed"):
            review.submit({"step": "save", "review-council_reason": "Needed"}).accepted()
            for proposal in funding.plan.proposals.filter(decision__state="proposed", act="amend"):
                self.follow_pledges(proposal.decision)

    @action(weight=2)
    def pay(self):
        funding = self.pick(Funding.objects.unpaid())
        before, amount = line_left(funding), funding.approved // self.pick([4, 10])
        paid_on = min(self.today, max(funding.plan.year.start, self.today - dt.timedelta(weeks=funding.pk % 7)))
        self.submit(
            admin_url("actionplans_funding_payments", funding.pk),
            "amount",
            {"amount": amount, "paid_on": paid_on, "is_separate": "on"},
        )
        assert line_left(funding) == before - amount

    @action(weight=0.7)
    def reverse_payment(self):
        services.reverse_payment(payment=self.pick(Payment.objects.counting()), reason="Wrong amount", by=self.staff)

    @action(weight=0.5)
    def end_or_resume_funding(self):
        funding = self.pick(Funding.objects.approved())
        step = services.resume_funding if funding.ended_on else services.end_funding
        step(funding=funding, reason="The budget changed", by=self.facilitator)

    # The annual report

    @action(weight=8)
    def freeze_annual_report(self):
        standing = YearEdition.objects.frozen().filter(taken_back=None)
        years = ProgramYear.objects.filter(state="closed").exclude(editions__in=standing)
        unpublished = Meeting.objects.filter(state__in=["called", "held", "confirmed"])
        year = self.year(years.exclude(meetings__in=unpublished))
        edition = editions.begin_edition(year=year, by=self.facilitator, erratum="Again" * year.editions.exists())
        for task in tasks_of(edition):
            note = {"kind": task.kind, "subject": task.subject, "reason": "Late", "corrective_action": "Hurry"}
            editions.write_note(edition=edition, by=self.facilitator, **note)
        editions.freeze_edition(edition=edition, by=self.facilitator)
        self.reach("frozen annual report")

    @action(weight=1)
    def withdraw_annual_report(self):
        edition = self.pick(YearEdition.objects.to_publish().filter(decision=None))
        editions.take_back_edition(edition=edition, by=self.facilitator, why="Too early")
        assert str(edition) not in reports_naming(edition.year)

    @action(weight=12)
    def propose_annual_report(self):
        waiting = Decision.objects.undecided().filter(editions__isnull=False).values("editions")
        edition = self.pick(YearEdition.objects.to_publish().exclude(pk__in=waiting))
        editions.propose_edition(edition=edition, decision=self.new_proposal(), by=self.facilitator)
