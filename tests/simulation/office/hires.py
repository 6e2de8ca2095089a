"""Employers report hires while firms merge and years pass. A year's sum is public whole, or not at all."""

from collections import Counter, defaultdict

from persian.jalali import year_bounds
from tests.simulation.machine import action, invariant
from tests.simulation.office.base import Office, url
from tests.trainings import build_jobs
from trainings.domain.hires import hires_breakdown

FEWEST, WAITING_DAYS = 5, 90


class Hires(Office):
    """``reported`` holds each year's hires by employer, and ``published`` each year's sum."""

    history_length = 20
    seeds = (1,)

    def set_up(self):
        self.reported, self.published = defaultdict(Counter), {}
        super().set_up()
        for _ in range(4):
            self.add_member(self.today)

    def run_scheduler(self):
        super().run_scheduler()
        for year, hires in self.reported.items():
            if len(hires) >= FEWEST and (self.today - year_bounds(year)[1]).days >= WAITING_DAYS:
                self.published[year] = hires.total()
                self.reach("hires were published")

    def on_merged(self, keep, duplicate):
        for hires in self.reported.values():
            if duplicate in hires:
                hires[keep] += hires.pop(duplicate)

    @action(weight=4)
    def report_hires(self):
        for firm in self.firms:
            if firm.is_active and self.chance(0.7):
                self.report(firm, self.pick([0, 1, 2, 5]))

    @action(weight=4)
    def wait_a_quarter(self):
        self.advance(days=WAITING_DAYS - 1)

    def report(self, firm, hired):
        self.note(f"{firm}: {hired}")
        vacancy = build_jobs.vacancy(firm.row, posted_by=firm.people[0])
        page = self.browser(firm.people[0]).open(url("trainings:job_close", vacancy.number))
        self.send(page.form("taken_on"), {"taken_on": hired})
        if self.chance(0.1):
            page = page.browser.open(url("trainings:job_reopen", vacancy.number))
            self.send(page.form("why"), {"why": "The wrong vacancy"})
        else:
            self.reported[self.year][firm] += hired

    @invariant()
    def public_sums_are_whole(self):
        shown = {year: row[1] for year in self.reported for row in hires_breakdown(None, *year_bounds(year))[1]}
        assert shown == self.published
