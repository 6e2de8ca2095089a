"""Members who join, leave, rejoin and are merged over the years, with the simulation's own record of each."""

import datetime as dt
from dataclasses import dataclass, field

from django.urls import reverse

from accounts.models import User
from members.models import Firm
from persian.jalali import year_bounds, year_of
from tests.conftest import make_person
from tests.dues import build_dues
from tests.members import build_firms
from tests.simulation.machine import Simulation, action
from tests.support import build

FEWEST_FIRMS, MOST_FIRMS = 3, 7
SIZES = (*Firm.Size.values, "")  # staff may leave it unrecorded


def url(name, *args):
    return reverse(name, args=args)


@dataclass(eq=False, repr=False)
class Member:
    """``accounts`` holds its dues by year, and ``periods`` the days on which it joined and left."""

    row: Firm
    people: list[User]
    is_active: bool = True
    accounts: dict = field(default_factory=dict)
    periods: list = field(default_factory=list)

    def __repr__(self):
        return self.row.name


class Office(Simulation):
    language = "en"

    def set_up(self):
        self.firms = []
        build_dues.switch_on()
        self.secretary, self.facilitator = make_person("staff"), make_person("facilitator")
        for _ in range(5):
            self.add_member(dt.date(2023, 1, 1))

    def add_member(self, since):
        row = build_firms.firm(self.unique("Firm"), active_since=since, size=self.pick(SIZES))
        person = build.user(email=f"{self.unique('mail')}@example.org")
        build_firms.representative(row, person)
        self.firms.append(Member(row, [person], periods=[(since, dt.date.max)]))

    @property
    def year(self):
        return year_of(self.today)

    def staff_page(self, name, *args, **query):
        return self.browser(self.secretary).open(url(name, *args), query)

    def send(self, form, values=None):
        """Each fourth form is sent twice."""
        return form.submit(values, twice=self.chance(0.25)).accepted()

    def merge_answers(self, page, keep, duplicate):
        return {}

    def on_merged(self, keep, duplicate):
        """Bring the simulation's own records together."""

    @action(weight=1)
    def join(self):
        self.require(len(self.firms) < MOST_FIRMS)
        self.add_member(self.today)

    @action(weight=1.5)
    def leave_or_rejoin(self):
        firm = self.pick(self.firms + [firm for firm in self.firms if not firm.is_active] * 5)
        act = "leave" if firm.is_active else "rejoin"
        self.note(f"{firm}: {act}")
        self.send(self.staff_page("admin:members_firm_standing", firm.row.pk, act).form("reason"), {"reason": "Asked"})
        firm.is_active = not firm.is_active
        firm.periods = [(start, min(end, self.today)) for start, end in firm.periods]
        firm.periods += [(self.today, dt.date.max)] if firm.is_active else []
        self.reach(f"a firm chose to {act}")

    @action(weight=1.2)
    def merge(self):
        self.require(len(self.firms) > FEWEST_FIRMS)
        self.merge_pair(*self.some(self.firms, 2))

    def merge_pair(self, keep, duplicate):
        self.note(f"{duplicate} into {keep}")
        page = self.staff_page("admin:members_firm_merge", keep.row.pk, duplicate=duplicate.row.pk)
        self.send(page.form("seen"), self.merge_answers(page, keep, duplicate))
        self.firms.remove(duplicate)
        keep.people += duplicate.people
        keep.periods += duplicate.periods
        keep.is_active |= duplicate.is_active
        keep.row.size = keep.row.size or duplicate.row.size
        self.on_merged(keep, duplicate)

    @action(weight=6)
    def wait(self):
        days = self.pick([1, 3, 14, 16, 30, 45])
        self.note(f"{days} days")
        self.advance(days=days)

    @action(weight=0.7)
    def wait_for_the_new_year(self):
        self.advance(days=(year_bounds(self.year + 1)[0] - self.today).days)
        self.reach("a new year")
