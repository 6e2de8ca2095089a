"""Closing an offer: its people say how many were taken on, and how many of them from a course; plans count it."""

import datetime as dt
from importlib import import_module

import pytest
from django.apps import apps
from django.test import Client
from django.urls import reverse
from django.utils.translation import pgettext

from actionplans.models import Indicator
from actionplans.registries.measures import breakdown_of, with_live
from actionplans.services.measures import take_reading
from editions.services import begin_edition
from persian.jalali import today
from tests.reports.build_year import small_year
from tests.support import build
from tests.trainings import build_jobs
from trainings.models import Application, Vacancy
from trainings.services.hires import publish_due_hires, publish_hires

pytestmark = pytest.mark.django_db


@pytest.fixture
def boss(db):
    build.cluster()
    return build.user(email="boss@example.org")


@pytest.fixture
def vacancy(boss):
    return build_jobs.vacancy(build_jobs.offering_firm(boss))


def close(client, vacancy, **fields):
    return client.post(reverse("trainings:job_close", args=[vacancy.number]), fields)


def outcome():
    return Vacancy.objects.values_list("state", "taken_on", "from_course").get()


def test_of_who_applied_those_are_offered_who_completed_a_course_and_whoever_is_ticked_is_counted(
    client, vacancy, boss
):
    build_jobs.graduate(email="sara@example.org")
    sara = build_jobs.application(vacancy, shows_courses=True)
    build_jobs.application(vacancy, "reza@example.org", shows_courses=True)
    client.force_login(boss)
    form = client.get(reverse("trainings:job_close", args=[vacancy.number])).context["form"]
    assert [key for key, _words in form.fields["people"].choices] == [str(sara.pk)]

    assert close(client, vacancy, taken_on="۲", people=[sara.pk]).status_code == 302

    assert outcome() == ("closed", 2, 1)
    assert [one.pk for one in Application.objects.filter(is_taken_on=True)] == [sara.pk]
    assert client.get(reverse("trainings:job_detail", args=[vacancy.number])).status_code == 410


def test_figures_that_cannot_be_are_refused_at_their_box_and_right_ones_can_be_corrected(client, vacancy, boss, case):
    build_jobs.graduate(email="sara@example.org")
    sara = build_jobs.application(vacancy, shows_courses=True)
    client.force_login(boss)
    for sent, box in (
        ({"taken_on": ""}, "taken_on"),
        ({"taken_on": "0", "people": [sara.pk]}, "taken_on"),
        ({"taken_on": "1", "from_course": "2"}, "from_course"),
    ):
        with case(**sent):
            page = close(client, vacancy, **sent)
            assert (page.status_code, list(page.context["form"].errors)) == (422, [box])
            assert outcome()[0] == "open"

    close(client, vacancy, taken_on="3", from_course="3")
    close(client, vacancy, taken_on="2", from_course="0")

    assert outcome() == ("closed", 2, 0)


def closed(day, taken_on=1, from_course=0, **fields):
    """A vacancy whose employer reports its outcome through the page, with ``day`` as the day it closed."""
    vacancy = build_jobs.vacancy(state="closed", taken_on=0, from_course=0, closed_on=day, **fields)
    report(vacancy, taken_on, from_course)
    return vacancy


def report(vacancy, taken_on, from_course=0):
    client = Client()
    client.force_login(vacancy.firm.representatives.get().user)
    assert close(client, vacancy, taken_on=taken_on, from_course=from_course).status_code == 302


@pytest.fixture
def plan():
    plan = small_year().one
    for number, key in enumerate(("taken-on", "taken-on-from-courses"), 50):
        build.indicator(plan, number=number, measure=key)
    return plan


def public_sums(last):
    """Both indicators and their breakdown, up to that day, after the scheduler has run."""
    publish_due_hires()
    rows = with_live(Indicator.objects.filter(measure__startswith="taken-on"), last).order_by("number")
    return [row.live for row in rows], breakdown_of(rows[0], last)[1]


def test_hires_need_five_employers(plan):
    first, last = plan.year.start, plan.year.end
    firm = closed(first, 3, 1).firm
    for _other in range(3):
        closed(first)
    closed(first, firm=firm)
    closed(first, is_sample=True)
    closed(today(), 9, 9)
    assert public_sums(last) == ([None, None], [])

    closed(last, 2, 2)
    assert public_sums(last) == ([9, 3], [[6, 9, 3]])
    assert public_sums(last - dt.timedelta(days=1)) == ([None, None], [])

    closed(last, 7, 7)
    assert public_sums(last) == ([9, 3], [[6, 9, 3]])


def test_a_correction_of_hires_waits_for_a_batch(plan):
    last = plan.year.end
    vacancies = [closed(last) for _firm in range(5)]
    publish_due_hires()
    for vacancy in vacancies[1:]:
        report(vacancy, 1)

    report(vacancies[0], 4)
    assert public_sums(last) == ([5, 0], [[5, 5, 0]])

    for _firm in range(5):
        closed(last)
    assert public_sums(last) == ([13, 0], [[10, 13, 0]])


def is_incomplete(last):
    return with_live(Indicator.objects.filter(measure="taken-on"), last).get().is_incomplete


@pytest.fixture
def published(plan):
    vacancies = [closed(plan.year.start) for _firm in range(5)]
    publish_due_hires()
    return vacancies


def test_partly_published_hires_are_marked(client, plan, published, staff):
    page = "/en/progress/1403/trainings/"
    assert "(incomplete)" not in client.get(page).text

    closed(plan.year.end, 0)
    reading = take_reading(indicator=Indicator.objects.get(measure="taken-on"), as_of=plan.year.end, by=staff)

    assert reading.note.endswith(f"({pgettext('figure', 'incomplete')})")
    assert client.get(page).text.count("(incomplete)") == 2
    client.force_login(staff)
    assert client.get("/en/admin/actionplans/counts/?year=1403").text.count("(incomplete)") == 2


@pytest.mark.parametrize("figures", [(2, 0), (1, 1)])
def test_withheld_correction_is_marked(plan, published, figures):
    report(published[0], *figures)
    assert is_incomplete(plan.year.end)


def test_day_between_publications_is_marked(plan, published):
    for day in [plan.year.start] * 4 + [plan.year.end]:
        closed(day)
    publish_due_hires()
    assert is_incomplete(plan.year.start)
    assert not is_incomplete(plan.year.end)


@pytest.mark.parametrize("name", ["actionplans_year_close", "editions_prepare"])
def test_staff_are_warned_of_unpublished_hires(client, plan, staff, name):
    for _firm in range(5):
        closed(plan.year.end)
    begin_edition(year=plan.year, by=staff)
    client.force_login(staff)
    page, warning = reverse(f"admin:{name}", args=[1403]), "هنوز کامل منتشر نشده"
    assert warning in client.get(page).text
    publish_due_hires()
    assert warning not in client.get(page).text


def test_running_year_is_not_published():
    for _firm in range(5):
        closed(today())

    assert not publish_hires(closed_on=today())


def test_the_upgrade_publishes_stored_hires_in_batches(plan):
    first, last = plan.year.start, plan.year.end
    for day in [first] * 5 + [last] * 4 + [today()]:
        build_jobs.vacancy(state="closed", taken_on=2, from_course=1, closed_on=day)

    for _run in range(2):
        import_module("trainings.migrations.0017_publish_stored_hires").publish_stored_hires(apps, None)

    assert public_sums(first) == public_sums(last) == ([10, 5], [[5, 10, 5]])


def test_what_is_past_its_last_day_is_asked_for_where_its_people_land(client, vacancy, boss):
    client.force_login(boss)
    close_page = reverse("trainings:job_close", args=[vacancy.number])
    assert close_page not in client.get("/accounts/").content.decode()

    Vacancy.objects.update(last_day=today() - dt.timedelta(days=1))

    assert close_page in client.get("/accounts/").content.decode()
