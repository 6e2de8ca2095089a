"""Queries in the form of a question, and queries that name a year."""

import pytest

from search.indexing import refresh_entries
from tests.search.build_search import world
from tests.support import build

pytestmark = pytest.mark.django_db
FIRST_RESULTS = {
    "how much money was spent": "/progress/1403/money/",
    "چقدر پول خرج شده است؟": "/progress/1403/money/",
    "چند شغل ایجاد شده": "/progress/1403/firms/",
    "How many jobs were created?": "/progress/1403/firms/",
    "which plan is delayed": "/progress/1403/plans/",
    "کدام برنامه عقب افتاده است": "/progress/1403/plans/",
    "who can join": "/joining/",
    "annual report 2023": "/progress/1402/",
    "annual report 2023/24": "/progress/1402/",
    "annual report 2024": "/progress/1403/",
    "گزارش سالانه ۱۴۰۲": "/progress/1402/",
    "بودجه سال ۱۴۰۲ چقدر بود": "/progress/1402/money/",
}


@pytest.fixture(autouse=True)
def two_years():
    world()
    build.year(1402, state="closed")
    refresh_entries()


def test_a_question_finds_its_page(client):
    pages = {text: client.get("/search/", {"q": text}).context for text in FIRST_RESULTS}

    assert {text: page["groups"][0]["items"][0]["url"] for text, page in pages.items()} == FIRST_RESULTS
    assert [text for text, page in pages.items() if page["is_partial"]] == []


def test_a_result_names_its_year_and_a_year_outside_the_programme_is_no_match(client):
    def search(text):
        return client.get("/en/search/", {"q": text})

    assert "(<mark>2023</mark>/24)" in search("annual report 2023").context["groups"][0]["items"][0]["title"]
    assert search("annual report 2011").context["is_partial"]
    assert "/progress/1390/" not in search("annual report 2011").text
