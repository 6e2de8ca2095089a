"""One clerk enters what happened around Nowruz, long afterwards. Figures follow the events' own days."""

import datetime as dt

from dues.models import Charge, Payment
from notices.models import Notice
from persian.jalali import year_bounds, year_of
from reach.domain.counts import firms_reached
from reports.domain.results.memberships import Memberships
from tests.conftest import make_person
from tests.dues import build_dues
from tests.members import build_firms
from tests.simulation.machine import Simulation, action, invariant
from tests.simulation.office.base import url
from tests.trainings import build_trainings
from trainings.models import Learner

YEARS = (1403, 1404)
NOWRUZ = year_bounds(YEARS[1])[0]
FEE = build_dues.FEES["small"]


class LateEntries(Simulation):
    """``left``: leaving dates by firm. ``gatherings``: the day and the firm that came, by notice."""

    language = "en"
    history_length = 60
    seeds = (1,)

    def set_up(self):
        self.clerk = make_person("staff")
        build_dues.switch_on()
        self.firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _number in range(4)]
        for firm in self.firms:
            build_firms.representative(firm)
        for year in YEARS:
            build_dues.fees(year)
        build_dues.pay(build_dues.charge_of(self.firms[0], YEARS[1]), FEE)
        self.courses = [build_trainings.course("running", days=(-days,)) for days in (9, 30)]
        self.left = {}
        self.gatherings = {}
        self.people = 0

    def past_day(self):
        return NOWRUZ + dt.timedelta(days=self.pick([-21, -1, 0, 1, 14]))

    def submit(self, address, **values):
        self.note(f"{address} {values}")
        return self.browser(self.clerk).open(address).form(next(iter(values))).submit(values)

    @action(weight=3)
    def leave(self):
        firm = self.pick([firm for firm in self.firms if firm not in self.left])
        self.left[firm] = day = self.past_day()
        self.submit(url("admin:members_firm_standing", firm.pk, "leave"), left_on=day, reason="Resigned").accepted()

    @action(weight=3)
    def correct_leaving_date(self):
        firm = self.pick(self.left)
        day = self.past_day()
        self.require(day != self.left[firm])
        self.left[firm] = day
        self.submit(url("admin:members_firm_action", firm.pk, "leaving-date"), left_on=day, why="Misread").accepted()

    @action(weight=2)
    def undo_leaving(self):
        firm = self.pick(self.left)
        del self.left[firm]
        self.submit(url("admin:members_firm_standing", firm.pk, "reinstate"), reason="Another firm").accepted()

    @action(weight=2)
    def record_gathering(self):
        title = self.unique("Gathering")
        day = self.past_day()
        firm = self.pick(self.firms)
        preview = self.submit(url("notices:new"), title=title, text="Exports", held_on=day)
        preview.form("title").submit({"send": "1"}, twice=self.chance(0.25)).accepted()
        notice = Notice.objects.get(title=title)
        self.submit(url("admin:reach_gathering", notice.pk), firms=firm.pk).accepted()
        self.gatherings[notice] = (day, firm)

    @action(weight=2)
    def move_or_withdraw_gathering(self):
        notice = self.pick(self.gatherings)
        _day, firm = self.gatherings.pop(notice)
        if self.chance(0.3):
            self.submit(url("notices:notice", notice.pk), why="Entered twice").accepted()
            return
        day = self.past_day()
        self.submit(url("notices:correct", notice.pk), held_on=day).accepted()
        self.gatherings[notice] = (day, firm)

    @action(weight=3)
    def enrol_by_name(self):
        desk = url("admin:trainings_course_desk", self.pick(self.courses).pk)
        name = self.pick(["Sara", "Reza", "Mina"])
        known = Learner.objects.filter(full_name=name).count()
        page = self.submit(desk, full_name=name, act="enrol")
        answers = page.tree.xpath("//input[@name='same_person'][@type='radio']/@value")
        assert len(answers) == (known + 1 if known else 0)
        answer = self.pick(answers or ["no"])
        if answers:
            page.form("full_name").submit({"same_person": answer, "act": "enrol"})
        self.people += answer.startswith("no")
        assert Learner.objects.count() == self.people

    def on_sent(self, sent):
        assert not sent.message.kind_name.startswith(("notices.", "trainings."))

    @invariant(every=1)
    def figures_follow_the_days(self):
        for year in YEARS:
            members = {firm.pk for firm in self.firms if self.left.get(firm, self.today) > year_bounds(year)[0]}
            reached = {firm.pk for day, firm in self.gatherings.values() if year_of(day) == year}
            fees = Charge.objects.filter(schedule__year=year, amount__gt=0).values_list("firm", "amount")
            assert set(Memberships().between(*year_bounds(year), frozenset())) == members
            assert dict(fees) == dict.fromkeys(members, FEE)
            assert firms_reached(*year_bounds(year)).firm_ids == reached
        assert Payment.objects.count() == 1
