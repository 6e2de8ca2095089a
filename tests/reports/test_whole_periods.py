"""Seven in ten answer on random days while the scheduler runs. A public figure is the plain sum, or withheld."""

import datetime as dt
import random
from collections import Counter, defaultdict
from decimal import Decimal
from functools import partial

import pytest
import time_machine

from members.domain.surveys.aggregates import size_of
from members.domain.surveys.verdict import Answer, Question
from members.services.returns import file_return, open_round
from members.services.verdict import record_verdict
from persian.jalali import today
from post.models import SetAside
from post.tasks import clock
from tests.members import build_firms
from tests.reports.build_results import members
from tests.support import build
from tests.trainings import build_jobs
from tests.trainings.certifying import ended_course, taught
from trainings.domain.hires import hires_breakdown
from trainings.hooks.panels import feedback_panel
from trainings.models import CourseFeedback
from trainings.services.feedback import receive_feedback
from trainings.services.vacancies import close_and_tell

pytestmark = pytest.mark.django_db
JOBS = ("survey snapshots", "closing of surveys", "publication of feedback", "publication of hires")
DAY = dt.timedelta(days=1)
PEOPLE, MONEY = ("staff", "women", "graduates"), ("local_sales", "exports")


class Calendar:
    def __init__(self, traveller, seed):
        self.traveller, self.random, self.events = traveller, random.Random(seed), defaultdict(list)  # noqa: S311  (test data)

    def jump_to(self, day):
        self.traveller.shift(day - today())

    def most_of(self, rows):
        return self.random.sample(rows, round(0.7 * len(rows)))

    def within(self, days, action, **arguments):
        self.events[today() + self.random.randint(1, days) * DAY].append(partial(action, **arguments))

    def play(self, days):
        for _day in range(days):
            self.traveller.shift(DAY)
            for name in JOBS:
                clock.jobs()[name]()
            for event in self.events.pop(today(), ()):
                event()
        assert not SetAside.objects.exists()


@pytest.fixture
def calendar(size):
    with time_machine.travel(dt.datetime(2024, 3, 25, 9, tzinfo=dt.UTC)) as traveller:
        yield Calendar(traveller, seed=size)


def api(client, table, year):
    return client.get(f"/api/v1/{table}", {"year": year}).json()["rows"]


def play_survey(client, calendar, year, firms):
    """Return each respondent's figures and opinions."""
    calendar.jump_to(year.end + 10 * DAY)
    survey, chance, given = open_round(year=year, due_on=today() + 20 * DAY, by=None), calendar.random, {}
    for firm in calendar.most_of(firms):
        money = {"local_sales": chance.randint(1, 999), "exports": chance.choice([0, 0, 0, chance.randint(1, 999)])}
        figures = build_firms.figures(3 + int(chance.expovariate(1 / 15)), *chance.choices(range(4), k=2), **money)
        answers = {key: chance.choices(Answer.values, [8, 1, 1])[0] for key in chance.sample(Question.values, 3)}
        calendar.within(49, file_return, firm=firm, return_round=survey, figures=figures, by=None)
        calendar.within(49, record_verdict, firm=firm, return_round=survey, answers=answers)
        given[firm] = figures | answers
    calendar.play(49)
    [results] = api(client, "results", year.year)
    assert {results["staff"], *(results[f"{key}_firms"] for key in Question.values)} == {None}
    assert f"Responses so far: {len(given)}." in client.get(f"/en/progress/{year.year}/firms/").text
    calendar.play(1)
    return given


def total(answers, name):
    return sum(one[name] for one in answers)


def check_totals(client, year, answers):
    [results] = api(client, "results", year)
    assert results["responded"] == len(answers)
    assert results["staff"] == total(answers, "staff")
    for name in MONEY:
        assert results[name] == (total(answers, name) if sum(one[name] > 0 for one in answers) >= 5 else None)
    for question in Question.values:
        counts = Counter(one[question] for one in answers if question in one)
        for answer in Answer.values:
            assert results[f"{question}_{answer}"] == (counts[answer] if counts.total() >= 5 else None)


def check_rows(client, year, given):
    rows = api(client, "firm-returns", year)
    assert rows
    for row in rows:
        inside = [
            one
            for firm, one in given.items()
            if row["table"] == "total" or row["group"] in (size_of(one["staff"]), str(firm.sector.order))
        ]
        is_withheld = row["staff"] is None
        assert is_withheld or len(inside) not in (1, 2)
        assert [row[name] for name in PEOPLE] == [None if is_withheld else total(inside, name) for name in PEOPLE]


@pytest.mark.parametrize("size", [15, pytest.param(60, marks=pytest.mark.long)])
def test_surveys_are_plain_sums(client, calendar, size):
    firms, sectors = members(size), [build_firms.section(order) for order in (1, 2, 3)]
    for firm in firms:
        firm.sector = calendar.random.choice(sectors)
        firm.sections.set([firm.sector])

    given = {year: play_survey(client, calendar, build.year(year), firms) for year in (1402, 1403)}

    for year, answers in given.items():
        check_totals(client, year, answers.values())
        check_rows(client, year, answers)
    both = given[1402].keys() & given[1403].keys()
    old, new = ([answers[firm] for firm in both] for answers in given.values())
    [results] = api(client, "results", 1403)
    assert results["jobs_added"] == total(new, "staff") - total(old, "staff")
    growth = Decimal(100 * total(new, "local_sales")) / total(old, "local_sales") - 100
    assert Decimal(results["local_sales_change"]) == round(growth, 1)


@pytest.mark.parametrize("size", [15, 60])
def test_feedback_is_plain_count(client, calendar, size):
    course, grades = ended_course(days=(-3, -2, -1, 0)), Counter()
    for enrolment in calendar.most_of([taught(course) for _person in range(size)]):
        answers = {question: calendar.random.randint(1, 5) for question in CourseFeedback.QUESTIONS}
        calendar.within(30, receive_feedback, enrolment=enrolment, kind="after", answers=answers)
        grades[answers["overall"]] += 1

    calendar.play(30)
    page = client.get(f"/en/trainings/{course.slug}/")
    assert page.context["panel"]["after"] is None
    assert f"not published (after the course): {grades.total()}" in page.text
    calendar.play(1)

    *_others, overall = feedback_panel(course, None)["context"]["after"]["rows"]
    assert overall["counts"] == [grades[grade] for grade in range(1, 6)]


@pytest.mark.parametrize("size", [15, 60])
def test_hires_are_plain_sum(calendar, size, staff):
    year, hired = build.year(1403), []
    calendar.jump_to(year.end - 20 * DAY)
    for firm in calendar.most_of(members(size)):
        hired.append(calendar.random.randint(1, 4))
        vacancy = build_jobs.vacancy(firm)
        calendar.within(20, close_and_tell, vacancy=vacancy, taken_on=hired[-1], from_course=1, by=staff)

    calendar.play(20 + 89)
    assert hires_breakdown(None, year.start, year.end)[1] == []
    calendar.play(1)

    assert hires_breakdown(None, year.start, year.end)[1] == [[len(hired), sum(hired), len(hired)]]
