"""The tabs of a year's parts, the pills of the other years, and the list of years."""

import pytest

from council.models import Cluster, ProgramYear
from tests.members import build_firms
from tests.reports.build_courses import ended
from tests.reports.build_year import day, even_year, small_year
from tests.reports.shown import section, shown, texts
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
INDEX = "/en/progress/"
YEAR = "/en/progress/1403/"
ASKED = "?as_of=1403-06-31"


def tabs(client, path):
    return dict(shown(client.get(path)).one(class_="year-tabs").one(class_="tabs").links())


def pills(client, path):
    return dict(shown(client.get(path)).one(class_="years").links())


def year_rows(client):
    return texts(shown(client.get(INDEX)).one(class_="plans--years"), "li")


def other_year(number=1402, **fields):
    plan = build.plan(year=build.year(number), **fields)
    build.activity(plan)
    build.approve(plan)


@pytest.fixture
def whole_year():
    made = small_year()
    build.funding(made.one, 1_000, decision=made.decision)
    ended(made.one, day(4, 20), 1)
    for _number in range(5):
        build_firms.firm_return()


def test_empty_parts_have_no_tab(client):
    small_year()

    assert tabs(client, YEAR) == {"Overview": YEAR, "Plans": f"{YEAR}plans/"}


def test_drafts_lead_back_to_their_year(client, facilitator):
    build.plan(year=build.year(state="planning"))
    client.force_login(facilitator)

    assert list(tabs(client, f"{YEAR}plans/")) == ["Overview", "Plans"]
    assert section(client.get(f"{YEAR}plans/"), "gantt").one("h2").text == "Action plans not yet approved"


def test_empty_page_keeps_its_own_tab(client):
    small_year()

    assert list(tabs(client, f"{YEAR}firms/")) == ["Overview", "Plans", "Firms"]


@pytest.mark.parametrize("part", ["", "plans/", "money/"])
def test_tabs_keep_the_day(client, whole_year, part):
    assert tabs(client, f"{YEAR}{part}{ASKED}") == {
        "Overview": f"{YEAR}{ASKED}",
        "Plans": f"{YEAR}plans/{ASKED}",
        "Budget": f"{YEAR}money/{ASKED}",
    }


@pytest.mark.parametrize("part", ["", "plans/", "money/", "trainings/", "firms/"])
def test_current_tab_is_marked(client, whole_year, part):
    nav = shown(client.get(f"{YEAR}{part}")).one(class_="year-tabs").one(class_="tabs")

    assert nav.one("a", **{"aria-current": "page"}).attributes["href"] == f"{YEAR}{part}"


def test_budget_has_no_tab_before_its_approval(client, whole_year):
    assert "Budget" not in tabs(client, f"{YEAR}?as_of=1403-02-25")
    assert "Budget" in tabs(client, f"{YEAR}?as_of=1403-02-26")


def test_pledge_gives_no_tab(client):
    build.funding(small_year().one, pledged=700)

    assert "Budget" not in tabs(client, YEAR)


def test_firms_tab_follows_its_module(client, whole_year):
    Cluster.objects.update(modules={"surveys": False})

    assert "Firms" not in tabs(client, YEAR)


def test_cluster_without_sectors_has_no_such_list(client, whole_year):
    page = shown(client.get(f"{YEAR}firms/"))

    assert page.all(id="sectors") == []
    assert len(page.all(id="sizes")) == 1


def test_pills_keep_the_part_and_only_their_own_day(client, whole_year):
    other_year()

    assert pills(client, f"{YEAR}plans/{ASKED}") == {
        "2024/25": f"{YEAR}plans/{ASKED}",
        "2023/24": "/en/progress/1402/plans/",
        "All": INDEX,
    }


def test_pill_of_a_year_without_the_part_opens_its_overview(client, whole_year):
    other_year()

    assert pills(client, f"{YEAR}money/")["2023/24"] == "/en/progress/1402/"


def test_empty_coming_year_has_no_pill(client, time_machine):
    time_machine.move_to("2025-01-10T09:00Z")
    small_year()
    other_year()
    build.year(1404, state="planning")

    assert list(pills(client, YEAR)) == ["2024/25", "2023/24", "All"]


RELEASED_ANCHORS = {
    "plans/": ["gantt", "slipped", "plans", "made", "asof", "known"],
    "money/": ["money", "money-plans"],
    "trainings/": ["sums", "courses", "feedback", "made"],
    "firms/": ["sums", "years", "made"],
}


@pytest.mark.parametrize("part", RELEASED_ANCHORS)
def test_released_anchors_stay(client, whole_year, part):
    page = shown(client.get(f"{YEAR}{part}"))

    assert [name for name in RELEASED_ANCHORS[part] if len(page.all(id=name)) != 1] == []


def test_running_year_gives_its_figure_once(client, time_machine):
    time_machine.move_to("2024-09-21T09:00Z")
    even_year(["100"], [48])

    assert year_rows(client) == ["2024/25 Year 3, in progress 48.0% On track 51.0% expected."]


def test_closed_year_has_its_own_figure_and_no_verdict(client):
    build.year(state="closed")
    even_year(["60", "40"], [100, 100])

    assert section(client.get(YEAR), "headline").one(class_="figure").text == "100%"
    assert year_rows(client) == ["2024/25 Year 3, closed 100%"]


def test_reported_year_says_not_verified(client, time_machine):
    time_machine.move_to("2024-09-21T09:00Z")
    plan = build.plan()
    build.activity(plan, reported=40)
    build.approve(plan)

    assert year_rows(client) == ["2024/25 Year 3, in progress 40.0% Not verified Last report 21 September 2024."]


def test_year_in_planning_has_no_figure(client):
    build.year(state=ProgramYear.State.PLANNING)
    small_year()

    assert "%" not in year_rows(client)[0]


def test_sample_year_is_marked_beside_a_real_one(client):
    small_year()
    other_year(is_sample=True)

    rows = shown(client.get(INDEX)).one(class_="plans--years").all("li")

    assert [texts(row, class_="mark") for row in rows] == [[], ["Sample"]]
