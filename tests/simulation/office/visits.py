"""Visits are recorded, corrected, followed up and deleted. The counts and lists must equal the simulation's diary."""

import datetime as dt
from dataclasses import dataclass

from persian.jalali import year_bounds, year_of
from reach.domain.counts import firms_reached
from reach.models import Visit
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import Member, Office, url


@dataclass(eq=False)
class Noted:
    firm: Member
    day: dt.date
    text: str
    follow_up_on: dt.date | None = None
    pk: int = 0


class Visits(Office):
    def set_up(self):
        self.diary, self.gone = [], []
        super().set_up()

    def on_merged(self, keep, duplicate):
        super().on_merged(keep, duplicate)
        for visit in self.diary:
            visit.firm = keep if visit.firm is duplicate else visit.firm

    def send_visit(self, visit):
        form = self.browser(self.facilitator).open(url("admin:reach_visit_add"), {"firm": visit.firm.row.pk})
        values = {"visited_on": visit.day, "note": visit.text, "follow_up_on": visit.follow_up_on}
        return form.form("note").submit(values, twice=self.chance(0.25))

    @action(weight=4)
    def record_visit(self):
        day = self.today - dt.timedelta(days=self.pick([0, 0, 2, 40, 364, 365]))
        follow_up_on = self.pick([None, self.today, self.today + dt.timedelta(days=20)])
        visit = Noted(self.pick(self.firms), day, self.unique("Note"), follow_up_on)
        self.note(f"{visit.firm} on {day}")
        self.send_visit(visit).accepted()
        visit.pk = Visit.objects.get(note=visit.text).pk
        self.diary.append(visit)

    @action(weight=1)
    def record_the_same_visit_again(self):
        assert "already recorded" in self.send_visit(self.pick(self.diary)).text

    @action(weight=1.5)
    def correct_visit(self):
        visit, firm, text = self.pick(self.diary), self.pick(self.firms), self.unique("Note")
        day = visit.day - dt.timedelta(days=self.pick([0, 1, 200]))
        self.note(f"{visit.text} to {firm} on {day}")
        form = self.staff_page("admin:reach_visit_change", visit.pk).form("note")
        self.send(form, {"firm": firm.row.pk, "visited_on": day, "note": text})
        self.gone.append(visit.text)
        visit.firm, visit.day, visit.text = firm, day, text

    @action(weight=0.7)
    def delete_visit(self):
        visit = self.pick(self.diary)
        self.send(self.staff_page("admin:reach_visit_delete", visit.pk).form("post"))
        self.diary.remove(visit)
        self.gone.append(visit.text)

    @action(weight=1.5)
    def complete_follow_up(self):
        visit = self.pick([one for one in self.diary if one.follow_up_on])
        page = self.staff_page("admin:members_firm_change", visit.firm.row.pk)
        self.send(page.form(action=url("admin:reach_visit_done", visit.pk)))
        visit.follow_up_on = None

    @invariant(every=1)
    def reach_equals_the_diary(self):
        for year in (self.year - 1, self.year):
            first, last = year_bounds(year)
            expected = {visit.firm.row.pk for visit in self.diary if first <= visit.day <= last}
            assert firms_reached(first, last).firm_ids == expected, year

    @invariant(every=10)
    def the_lists_equal_the_diary(self):
        recent = {visit.firm for visit in self.diary if visit.day >= year_bounds(year_of(self.today))[0]}
        listed = self.staff_page("admin:reach_call_list").text
        expected = [firm for firm in self.firms if firm.is_active and firm not in recent]
        assert [firm for firm in self.firms if firm.row.name in listed] == expected
        listed = self.staff_page("admin:reach_visit_changelist", follow_up="due").text
        expected = [visit for visit in self.diary if visit.follow_up_on and visit.follow_up_on <= self.today]
        assert [visit for visit in self.diary if visit.text in listed] == expected

    @invariant(every=10)
    def notes_are_on_their_firms_timeline_and_only_staff_read_them(self):
        firm = self.pick(self.diary).firm
        texts = [visit.text for visit in self.diary] + self.gone
        timeline = self.staff_page("admin:members_firm_change", firm.row.pk).text
        assert [text for text in texts if text in timeline] == [one.text for one in self.diary if one.firm is firm]
        own = self.new_browser(self.pick(firm.people)).open(url("members:desk_firm", firm.row.tracking_code)).source
        public = self.new_browser().get(url("members:firm_detail", firm.row.slug)).source
        sent = " ".join(one.text for one in self.sent)
        assert [text for text in texts if text in own + public + sent] == []
