"""The pages, downloads and staff screens of a year that nobody verified."""

import csv

import pytest
from django.urls import reverse
from lxml import html

from actionplans.models import ProgressEntry
from council.models import ProgramYear
from reports.documents.pictures import picture_data
from reports.domain.figures_at_a_glance import plan_glance
from tests.support import build
from tests.support.surfaces import text_at
from tests.support.unverified_year import HALF, TODAY, build_year

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
YEAR = "/en/progress/1403/"
ROWS = [
    "3. Website Reported 20.0% Expected 50.0% 30.0 points behind Dust storms",
    "2. Courses Reported 35.0% Expected 50.0% 15.0 points behind",
    "1. Fair Reported 48.0% Expected 50.0%",
    "4. Survey Reported 100%",
]


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to(TODAY)


@pytest.fixture
def plans():
    return build_year()


@pytest.fixture
def clerk(client, facilitator):
    client.force_login(facilitator)
    return client


def texts(client, url, path):
    response = client.get(url)
    assert response.status_code == 200
    return [" ".join(" ".join(node.itertext()).split()) for node in html.fromstring(response.text).xpath(path)]


def api_rows(client):
    return client.get("/api/v1/progress", {"year": 1403}).json()["rows"]


@pytest.mark.parametrize("url", ["/en/", YEAR])
def test_late_plans_come_first(client, plans, url):
    assert texts(client, url, "//*[@id='plans']//ol/li") == ROWS


@pytest.mark.parametrize("url", ["/en/", YEAR, f"{YEAR}plans/", f"{YEAR}plans/3/"])
def test_caveat_and_date_are_given_once(client, plans, url):
    (text,) = texts(client, url, "//main")

    assert text.lower().count("not verified") == 1
    assert text.count("Last report") == 1


def test_year_gives_its_key_figures(client, plans):
    headline, finished, _paid = texts(client, YEAR, "//*[@id='figures']/li")

    assert headline == "50.8% reported by the secretariat, not verified; 50.0% expected Last report 18 September"
    assert finished == "1 of 4 activities finished, as reported 3 more under way"
    assert texts(client, YEAR, "//*[@class='status-counts']/li") == ["1 reported as finished", "2 late"]


def test_plan_says_why_it_is_late(client, plans):
    url = f"{YEAR}plans/3/"

    assert texts(client, url, "//*[@class='answer-delay']") == ["30.0 points behind"]
    assert texts(client, url, "//*[@id='slipped']") == ["Why it is late: Dust storms What is being done: Work indoors"]


def test_calendar_is_filled_as_reported(client, plans):
    page = html.fromstring(client.get(f"{YEAR}plans/").text)
    bars = [[float(width[:-1]) for width in bar.xpath("rect/@width")] for bar in page.xpath("//summary//svg[rect]")]

    assert [fill / whole for whole, fill in bars] == pytest.approx([0.48, 0.35, 0.2, 1], abs=0.01)
    assert page.xpath("//rect[@class='g-ver']") == []
    assert "The filled part is reported." in page.text_content()


def test_delays_give_both_figures(client, plans):
    rows = texts(client, f"{YEAR}plans/", "//*[@id='slipped']//ol/li")

    website = ROWS[0].replace("Dust", "Obstacle: Dust")
    assert rows == [f"{website} Corrective action: Work indoors report dated 18 September 2024", ROWS[1]]


def test_delays_without_reasons_have_no_dashes(client):
    build_year()
    build.verification(ProgressEntry.objects.get(percent=20), verdict="returned", reason="Wrong plan")

    (delays,) = texts(client, f"{YEAR}plans/", "//*[@id='slipped']")

    assert delays.endswith("No reason was recorded.")
    assert "—" not in delays


def test_legend_explains_the_reported_measure(client, plans):
    terms = texts(client, YEAR, "//*[@id='method']//p/b")

    assert terms == ["Reported:", "Planned:", "Expected:", "Points behind:", "Update overdue:"]


def test_verified_year_marks_unverified_plans(client):
    build_year(verified=["Fair"])

    first, *_others = texts(client, YEAR, "//*[@id='plans']//ol/li")

    assert first == (
        "3. Website Reported 20.0% Expected 50.0% Not verified 30.0 points behind Last report 18 September. Dust storms"
    )
    assert "Not verified:" in texts(client, YEAR, "//*[@id='method']//p/b")


def test_list_without_headline_gives_the_caveat(client, plans):
    url = reverse("council:decision_detail", args=[plans["Fair"].approved_by.slug])

    assert texts(client, url, "//*[contains(@class, 'plan-caveat')]") == [
        "Reported by the secretariat, not verified. Last report 18 September."
    ]


def test_csv_gives_the_pages_expected_figure(client, plans):
    rows = csv.DictReader(client.get(f"{YEAR}report.csv").getvalue().decode("utf-8-sig").splitlines())

    assert {row["Expected percent"] for row in rows} == {"50.00"}


def test_api_adds_the_reported_measure(client, plans):
    rows = api_rows(client)

    assert {row["expected_as_reported"] for row in rows} == {"50.00"}
    assert {row["expected"] for row in rows} == {"28.85"}


def test_api_measure_ends_with_a_verification(client):
    build_year(verified=["Fair"])

    assert [row["expected_as_reported"] for row in api_rows(client)] == [None, None, "50.00", "50.00", "50.00"]


def test_api_gives_undated_work_no_measure(client):
    plan = build.plan()
    build.activity(plan, reported=20, as_of=HALF)
    build.approve(plan)

    assert [row["expected_as_reported"] for row in api_rows(client)] == [None, None]


def test_compare_draws_the_reported_line(client, plans):
    url = "/en/progress/compare/"

    assert texts(client, url, "//*[@id='curves']//svg//*[@class='second']")
    assert texts(client, url, "//*[@id='curves']//thead/tr[2]/th") == ["Planned", "Reported"]
    assert "Expected 50.0" in texts(client, url, "//tr")


def test_badge_and_picture_show_the_delay(client, plans):
    badge = client.get(f"{YEAR}plans/3/badge.svg").text
    picture = picture_data(plan_glance(1403, 3))["headline"]

    assert ">20.0% reported, not verified; 50.0% expected<" in badge
    assert ">30.0 points behind.<" in badge
    assert float(picture["done"]) == 20
    assert picture["note"] == "30.0 points behind."


def test_dashboard_shows_late_plans(clerk, plans):
    rows = texts(clerk, reverse("admin:index"), "//*[@id='year-1403']//tr[.//*[@class='fill pending']]")

    assert rows == [
        "1 Fair 48.0%",
        "2 Courses 35.0% 15.0 points behind",
        "3 Website 20.0% 30.0 points behind",
        "4 Survey 100%",
    ]


def test_planning_page_shows_late_plans(clerk, plans):
    marks = texts(clerk, reverse("admin:actionplans_year", args=[1403]), "//tbody//*[contains(@class, 'status')]")

    assert marks == ["15.0 points behind", "30.0 points behind"]


def test_progress_table_gives_the_expected_figure(clerk, plans):
    links = html.fromstring(clerk.get(reverse("admin:actionplans_progress_desk")).text).xpath("//h2/a/@href")
    headlines = [text for link in links for text in texts(clerk, link, "//div[@class='meta']")]

    assert any("20.0% reported by the secretariat, not verified; 50.0% expected" in text for text in headlines)


def test_admin_list_marks_each_plan(clerk, plans):
    url = reverse("admin:actionplans_actionplan_changelist")
    (row,) = texts(clerk, url, "//*[@id='result_list']//tr[contains(., 'Website')]")

    assert "20.0%" in row
    assert "Not verified 30.0 points behind" in row


def test_admin_plan_fills_its_calendar(clerk, plans):
    url = reverse("admin:actionplans_actionplan_change", args=[plans["Website"].pk])
    (row,) = texts(clerk, url, "//*[@id='activities']//tbody/tr")

    assert row.endswith("50.0% 20% 30.0 points behind")
    assert "Reported" in texts(clerk, url, "//*[@id='activities']//thead//th")
    assert texts(clerk, url, "//*[@id='activities']//rect[@class='fill'][@width='19.9%']")


def test_council_member_sees_late_plans(client, council_member, plans):
    build.seat(user=council_member)
    client.force_login(council_member)

    rows = texts(client, "/en/council/desk/", "//*[contains(@class, 'year-summary')]//li")

    assert rows[:2] == [
        "Website 30.0 points behind – 20.0% reported, 50.0% expected",
        "Courses 15.0 points behind – 35.0% reported, 50.0% expected",
    ]


def test_about_promises_no_verifier(client):
    (text,) = texts(client, "/en/about/", "//main")

    assert "verifier" not in text
    assert "A figure that nobody has verified is marked as such." in text


@pytest.mark.parametrize("url", ["/en/progress/", "/en/progress/1402/", "/en/progress/compare/"])
def test_empty_past_year_is_not_recorded(client, plans, url):
    build.year(1402, state="planning")

    (text,) = texts(client, url, "//main")

    assert "not recorded in this portal" in text.lower()
    assert "as soon as the steering council approves" not in text


def test_past_year_with_plans_is_recorded(client):
    plan = build.plan(year=build.year(1402, state="planning"))
    build.activity(plan)
    build.approve(plan)

    for url in ("/en/progress/", "/en/progress/1402/"):
        assert "Not recorded in this portal" not in client.get(url).text


@pytest.mark.parametrize("path", ["money/", "badge.svg", "state.docx"])
def test_empty_past_year_awaits_nothing(client, path):
    build.year(1402, state="planning")

    text = text_at(client, f"/en/progress/1402/{path}")

    assert "not recorded in this portal" in text.lower()
    assert " yet" not in text
    assert "Delays" not in text


def test_year_without_plans_has_no_legend(client):
    build.year(1402, state="planning")

    assert texts(client, "/en/progress/1402/", "//*[@id='method']//p/b") == []


def test_closed_year_marks_missing_final_reports(client, plans, time_machine):
    time_machine.move_to("2025-04-10T09:00Z")
    ProgramYear.objects.update(state="closed")
    build.verification(ProgressEntry.objects.get(percent=20), verdict="returned", reason="Wrong plan")

    marks = texts(client, YEAR, "//*[@id='plans']//ol/li/span")

    assert marks == ["No final report"] * 3
    assert "3 plans have no final report." in texts(client, YEAR, "//*[@id='headline']")[0]
    assert texts(client, YEAR, "//*[@class='status-counts']/li") == ["1 reported as finished", "3 with no final report"]
    assert texts(client, f"{YEAR}plans/1/", "//*[@class='answer-note']") == ["No final report."]


@pytest.mark.parametrize(
    ("url", "path"),
    [
        (f"{YEAR}plans/", "//*[@class='lead']"),
        ("/en/progress/compare/", "//*[@id='curves']//li"),
    ],
)
def test_summaries_say_update_overdue(client, plans, time_machine, url, path):
    time_machine.move_to("2025-02-10T09:00Z")

    assert texts(client, url, path)[0].endswith("Update overdue.")


def test_link_preview_says_update_overdue(client, plans, time_machine):
    time_machine.move_to("2025-02-10T09:00Z")

    page = html.fromstring(client.get(f"{YEAR}plans/1/").text)

    assert page.xpath("string(//meta[@name='description']/@content)").endswith("not verified. Update overdue")


def test_unapproved_year_gives_the_caveat_once(client, plans):
    ProgramYear.objects.update(state="planning", approved_on=None)

    (text,) = texts(client, f"{YEAR}plans/", "//main")

    assert text.lower().count("not verified") == 1
    assert "Reported 20.0% Expected 50.0%" in text
    assert "Points behind:" in texts(client, YEAR, "//*[@id='method']//p/b")


def test_home_counts_every_plan_of_many(client, plans, monkeypatch):
    monkeypatch.setattr("reports.domain.reading.home_reading.MOST_ROWS", 3)

    counts = texts(client, "/en/", "//*[@class='tally']/li")

    assert counts == ["Reported as finished 1 plan", "Late 2 plans", "Others 1 plan"]


def test_silent_plan_is_explained_once(client, plans):
    build.verification(ProgressEntry.objects.get(percent=20), verdict="returned", reason="Wrong plan")

    first, _second = texts(client, f"{YEAR}plans/", "//*[@id='slipped']//ol/li")

    assert first == "3. Website Update overdue No progress has been reported."
