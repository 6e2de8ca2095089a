"""The ways to a period's report: a year's page, a meeting's pages, the website's copy and Help."""

import re

import pytest
from django.utils import translation

from cluster_portal.help_search import search_guides
from core import static_copy
from council.models import Meeting
from tests.reports.build_year import at, day, small_year
from tests.support import build
from tests.support.screens import links
from tests.support.static_copy import make_copy

pytestmark = pytest.mark.django_db
SLIDES = "Slides: progress since the previous meeting"
QUARTERS = [
    ("1403-01-01", "1403-03-31"),
    ("1403-04-01", "1403-06-31"),
    ("1403-07-01", "1403-09-30"),
    ("1403-10-01", "1403-12-30"),
]


@pytest.fixture
def year():
    return small_year()


def quarters_linked(response):
    return re.findall(r"/1403/state\.pdf\?from=([\d-]+)&amp;as_of=([\d-]+)", response.text)


def test_year_page_links_to_each_quarter(client, year):
    response = client.get("/en/progress/1403/")

    assert quarters_linked(response) == QUARTERS
    assert "Quarterly report: Winter 2024–2025" in response.text


def test_year_page_offers_its_days_slides_and_picture(client, year):
    found = links(client.get("/en/progress/1403/?as_of=1403-07-15").text).values()

    assert "/en/progress/1403/state-slides.pdf?as_of=1403-07-15" in found
    assert "/en/progress/1403/state.png?as_of=1403-07-15" in found


def test_running_quarter_is_not_linked(client, year, time_machine):
    time_machine.move_to(at(day(9, 30)).timestamp())

    assert quarters_linked(client.get("/en/progress/1403/")) == QUARTERS[:2]


def test_earlier_day_links_to_no_later_quarter(client, year):
    assert quarters_linked(client.get("/en/progress/1403/?as_of=1403-07-15")) == QUARTERS[:2]


def test_meetings_pages_link_to_its_slides(client, year, facilitator):
    meeting = build.meeting(2, held_on=day(6, 31))
    address = "/en/progress/1403/state-slides.pdf?period=meeting&meeting=1403-02"
    assert links(client.get("/en/council/meetings/1403-02/").text)[SLIDES] == address

    client.force_login(facilitator)

    assert links(client.get(f"/en/admin/council/meeting/{meeting.pk}/board/").text)[SLIDES] == address


def test_cancelled_meeting_has_no_link(client, year, facilitator):
    meeting = build.meeting(2, state=Meeting.State.CANCELLED)
    client.force_login(facilitator)

    assert SLIDES not in links(client.get("/en/council/meetings/1403-02/").text)
    assert SLIDES not in links(client.get(f"/en/admin/council/meeting/{meeting.pk}/board/").text)


def test_public_page_has_no_link_before_plans(client):
    build.meeting(1, year=build.year(1403, state="planning"))

    assert SLIDES not in links(client.get("/en/council/meetings/1403-01/").text)


def test_sitemap_has_no_status_file(client, year):
    text = client.get("/sitemap-years.xml").text

    assert "/progress/1403/" in text
    assert "state" not in text


@pytest.mark.parametrize(
    ("address", "is_copied"),
    [
        ("1403/state.pdf?from=1403-10-01&as_of=1403-12-30", True),
        ("1403/state.pdf?from=1403-10-01&as_of=1403-10-30", False),
        ("1403/state.pdf?from=1403-10-01&as_of=1403-12-30&funder=bank", False),
        ("1403/state.pdf?from=never&as_of=1403-12-30", False),
        ("1403/state.pdf?period=q4", False),
        ("1403/state.docx?from=1403-10-01&as_of=1403-12-30", False),
        ("1403/state-slides.pdf", False),
        ("1403/state.png", False),
        ("1405/state.pdf?from=1405-10-01&as_of=1405-12-29", False),
    ],
)
def test_only_finished_quarters_are_copied(address, is_copied):
    assert static_copy.is_copied(f"/progress/{address}") is is_copied


@pytest.mark.long
def test_website_copy_links_to_its_quarters(year):
    build.meeting(2, held_on=day(6, 31))
    names = [f"state-{first}-{last}.pdf" for first, last in QUARTERS]

    copy = make_copy()

    assert copy.pages["en/progress/1403/index.html"].xpath("//a[contains(., 'Quarterly')]/@href") == names
    assert copy.faults() == []
    assert copy.containing(SLIDES) == []


@pytest.mark.parametrize(
    ("language", "word"),
    [
        ("en", "quarter"),
        ("en", "slides"),
        ("en", "funder"),
        ("en", "PowerPoint"),
        ("fa", "گزارش فصلی"),
        ("fa", "سه‌ماهه"),
        ("fa", "اسلاید"),
        ("fa", "تأمین‌کننده"),
        ("fa", "پاورپوینت"),
    ],
)
def test_help_search_finds_the_guide(language, word):
    with translation.override(language):
        assert "periods" in [match.name for match in search_guides(word)][:2]
