"""A percent is the same wherever it stands: differences are those of shown figures, only what is complete is 100."""

import re
from decimal import Decimal

import pytest
from django.urls import reverse

from tests.reports.build_year import day, even_year
from tests.reports.shown import late_plans, shown
from tests.support import build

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
    return shown(client.get(address)).one(class_="answer-figures").text


def test_the_shown_difference_is_that_of_the_shown_figures(client):
    """100 − 83.55 is 16.45, which by itself would be shown as 16.5."""
    plan = build.plan()
    build.activity(plan, reported=Decimal("83.55"), as_of=build.LAST_DAY_1403, finish=day(12, 29))
    build.approve(plan)

    [late] = late_plans(client.get(PLANS))

    assert "83.6%" in late
    assert "16.4 points behind" in late


def test_what_is_not_complete_is_nowhere_a_hundred_nor_as_planned(client):
    build.year(state="closed")
    even_year(["100"], ["99.96"])

    assert headline(client, PLAN) == "99.9% done"
    for address in EVERYWHERE:
        page = client.get(address).content.decode()
        text = re.sub(r"<[^>]+>", " ", page)
        assert "; as planned" not in text, address
        assert not re.search(r"([Vv]erified|Done)\s+100|100% done", text), address
        assert "99.9" in text, address
    assert ",100,99.96,99.96," in client.get("/en/progress/1403/report.csv").content.decode().replace("100.00", "100")


def test_the_progress_desk_writes_the_same_percents(client, facilitator):
    even_year(["100"], ["99.96"])
    client.force_login(facilitator)

    url = reverse("admin:actionplans_progress_desk")
    page = shown(client.get(url, {"as_of": "1403-12-30", "plan": "1"}, follow=True))

    assert "۹۹٫۹٪" in page.text.replace("\u200f", "")
