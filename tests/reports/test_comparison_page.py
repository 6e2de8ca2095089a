"""The years side by side: the pages' own figures, what is not known, and the place for frozen editions."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from actionplans.domain.progress.arithmetic import Status
from council.models import ProgramYear
from members.services.returns import close_round
from reports.registries import comparing
from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.reports.shown import section
from tests.support import build

pytestmark = pytest.mark.django_db
PAGE = "/progress/compare/"


@pytest.fixture
def years():
    """1401: a source reports nine plans. 1402: one plan of 100, verified 40 of planned 100. 1403: the small year."""
    small_year()
    build.year(1401, ProgramYear.State.CLOSED, reported_plan_count=9)
    earlier = build.year(1402, ProgramYear.State.CLOSED)
    plan = build.plan(year=earlier)
    end = earlier.end
    build.activity(plan, finish=end.replace(day=1), reported=Decimal(50), verified=Decimal(40), as_of=end)
    build.approve(plan, in_force_on=earlier.start)


def cells(client, path=PAGE):
    """name → what stands under each year."""
    groups = client.get(path).context["groups"]
    return {str(line["name"]): [cell["words"] for cell in line["cells"]] for group in groups for line in group["lines"]}


def test_each_year_has_the_figures_of_its_own_page(client, years):
    table = cells(client, "/en/progress/compare/")

    page = client.get("/en/progress/1403/plans/").context["made"]["totals"]
    assert table["Expected"] == ["—", "100.0", "—"]  # the last year is overdue
    assert table["Reported"] == ["—", "50.0", page["reported"]]
    assert table["Verified"] == ["—", "40.0", page["verified"]]
    assert table["All"] == ["9", "1", "2"]
    assert table["Partly done"][:2] == ["—", "1"]
    assert table["People trained"] == ["—", "—", "—"]
    assert table["Jobs in these firms"] == ["—", "—", "—"]


def test_totals_have_their_response_rate(client, years, staff):
    firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _firm in range(8)]
    for firm in firms[:6]:
        build_firms.firm_return(firm)
    close_round(return_round=build_firms.return_round(), by=staff)

    assert cells(client, "/en/progress/compare/")["Response rate"] == ["—", "—", "75.0%"]
    assert "(75.0% responded)" in client.get("/en/").text


def test_what_is_not_known_and_not_comparable_is_said(client, years):
    text = client.get("/en/progress/compare/").content.decode()

    assert (
        "2022/23: A source reports that plans were approved, but their progress is not recorded. No percentage is"
        in text
    )
    assert "how large the workload was" in text
    assert "and are not adjusted for inflation" in text


def test_the_chart_has_a_title_a_description_and_a_table_with_its_numbers(client, years):
    response = client.get("/en/progress/compare/")

    card = section(response, "curves").all("li")[1]
    assert card.one("h3").text == "40.0% of the work done"
    assert card.one("svg", role="img").attributes["aria-label"].startswith("Done and verified. Planned.")
    last = response.context["months"][-1]
    assert (last["month"], last["cells"][:4]) == ("Esfand", ["—", "—", "100.0", "40.0"])


def test_a_running_year_says_that_it_is_not_over(client, years, time_machine):
    time_machine.move_to(dt.datetime(2024, 11, 1, 8, 0, tzinfo=dt.UTC))

    assert (
        "2024/25 is still in progress. Its figures are as of 25 May 2024"
        in client.get("/en/progress/compare/").content.decode()
    )


def test_the_page_asks_the_same_for_three_years_and_for_five(client, years):
    with CaptureQueriesContext(connection) as three:
        client.get(PAGE)
    for number in (1404, 1405):
        build.year(number, ProgramYear.State.PLANNING, ordinal=number - 1400)
    with CaptureQueriesContext(connection) as five:
        client.get(PAGE)

    assert (len(three), len(five)) == (9, 9)


def test_a_published_edition_takes_the_place_of_live_figures(client, years, monkeypatch):
    def frozen(rows):
        (year,) = (row for row in rows if row.year == 1402)
        figures = {"planned": Decimal(100), "verified": Decimal("41.25"), "statuses": {Status.BEHIND: 1}}
        return {year.pk: figures | {"edition": "Edition 1", "url": "/progress/1402/editions/1/"}}

    monkeypatch.setattr(comparing, "_frozen", [])
    comparing.register_frozen(frozen)

    page = client.get("/en/progress/compare/")

    assert cells(client, "/en/progress/compare/")["Verified"][1] == "41.3"
    assert '<a class="small" href="/progress/1402/editions/1/">Edition 1</a>' in page.content.decode()
    note = "2023/24: all figures, including financial ones, come from Edition 1 as of "
    assert (note in page.text, "Paid to date" in page.text) == (True, False)


def test_a_portal_without_years_says_what_will_appear(client):
    assert "No programme years have been recorded yet" in client.get("/en/progress/compare/").content.decode()


def test_the_page_is_kept_and_only_shows(client, years):
    page = client.get(PAGE)

    assert page["Cache-Control"] == "public, max-age=0, s-maxage=9"
    assert client.get(PAGE, headers={"if-none-match": page["ETag"]}).status_code == 304
    assert client.post(PAGE).status_code == 405
