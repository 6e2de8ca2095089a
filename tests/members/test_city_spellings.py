"""A city is one city in either script, wherever it is listed, filtered or counted."""

import pytest
from django.urls import reverse

from members.views.directory import searching
from persian.cities import FILE, canonical_city
from search.indexing import refresh_entries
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


def test_different_places_stay_apart():
    places = ["گلستان", "شهرک گلستان", "رزکان", "زرکان", "ترکمان", "ترکمن", "مشکین دشت", "مشکین آباد", "خمین"]
    places += ["خمینی شهر", "شوش", "شوشتر", "Abadan", "Abdan", "Mahabad", "Mehrabad", "Lar", "Lali"]

    assert len({canonical_city(place) for place in places}) == len(places)


def test_exports_keep_the_typed_city(client):
    for typed in ["Mahshahr", "ماهشهر", "دزفول"]:
        build_firms.firm(city=typed)

    rows = client.get("/api/v1/firms", {"city": "ماهشهر"}).json()["rows"]
    lines = client.get(reverse("members:firms_csv"), {"city": "ماهشهر"}).getvalue().decode().splitlines()

    assert sorted(row["city"] for row in rows) == ["Mahshahr", "ماهشهر"]
    assert sorted(line.split(",")[2] for line in lines[1:]) == ["Mahshahr", "ماهشهر"]


@pytest.mark.engines
@pytest.mark.parametrize("words", ["", "karun"])
def test_counts_add_up_spellings(words):
    for typed, size in [("اهواز", "small"), ("Ahvaz", "small"), ("Ahwaz", "micro"), ("دزفول", "small")]:
        build_firms.firm(name_en="Karun", city=typed, size=size)

    found = searching.search(searching.Asked(key=words, city="اهواز", size="small"))

    assert len(found.entries) == found.count == 2
    assert found.counts["size"] == {"small": 2, "micro": 1}
    assert found.counts["city"] == {"اهواز": 2, "دزفول": 1}


def test_capped_search_merges_spellings(monkeypatch):
    monkeypatch.setattr(searching, "CAP", 1)
    for typed in CITIES:
        build_firms.firm(name_en="Karun", city=typed)

    assert len(searching.search(searching.Asked(key="karun", city="اهواز")).entries) == 2


def test_hidden_city_stays_hidden(client):
    firm = build_firms.firm(city="Ahwaz", shows_city=False)
    build_jobs.vacancy(firm, city="اهواز")

    assert "Ahvaz" not in client.get(f"/en/members/{firm.slug}/").text
    assert client.get("/members/", {"q": "اهواز"}).context["count"] == 0
    assert client.get("/api/v1/firms", {"city": "Ahvaz"}).json()["rows"] == []


@either_script
def test_site_search_finds_city(client, city):
    build_trainings.course(city="اهواز", title_en="Weaving")
    build_jobs.vacancy(city="Ahvaz", title_en="Welder")
    refresh_entries()

    text = shown(client.get("/en/search/", {"q": city})).one("main").text

    assert "Weaving" in text
    assert "Welder" in text


def test_both_names_of_every_city_agree():
    rows = [line.split("\t") for line in FILE.read_text(encoding="utf-8").splitlines()]

    assert rows
    assert [row for row in rows if canonical_city(row[0]) != canonical_city(row[1])] == []


@either_script
def test_directory_merges_spellings(client, city):
    for typed in CITIES:
        build_firms.firm(city=typed)

    page = shown(client.get("/en/members/", {"city": city}))

    assert page.one(id="res").text == "2 of 3 firms"
    assert texts(page.all("details", name="filter")[0], "bdi") == ["Ahvaz", "Dezful"]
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
    assert texts(shown(response).all("details", name="filter")[1], "bdi") == ["Ahvaz", "Dezful"]
    assert len(client.get("/api/v1/jobs", {"city": city}).json()["rows"]) == 2


@either_script
def test_courses_merge_spellings(client, city):
    for typed in CITIES:
        build_trainings.course(city=typed, title_en="Weaving")

    page = shown(client.get("/en/trainings/", {"city": city}))

    assert texts(page, "a").count("Weaving") == 2
    assert texts(page.one("select", name="city"), "option")[1:] == ["Ahvaz (2)", "Dezful (1)"]
