"""Members give their verdict in the survey form or by a link. The public totals must equal the simulation's count."""

import datetime as dt
import re
from collections import Counter, defaultdict

from members.domain.surveys.verdict import Answer, Question
from members.models import Firm, ReturnRound, VerdictBallot
from members.services.returns import close_round, open_round
from tests.members import build_firms
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import Member, Office, url
from tests.support import build

FEWEST = 5
FIGURES = {"women": 0, "graduates": 0, "sales_band": "under_1", "exports": 0, "local_sales": 0}


class Verdict(Office):
    """``pending`` holds each question's answers by firm, and ``totals`` the counted answers by year."""

    history_length = 70
    seeds = (1,)

    def set_up(self):
        self.survey, self.totals, self.links = None, {}, {}
        self.pending, self.warned_on = defaultdict(dict), None
        super().set_up()
        build_firms.allow_producers()
        for _ in range(13):
            self.firms.append(Member(build_firms.producer(self.unique("Weaver"), active_since=dt.date(2023, 1, 1)), []))

    def asked(self, *, with_account):
        self.require(self.survey)
        members = set(Firm.objects.members_in(self.survey.year).values_list("pk", flat=True))
        return [firm for firm in self.firms if firm.row.pk in members and bool(firm.people) == with_account]

    def answer(self, firm, form, more=None):
        offered = [question for question in Question.values if f"verdict-{question}" in form.names]
        assert offered == Question.values
        chosen = {question: self.pick([*Answer.values, "agree", "none"]) for question in self.some(offered, 4)}
        self.note(f"{firm}: {chosen}")
        self.send(form, {f"verdict-{question}": answer for question, answer in chosen.items()} | (more or {}))
        for question, answer in chosen.items():
            self.pending[question].pop(firm, None)
            self.pending[question] |= {} if answer == "none" else {firm: answer}

    def count(self):
        for question, answers in self.pending.items():
            if len(answers) >= FEWEST:
                self.reach("a question was counted")
                self.totals[self.survey.year.year][question].update(answers.values())
        assert not VerdictBallot.objects.exists()
        self.survey, self.pending, self.warned_on, self.links = None, defaultdict(dict), None, {}

    def run_scheduler(self):
        super().run_scheduler()
        if self.survey and (self.today - self.survey.due_on).days >= 16:
            self.warned_on = self.warned_on or self.today
            if (self.today - self.warned_on).days >= 14:
                self.reach("a survey closed by itself")
                self.count()
        assert ReturnRound.objects.open().first() == self.survey

    def on_merged(self, keep, duplicate):
        super().on_merged(keep, duplicate)
        self.links.pop(duplicate, None)
        for question in Question.values:
            pending = self.pending[question]
            if duplicate in pending:
                pending.setdefault(keep, pending.pop(duplicate))
                self.reach("a firm with waiting answers was merged")

    def on_sent(self, sent):
        if found := re.search(r"\S+/opinion/\S+", sent.message.body):
            self.links |= {firm: found[0] for firm in self.firms if firm.row.pk == sent.message.facts["firm"]}

    @action(weight=8)
    def open_survey(self):
        self.require(self.survey is None and self.year - 1 not in self.totals)
        due_on = self.today + dt.timedelta(days=30)
        self.survey = open_round(year=build.year(self.year - 1), due_on=due_on, by=self.secretary)
        self.totals[self.year - 1] = defaultdict(Counter)

    @action(weight=1.5)
    def close_survey(self):
        self.require(self.survey and any(len(firms) >= FEWEST for firms in self.pending.values()))
        close_round(return_round=self.survey, by=self.secretary)
        self.count()
        self.reach("a survey was closed")

    @action(weight=8)
    def answer_in_the_form(self):
        firm = self.pick(self.asked(with_account=True))
        address = url("members:firm_return", firm.row.tracking_code, self.survey.year.year)
        self.answer(firm, self.browser(self.pick(firm.people)).open(address).form("staff"), FIGURES | {"staff": 1000})

    @action(weight=14)
    def answer_by_link(self):
        """Staff enter or correct the figures, and the message about it has the link."""
        firm = self.pick(self.asked(with_account=False))
        self.require(not self.is_outbox_held)
        self.serial += 1
        form = self.staff_page("admin:members_firm_survey", firm.row.pk, self.survey.year.year).form("staff")
        self.send(form, FIGURES | {"staff": 1000 + self.serial, "channel": "phone"})
        self.deliver()
        self.answer(firm, self.new_browser().open(self.links.pop(firm)).form(action="/opinion/"))

    @invariant(every=2)
    def the_public_totals_equal_the_counted_answers(self):
        rows = {row["year"]: row for row in self.new_browser().open("/api/v1/results").json()["rows"]}
        for year, totals in self.totals.items():
            for question in Question.values:
                given, row = totals[question], rows[year]
                assert row[f"{question}_firms"] == (given.total() or None), (year, question)
                shown = {answer: row[f"{question}_{answer}"] for answer in Answer.values}
                assert shown == {answer: given[answer] if given else None for answer in Answer.values}
