"""A percent is the same wherever it stands: differences are those of shown figures, only what is complete is 100."""

import re
from decimal import Decimal

import pytest
from django.urls import reverse

from tests import build
from tests.reports.build_year import even_year
from tests.reports.shown import shown

pytestmark = pytest.mark.django_db
PLAN, PLANS = "/en/progress/1403/plans/1/", "/en/progress/1403/plans/"
EVERYWHERE = (
    "/en/progress/1403/",
    PLAN,
    PLANS,
    "/en/",
    "/en/progress/",
    "/en/progress/compare/",
    "/en/progress/1403/badge.svg",
    "/en/progress/1403/plans/1/badge.svg",
)


def headline(client, address):
    """The verified percent, and how far it is from the plan."""
    page = shown(client.get(address))
    return page.one(id="figures").one(class_="figure").text, page.one(id="h-curve").text


def test_the_shown_difference_is_that_of_the_shown_figures(client):
    """100 − 93.55 is 6.45, which by itself would be shown as 6.5."""
    build.year(state="closed")
    even_year(["100"], ["93.55"])

    assert headline(client, PLAN) == ("93.6%", "Work ended the year 6.4 points short")
    slipped = shown(client.get(PLANS)).one("section", id="slipped")
    assert "−6.4" in slipped.text
    assert "−6.5" not in slipped.text


def test_every_row_of_the_curve_s_table_adds_up(client):
    even_year(["33.33", "66.67"], ["33.33", "77.77"])

    for address in (PLANS, PLAN):
        _head, *rows = shown(client.get(address)).one(id="months").rows()
        figures = [[Decimal(cell.replace("−", "-")) for cell in row[1:]] for row in rows if row[3] != "—"]
        assert len(figures) == 1
        assert [row for row in figures if row[2] - row[0] != row[3]] == []


def test_what_is_not_complete_is_nowhere_a_hundred_nor_as_planned(client):
    build.year(state="closed")
    even_year(["100"], ["99.96"])

    assert headline(client, PLAN) == ("99.9%", "Work ended the year 0.1 points short")
    for address in EVERYWHERE:
        page = client.get(address).content.decode()
        text = re.sub(r"<[^>]+>", " ", page)
        assert "; as planned" not in text, address
        assert not re.search(r"[Vv]erified\s+100", text), address
        assert ("99.9" in text) == (address != "/en/progress/"), address
    assert ",100,99.96,99.96," in client.get("/en/progress/1403/report.csv").content.decode().replace("100.00", "100")


def test_what_is_behind_by_less_than_a_tenth_is_not_as_planned(client):
    """By 31 Shahrivar 186 of 366 days are over: 50.82 percent are planned."""
    even_year(["100"], ["50.80"])

    assert headline(client, f"{PLAN}?as_of=1403-06-31") == ("50.8%", "Work is on track")


def test_the_progress_desk_writes_the_same_percents(client, facilitator):
    even_year(["100"], ["99.96"])
    client.force_login(facilitator)

    page = shown(client.get(reverse("admin:actionplans_progress_desk"), {"as_of": "1403-12-30", "show": "all"}))

    assert "۹۹٫۹٪ برنامه‌ای ۱۰۰٫۰٪" in page.text.replace("\u200f", "")
