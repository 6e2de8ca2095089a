"""No two publications of the annual survey's sums differ by a single firm."""

import copy
import csv
import json
from importlib import import_module
from io import StringIO

import pytest
from django.apps import apps

from actionplans.models import Indicator
from actionplans.registries.measures import breakdown_of, with_live
from editions.domain.document.year import firm_facts
from members.domain.surveys.snapshots import snapshot_of
from members.models import FirmReturn, PublishedReturn, ReturnRound
from members.services.returns import close_round, file_return
from post.tasks import clock
from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def publish():
    """Close the surveys and reopen them, which leaves them published in part, as releases before 0.5.0 did."""

    def run():
        clock.jobs()["survey snapshots"]()
        for survey in ReturnRound.objects.open().order_by("year__year"):
            close_round(return_round=survey, by=None)
        ReturnRound.objects.update(closed_on=None, asked=None)

    return run


@pytest.fixture(scope="module", autouse=True)
def built(shared):
    return small_year()


@pytest.fixture
def year(built):
    return copy.deepcopy(built)


def answer(*staff, year=None, **fields):
    firms = [build_firms.firm(active_since=build_firms.LONG_AGO) for _people in staff]
    for firm, people in zip(firms, staff, strict=True):
        build_firms.firm_return(firm, year, is_published=False, staff=people, women=1, graduates=1, **fields)
    return firms


def correct(firm, **changes):
    filed = FirmReturn.objects.get(firm=firm)
    figures = build_firms.figures(filed.staff, filed.women, filed.graduates, exports=filed.exports) | changes
    survey = ReturnRound.objects.get()
    file_return(firm=firm, return_round=survey, figures=figures, by=filed.filed_by, seen_version=filed.row_version)


def table(client):
    """(firms, people) of the total and of the rows micro, small and medium in the public file."""
    lines = list(csv.reader(StringIO(client.get("/en/progress/1403/firms.csv").content.decode("utf-8-sig"))))
    return [tuple(line[2:4]) for line in lines[1:5]]


def everything_public(client):
    indicator = with_live(Indicator.objects.filter(measure="jobs")).get()
    survey_year = type(build.year()).objects.get(year=1403)
    return {
        "file": client.get("/progress/1403/firms.csv").content,
        "api": client.get("/api/v1/firm-returns").json(),
        "page": client.get("/progress/1403/firms/").context["firms"] | {"state": ""},
        "earlier day": client.get("/progress/1403/", {"as_of": "1403-10-01"}).context["facts"],
        "home": "۱۱۵" in client.get("/").text,
        "indicator": (indicator.live, breakdown_of(indicator, survey_year.end)),
        "annual report": firm_facts(survey_year),
    }


def test_a_late_answer_or_a_correction_moves_nothing_that_is_public(client, year, publish):
    build.indicator(year.one, measure="jobs")
    firms = answer(21, 22, 23, 24, 25)
    publish()
    before = everything_public(client)
    assert (before["home"], before["indicator"][0], table(client)[0]) == (True, 115, ("5", "115"))

    answer(41)
    correct(firms[0], staff=30)
    publish()

    assert everything_public(client) == before


def test_each_figure_needs_five_firms_of_its_own(client, publish):
    firms = answer(10, 10, 10, 10, 10, 10)
    publish()
    for firm in firms[:5]:
        correct(firm, staff=12)
    correct(firms[5], exports=777)

    publish()

    total = snapshot_of(ReturnRound.objects.get()).total()
    assert (total.staff, total.exports) == (70, 0)


def test_exports_wait_for_five_exporters_while_their_people_count_at_once(client, publish):
    def total():
        return client.get("/en/progress/1403/firms.csv").content.decode().splitlines()[1].split(",")[2:8]

    answer(10, 10, 10, 10)
    answer(10, exports=777)
    publish()
    assert total() == ["5", "50", "5", "5", "hidden", "hidden"]
    public = client.get("/en/progress/1403/firms/").context["firms"]["total"]["exports"]["words"]
    assert (public, '"exports": 0' in json.dumps(client.get("/api/v1/firm-returns").json())) == ("hidden", False)
    assert "Fewer than five firms reported an amount" in client.get("/en/progress/1403/firms/").text

    answer(10, 10, 10, 10, exports=1000)
    answer(10)
    publish()
    assert total() == ["10", "100", "10", "10", "4777", "hidden"]

    answer(10, 10, 10, 10)
    answer(10, exports=55)
    publish()
    assert total() == ["15", "150", "15", "15", "4777", "hidden"]


def test_the_annual_report_stores_money_in_total_only_and_never_a_withheld_zero(publish):
    answer(5, 5, 5, exports=100)
    answer(20, 20, 20, 20, 20, exports=1000)

    publish()

    found = firm_facts(type(build.year()).objects.get(year=1403))
    rows = [found["total"], *(row["sums"] for row in found["sizes"][:2])]
    assert [(row["staff"], row["exports"], row["local_sales"]) for row in rows] == [
        (115, 5300, None),
        (15, None, None),
        (100, None, None),
    ]


def test_a_row_waits_for_five_of_its_own_firms(client, publish):
    answer(5, 5, 5, 20, 20, 20)
    publish()
    answer(6, 6, 6, 21, 21, 21)
    publish()
    assert table(client)[:3] == [("12", "156"), ("3", "15"), ("3", "60")]

    answer(7, 7, 7, 22, 22, 22)
    publish()

    assert table(client)[:3] == [("18", "243"), ("9", "54"), ("9", "189")]


def test_a_row_waits_if_the_total_minus_that_row_would_be_one_firm(client, publish):
    answer(5, 5, 5, 20, 20, 20)
    publish()

    answer(6, 6, 6, 6, 6, 41)
    publish()

    assert table(client)[:3] == [("12", "146"), ("3", "15"), ("3", "60")]


def test_a_row_waits_if_it_would_isolate_one_firms_correction(client, publish):
    firms = answer(5, 5, 5, 20, 20, 20)
    publish()

    answer(6, 6, 6, 6, 6)
    correct(firms[-1], staff=33)
    publish()

    assert table(client)[:3] == [("11", "118"), ("3", "15"), ("3", "60")]


def test_a_row_that_was_empty_is_hidden_and_not_zero_once_a_firm_is_in_it(client, publish):
    answer(20, 20, 20, 20, 20)
    publish()

    answer(20, 20, 20, 20, 99)
    publish()

    assert table(client) == [("10", "279"), ("0", "0"), ("5", "100"), ("hidden", "hidden")]


@pytest.mark.parametrize(("second", "last"), [(3, [13, 26, 0, 0]), (1, [])])
def test_growth_waits_for_five_of_the_same_firms_and_goes_if_the_batches_would_isolate_one(publish, second, last):
    before = build.year(1402, state="closed")
    firms = answer(*[10] * 13, year=before)
    growth = []
    for returning, newcomers in ((firms[:5], 0), (firms[5 : 5 + second], 4), (firms[5 + second :], 0)):
        for firm in returning:
            build_firms.firm_return(firm, is_published=False, staff=12, women=1, graduates=1)
        answer(*[30] * newcomers)
        publish()
        growth.append(snapshot_of(ReturnRound.objects.get(year__year=1403)).growth)

    assert growth == [[5, 10, 0, 0], [5, 10, 0, 0], last]


def answer_two_years(small_newcomers):
    """Six small firms answer in both years. Three micro newcomers fill a row of their own."""
    for firm in answer(*[20] * 6, year=build.year(1402, state="closed")):
        build_firms.firm_return(firm, is_published=False, staff=22, women=1, graduates=1)
    answer(5, 5, 5, *[41] * small_newcomers)


def published(year=1403):
    return snapshot_of(ReturnRound.objects.get(year__year=year))


@pytest.mark.parametrize(("small_newcomers", "micro"), [(1, None), (3, [3, 15, 3, 3])])
def test_row_is_withheld_if_with_the_growth_it_would_leave_one_newcomer(publish, small_newcomers, micro):
    answer_two_years(small_newcomers)

    publish()

    assert published().growth == [6, 12, 0, 0]
    assert published().rows.get("size/micro") == micro


@pytest.mark.parametrize(("small_newcomers", "growth"), [(1, []), (3, [6, 12, 0, 0])])
def test_growth_follows_when_the_earlier_survey_closes_last(small_newcomers, growth):
    answer_two_years(small_newcomers)

    for survey in ReturnRound.objects.order_by("-year__year"):
        close_round(return_round=survey, by=None)

    assert published().growth == growth
    assert published().rows["size/micro"] == [3, 15, 3, 3]


def test_growth_is_checked_against_last_years_rows(publish):
    for firm in answer(5, 5, 5, 41, *[20] * 6, year=build.year(1402, state="closed"))[4:]:
        build_firms.firm_return(firm, is_published=False, staff=22, women=1, graduates=1)

    publish()

    assert "size/micro" in published(1402).rows
    assert published().growth == []


@pytest.mark.parametrize(("small_newcomers", "growth"), [(1, []), (3, [6, 12, 0, 0])])
def test_growth_from_an_earlier_release_stays_only_if_it_is_safe(publish, small_newcomers, growth):
    answer_two_years(small_newcomers)
    import_module("members.migrations.0027_first_survey_snapshots").publish_what_was_public(apps, None)
    assert published().growth

    publish()

    assert published().growth == growth


@pytest.mark.engines
def test_an_upgraded_portal_starts_from_the_sums_that_were_public(client, year, publish):
    build.indicator(year.one, measure="jobs")
    answer(5, 5, 5, 20, 20, 60, 61)
    answer(1, 2, year=build.year(1402, state="closed"))

    import_module("members.migrations.0027_first_survey_snapshots").publish_what_was_public(apps, None)

    before = everything_public(client)
    assert (table(client)[:2], before["indicator"][0]) == ([("7", "176"), ("3", "15")], 176)
    assert PublishedReturn.objects.count() == 7
    answer(8)
    publish()
    assert everything_public(client) == before
