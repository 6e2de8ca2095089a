"""A day that is read can be dated: Persian pages leave out their own year, English ones none."""

import re

import pytest

from persian.jalali import GREGORIAN_EN
from tests.reports.build_year import day, small_year
from tests.reports.shown import section, shown
from tests.support import build

pytestmark = pytest.mark.django_db
UNDATED = re.compile(rf"(?<![\d.])\d{{1,2}} (?:{'|'.join(GREGORIAN_EN)})\b(?! \d{{4}})")


def test_a_decision_of_a_later_year_bears_its_year_on_the_page_of_the_earlier_one(client):
    made = small_year()
    for adopted_on in (day(9, 27, 1405), day(9, 26)):
        build.adopted_decision(build.agenda_item(made.meeting), adopted_on=adopted_on)

    text = section(client.get("/progress/1403/"), "decisions").text

    assert "۲۷ آذر ۱۴۰۵" in text
    assert "۲۶ آذر" in text
    assert "۲۶ آذر ۱۴۰۳" not in text


def test_english_days_of_a_past_year_bear_it(client):
    small_year()
    pages = {url: shown(client.get(url)) for url in ("/en/", "/en/progress/1403/", "/en/progress/1403/plans/1/")}
    assert any(page.all(class_="plot") for page in pages.values())

    for address, page in pages.items():
        for plot in page.all(class_="plot"):  # the page's title names the year
            assert "2024/25" in page.one("title").text
            plot.children = []
        text = page.text
        assert re.search(r"\d (?:May|March|July|June|September) 202[45]", text), address
        assert UNDATED.findall(text) == [], address


def test_the_home_page_is_of_no_year_and_says_it_with_every_day(client):
    small_year()

    text = shown(client.get("/")).text

    assert re.findall(r"[۰-۹]+ (?:فروردین|خرداد|تیر|شهریور|مهر|اسفند)\b(?! ۱۴)", text) == []
