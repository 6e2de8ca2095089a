"""A city is one city in either script, wherever it is listed, filtered or counted."""

import pytest

from persian.cities import FILE, canonical_city
from reports.results.record_cards import towns
from tests.members import build_firms
from tests.reports.shown import shown, texts
from tests.trainings import build_jobs, build_trainings

pytestmark = pytest.mark.django_db
CITIES = ["اهواز", "Ahvaz", "دزفول"]
either_script = pytest.mark.parametrize("city", ["اهواز", "Ahvaz"])


def test_spellings_of_a_city():
    expected = {"AHWAZ": "اهواز", "Esfahan": "اصفهان", "Ghom": "قم", "Dezfoul": "دزفول", "Parsabad": "پارس‌آباد"}
    expected |= dict.fromkeys(["ماهشهر", "Mahshahr", "Bandar Mahshahr", "بندرماهشهر"], "بندر ماهشهر")
    expected |= {name: name for name in ["", "-", "Berlin", "ده ناشناس", "سردشت زیدون"]}

    assert {name: canonical_city(name) for name in expected} == expected


def test_both_names_of_every_city_agree():
    rows = [line.split("\t") for line in FILE.read_text(encoding="utf-8").splitlines()]

    assert [row for row in rows if canonical_city(row[0]) != canonical_city(row[1])] == []


@either_script
def test_directory_merges_spellings(client, city):
    for typed in CITIES:
        build_firms.firm(city=typed)

    page = shown(client.get("/en/members/", {"city": city}))

    assert page.one(id="res").text == "2 of 3 firms"
    assert texts(page.all("details", name="filter")[0], "bdi") == ["Ahvaz", "Dezful"]
    assert [count for _town, count in towns()["rows"]] == [2, 1]
    assert client.get("/members/", {"q": city}).context["count"] == 2
    assert len(client.get("/api/v1/firms", {"city": city}).json()["rows"]) == 2


@either_script
def test_admin_filter_merges_spellings(client, facilitator, city):
    for typed in CITIES:
        build_firms.firm(city=typed)
    client.force_login(facilitator)

    response = client.get("/en/admin/members/firm/", {"city": city})

    assert response.context["cl"].result_count == 2
    assert "3 members in 2 cities" in response.text


@either_script
def test_jobs_merge_spellings(client, city):
    for typed in CITIES:
        build_jobs.vacancy(city=typed)

    response = client.get("/en/jobs/", {"city": city})

    assert len(response.context["page"]) == 2
    assert texts(shown(response).one("select", name="city"), "option")[1:] == ["Ahvaz (2)", "Dezful (1)"]
    assert len(client.get("/api/v1/jobs", {"city": city}).json()["rows"]) == 2


@either_script
def test_courses_merge_spellings(client, city):
    for typed in CITIES:
        build_trainings.course(city=typed, title_en="Weaving")

    page = shown(client.get("/en/trainings/", {"city": city}))

    assert texts(page, "a").count("Weaving") == 2
    assert texts(page.one("select", name="city"), "option")[1:] == ["Ahvaz (2)", "Dezful (1)"]
