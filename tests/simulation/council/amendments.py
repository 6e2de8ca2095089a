"""Every kind of edit that the plan editor offers, and what adopting an amendment may and may not change."""

import datetime as dt
import re
from collections import Counter
from copy import deepcopy
from decimal import Decimal

from django.core.exceptions import ValidationError
from django.db.models import Sum

from actionplans.models import Funding, IndicatorReading, PlanProposal
from council import services
from council.models import Decision, Meeting
from council.registries import subjects
from persian.jalali import format_day
from persian.numbers import rial_in_words
from tests.actionplans.editing import changed
from tests.simulation.browser import words_of
from tests.simulation.council.decisions import CONSENSUS, EDITED
from tests.simulation.council.records import admin_url, editor_lines
from tests.simulation.machine import NotPossibleError, action, invariant
from tests.support import build

DAY = dt.timedelta(days=1)
OF_PLAN = ("title", "title_en", "objective", "lead", "weight")
OF_ACTIVITY = ("title", "start", "finish", "weight", "profile", "done_when")
OF_INDICATOR = ("title", "unit", "baseline_value", "baseline_on", "target", "level", "direction")


class Amendments:
    @action(weight=18)
    def edit_approved_plan(self):
        plan = self.plan(self.changeable_plans())
        kinds = (self.plan_edits, self.activity_edits, self.indicator_edits, self.budget_edits)
        edits = [self.pick(edits_of(plan)) for edits_of in self.some(kinds, self.pick([2, 3, 4]))]
        typed = {name: value for edit in edits for name, value in edit.items()}
        decision = self.new_proposal()
        self.note(typed)
        url = f"{admin_url('actionplans_edit', plan.pk)}?decision={decision.pk}"
        if review := self.send_edit(url, typed).find_form("reviewed"):
            self.confirm_edit(plan, decision, review, takes_weight="weight" in typed)

    def send_edit(self, url, typed, identity=None):
        form = self.browser(self.facilitator).open(url).form("seen")
        return self.answer_identity(form.page.browser.post(url, changed(form.values, typed)).accepted(), identity)

    def answer_identity(self, page, identity=None):
        self.identities = {}
        question = page.find_form("identity-asked")
        if not question or page.find_form("reviewed"):
            return page
        names = sorted(set(page.tree.xpath("//main//input[@type='radio']/@name")))
        self.identities = {name: identity or self.pick(["same", "different"]) for name in names}
        return question.submit(self.identities).accepted()

    def check_retitled_work(self, proposal):
        """An activity takes a new title only after the answer that it is the same work."""
        for row in proposal.payload.get("activities", []):
            if "title" in row and row.get("number"):
                answer = self.identities.get(f"identity-activities:{row['number']}")
                assert answer == "same", f"“{row['title']}” inherits reports after the answer {answer}"

    def confirm_edit(self, plan, decision, review, *, takes_weight):
        answers = {"step": "save", "review-agenda": f"decision-{decision.pk}"}
        answers |= {"review-council_reason": "Needed", "review-correction_reason": "Typo"}
        others = sorted(name for name in review.names if name.startswith("review-weight_"))
        if takes_weight and others:
            answers[others[0]] = Decimal(review.values[others[0]][0]) + 1
        agreed = {name: "on" for name in sorted(review.names) if "discard" in name and self.chance(0.6)}
        review.submit(answers | agreed, twice=self.chance(0.2)).accepted()
        for proposal in decision.plan_proposals.all():
            if proposal.plan == plan:
                self.check_retitled_work(proposal)
            self.link(decision, "amend", proposal.plan_id, EDITED, may_discard=bool(agreed))
        self.follow_pledges(decision)

    def follow_pledges(self, decision):
        """The editor links and unlinks pledges by itself, and deletes a discarded increase."""
        linked = set(Funding.objects.exclude(decision=None).values_list("pk", flat=True))
        for matter in self.matters.values():
            matter.links = {key: one for key, one in matter.links.items() if key[0] != "pledge" or key[1] in linked}
        for funding in decision.fundings.all():
            self.link(decision, "pledge", funding.pk)

    def plan_edits(self, plan):
        lead = self.pick([row.pk for row in self.institutions if row != plan.lead] + [""])
        return [
            {"title": self.unique("Plan")},
            {"objective": self.unique("Objective")},
            {"lead": lead},
            {"weight": plan.weight - 1},
            {"title": plan.title.swapcase()},  # a correction
            {"short_title": "Short", "contact": "Office", "partners": [self.institutions[0].pk], "pillar": "services"},
        ]

    def activity_edits(self, plan):
        first, *rest = plan.activities.in_newest_baseline().order_by("number")
        new = {"title": self.unique("Activity"), "start": plan.year.start, "finish": plan.year.end, "weight": 5}
        edits = [
            row_fields("activities", 0, title=self.unique("Activity"), done_when=self.unique("Done")),
            row_fields("activities", 0, start=first.start + DAY, finish=first.finish - 3 * DAY, responsible="Office"),
            row_fields("activities", 0, profile="milestone" if first.profile == "linear" else "linear"),
            row_fields("activities", 0, weight=first.weight - 5) | row_fields("activities", len(rest) + 1, **new),
        ]
        if rest:
            edits.append({"activities__0__weight": first.weight + rest[0].weight, "activities__1__DELETE": "on"})
        return edits

    def indicator_edits(self, plan):
        count, figure = plan.indicators.current().count(), f"{self.random.randint(1, 400)}.6"
        edits = [
            row_fields("indicators", 0, unit=self.unique("Unit")),
            row_fields("indicators", 0, unit=self.unique("Unit"), target=figure),
            row_fields("indicators", 0, title=self.unique("Indicator")),
            row_fields("indicators", 0, baseline_value=figure, baseline_on=plan.year.start, level="impact"),
            row_fields("indicators", 0, target=figure, direction=self.pick(["up", "down"])),
            row_fields(
                "indicators", count, title=self.unique("Indicator"), unit="firms", target=figure, direction="down"
            ),
        ]
        return edits + [row_fields("indicators", 0, DELETE="on")] * (count > 1)

    def budget_edits(self, plan):
        lines = editor_lines(plan)
        amount = self.random.randint(11, 900) * 10_000_000
        edits = [row_fields("budget", len(lines), institution=self.pick(self.institutions).pk, pledged=amount)]
        for place, line in enumerate(lines):
            if line.approved is not None:
                amounts = (line.paid, (line.approved + line.paid) // 2, line.approved + amount)
                edits += [row_fields("budget", place, pledged=rials) for rials in amounts]
            elif line.decision is None:
                edits += [row_fields("budget", place, propose="on"), row_fields("budget", place, DELETE="on")]
        return edits

    # These two adopt a pending amendment on trial, which finds far more than waiting for the council.

    def pending_amendment(self):
        waiting = PlanProposal.objects.filter(act="amend", decision__state="proposed", decision__ballot=None)
        return self.pick(waiting.filter(plan__year__start__lt=self.today, plan__year__end__gte=self.today))

    def adopt_today(self, decision):
        meeting = self.move(services.add_meeting(held_on=self.today), Meeting.State.HELD)
        self.record_attendance(meeting)
        Decision.objects.filter(pk=decision.pk).update(agenda_item=build.agenda_item(meeting))
        try:
            services.adopt_decision(decision=decision, by=self.facilitator, votes=CONSENSUS)
        except ValidationError as refusal:
            raise NotPossibleError from refusal

    @invariant(every=10)
    def an_amendment_changes_no_page_of_an_earlier_day(self):
        proposal = self.pending_amendment()
        plan, day = proposal.plan, max(proposal.plan.year.start, self.day_in(-20, -1))
        own = f"plans/{plan.number}/"
        paths = [own, f"{own}history/", self.pick(["", "plans/", "money/", "report.csv", "money.csv"])]

        def read():
            pages = [self.browser().open(f"/en/progress/{plan.year.year}/{path}", {"as_of": day}) for path in paths]
            return [" ".join(map(words_of, page.tree.xpath("//main"))) or page.text for page in pages]

        before = read()
        self.adopt_today(proposal.decision)
        for path, was, now in zip(paths, before, read(), strict=True):
            assert was == now, f"“{path}” of {day} changed: {set(was.split()) ^ set(now.split())}"
        self.reach("earlier day compared")

    @invariant(every=5)
    def an_amendment_changes_exactly_what_it_described(self):
        proposal = self.pending_amendment()
        plans = list(proposal.plan.year.plans.approved())
        rows = [row for item in subjects.display(subjects.snapshot(proposal.decision)) for row in item.changes]
        same = [int(re.search(r"\d+", row.where)[0]) for row in rows if "measures the same thing" in row.note]
        readings = IndicatorReading.objects.exclude(
            indicator__plan__proposals__decision=proposal.decision, indicator__number__in=same
        )
        before, budget, meanings = terms_in_force(plans), budget_of(plan__in=plans), meanings_of(readings)
        self.adopt_today(proposal.decision)
        money = [row for row in rows if row.what in ("Amount (rials)", "New budget line")]
        described = [(row.before.partition(" (")[0], row.after.partition(" (")[0]) for row in rows if row not in money]
        done = list(changed_terms(before, terms_in_force(plans)))
        assert Counter(described) == Counter(done), f"Described: {described}; done: {done}"
        assert sum(rials_in(row.after) - rials_in(row.before) for row in money) == budget_of(plan__in=plans) - budget
        assert meanings_of(readings) == meanings, "A reading has another title or unit"
        self.reach("description compared")

    @invariant(every=12)
    def public_totals_are_equal_for_all_readers(self):
        plan = self.pick(Funding.objects.filter(plan__year__in=list(self.public_years()))).plan
        self.require(plan.approved_by_id)
        path = self.pick(["", "money/", f"plans/{plan.number}/"])
        readers = (None, self.pick([self.supervisor, self.facilitator, self.staff]))
        pages = [self.browser(user).open(f"/en/progress/{plan.year.year}/{path}") for user in readers]
        cards = "//*[@id='money' or @id='paid']"
        public, own = (text_without(page, cards, ".//*[@class='note pending-money']") for page in pages)
        assert public == own, f"A visitor reads “{public}”, and {readers[1]} “{own}”"
        budget = budget_of(plan=plan) if "plans" in path else budget_of(plan__year=plan.year)
        amount = rial_in_words(budget)
        is_shown = amount in public or f"of {amount.split()[0]} approved" in public  # the unit is named once
        assert not budget or is_shown, f"The budget is {budget}, but the page says “{public}”"


def row_fields(kind, place, **values):
    return {f"{kind}__{place}__{name}": value for name, value in values.items()}


def text_without(page, part, left_out):
    found = [deepcopy(element) for element in page.tree.xpath(part)]
    for element in (one for whole in found for one in whole.xpath(left_out)):
        element.drop_tree()
    return " ".join(map(words_of, found))


def budget_of(**which):
    return Funding.objects.filter(**which).aggregate(total=Sum("approved"))["total"] or 0


def rials_in(text):
    amount = re.match(r"[\d,]+", text.rpartition("(")[2])
    return int(amount[0].replace(",", "")) if amount else 0


def meanings_of(readings):
    return set(readings.values_list("pk", "indicator__title", "indicator__unit"))


def in_words(row, name):
    value = getattr(row, name)
    if isinstance(value, Decimal):
        return f"{value.normalize():,f}" + "%" * (name == "weight")
    if isinstance(value, dt.date):
        return format_day(value)
    return str(getattr(row, f"get_{name}_display", lambda: value)() or "—")


def terms_in_force(plans):
    """By row. An indicator that replaces another takes its place."""
    terms = {}
    for plan in plans:
        plan.refresh_from_db()
        parts = (([plan], OF_PLAN), (plan.activities.in_newest_baseline(), OF_ACTIVITY))
        for rows, names in (*parts, (plan.indicators.current(), OF_INDICATOR)):
            for row in rows:
                first = row
                while getattr(first, "replaces", None):
                    first = first.replaces
                terms[first] = {name: in_words(row, name) for name in names}
    return terms


def changed_terms(before, after):
    for key in before | after:
        was, now = (terms.get(key, {"title": "—"}) for terms in (before, after))
        yield from ((was[name], now[name]) for name in was.keys() & now.keys() if was[name] != now[name])
