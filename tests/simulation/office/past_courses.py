"""One clerk enters past courses without attendance sheets, and corrects them. Public figures follow her lists."""

import datetime as dt
from dataclasses import dataclass, field

from django.core.files.uploadedfile import SimpleUploadedFile

from persian.jalali import year_bounds, year_of
from reach.domain.counts import firms_reached
from reports.domain.reading.courses_kept import KEPT
from tests.conftest import make_person
from tests.members import build_firms
from tests.simulation.machine import Simulation, action, invariant
from tests.simulation.office.base import url
from tests.support import build
from tests.support.journeys import press
from trainings.hooks.queues import certificates_owed
from trainings.models import Course

YEARS = (1403, 1404)
NOWRUZ = year_bounds(YEARS[1])[0]


@dataclass(eq=False)
class PastCourse:
    """``people``: by name, the learner's firm or None."""

    pk: int
    last_day: dt.date
    people: dict = field(default_factory=dict)
    is_ended: bool = False


class PastCourses(Simulation):
    language = "en"
    history_length = 50
    seeds = (1,)

    def set_up(self):
        self.clerk = make_person("staff")
        self.years = [build.year(number) for number in YEARS]
        self.firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _number in range(4)]
        self.provider = build.institution()
        self.courses = []

    def submit(self, address, **values):
        self.note(f"{address} {values}")
        form = self.browser(self.clerk).open(address).form(next(iter(values)))
        return form.submit(values).accepted()

    def pick_span(self):
        last = NOWRUZ + dt.timedelta(days=self.pick([-21, -1, 0, 14]))
        return {"first_day": last - dt.timedelta(days=self.pick([0, 30])), "last_day": last}

    def pick_course(self, *, is_ended):
        return self.pick([course for course in self.courses if course.is_ended == is_ended])

    @action(weight=2)
    def record_course(self):
        self.require(len(self.courses) < 4)
        span = self.pick_span()
        title = self.unique("Course")
        facts = {"summary": "Dyes", "kind": "other", "place": "Hall", "provider": self.provider.pk}
        self.submit(url("admin:trainings_course_add") + "?past", title=title, hours=8, fee=100, **facts, **span)
        self.courses.append(PastCourse(Course.objects.get(title=title).pk, span["last_day"]))

    @action(weight=2)
    def correct_days(self):
        course = self.pick_course(is_ended=False)
        span = self.pick_span()
        self.submit(url("admin:trainings_course_change", course.pk), **span)
        course.last_day = span["last_day"]

    @action(weight=6)
    def enrol(self):
        course = self.pick_course(is_ended=False)
        firm = self.pick([None, None, *self.firms[:2]])
        name = self.unique("Learner")
        desk = url("admin:trainings_course_desk", course.pk)
        self.submit(desk, full_name=name, firm=firm.tracking_code if firm else "", act="enrol")
        course.people[name] = firm

    @action(weight=4)
    def upload_fuller_list(self):
        """Also after the course has ended. The list names everybody, and gives one more of them a firm."""
        course = self.pick([course for course in self.courses if None in course.people.values()])
        name = self.pick([name for name, firm in course.people.items() if firm is None])
        people = course.people | {name: self.pick(self.firms)}
        lines = ["Full name,Company", *(f"{name},{firm.name if firm else ''}" for name, firm in people.items())]
        upload = SimpleUploadedFile("learners.csv", "\n".join(lines).encode())
        preview = self.submit(url("admin:trainings_course_import", course.pk), file=upload)
        press(preview, "Import*")
        course.people = people
        if course.is_ended:
            self.reach("an ended course's list was filled in")

    @action(weight=3)
    def end(self):
        course = self.pick([course for course in self.courses if course.people and not course.is_ended])
        self.submit(url("admin:trainings_course_act", course.pk, "end"), without_attendance="on")
        course.is_ended = True

    @action(weight=2)
    def reopen(self):
        course = self.pick_course(is_ended=True)
        self.submit(url("admin:trainings_course_reopen", course.pk), why="A name is missing")
        course.is_ended = False

    def on_sent(self, sent):
        assert not sent.message.kind_name.startswith("trainings.")

    @invariant(every=1)
    def figures_follow_the_lists(self):
        for year, counted in zip(self.years, KEPT.of(self.years), strict=True):
            ended = [course for course in self.courses if course.is_ended and year_of(course.last_day) == year.year]
            people = sum(len(course.people) for course in ended)
            firms = {firm.pk for course in ended for firm in course.people.values() if firm}
            assert len(counted.courses) == len(ended)
            assert counted.trained == people
            assert counted.completed == people
            assert counted.results == (0, 0)
            assert firms_reached(year.start, year.end).firm_ids == firms
        assert not certificates_owed().exists()
