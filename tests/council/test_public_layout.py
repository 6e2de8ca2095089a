"""What the council's overview, lists and detail pages lead with, and what they leave out."""

import datetime as dt

import pytest

from core.public_filters import filter_context
from persian.jalali import today
from tests.reports.shown import section, shown, texts
from tests.support import build

pytestmark = pytest.mark.django_db
COUNCIL, REGISTER, DECISION = "/en/council/", "/en/council/decisions/", "/en/council/decisions/1403-01-01/"
MENUS = [("kind", "Kind", {"a": "A", "b": "B"})]


def test_text_is_the_heading(client):
    build.adopted_decision(text_en="x" * 200)
    assert texts(shown(client.get(DECISION)), "h1") == ["x" * 200]


def test_long_text_is_a_card(client):
    build.adopted_decision(text_en="x" * 201)
    page = shown(client.get(DECISION))
    assert "1403/01-01" in page.one("h1").text
    assert page.one(id="text").text == "x" * 201


@pytest.mark.parametrize(("state", "is_shown"), [("confirmed", False), ("published", True)])
def test_item_title_waits_for_minutes(client, state, is_shown):
    build.adopted_decision(build.agenda_item(build.meeting(1, state=state), title="Auditor"))
    assert ("Auditor" in client.get(DECISION).text) is is_shown


@pytest.mark.parametrize("path", [COUNCIL, REGISTER, DECISION])
def test_confidential_shows_only_number(client, path):
    item = build.agenda_item(build.meeting(1, state="published"), title="Auditor")
    votes = {"electors": [], "for": 7, "present": 7, "voting": 9, "needed": 6}
    build.adopted_decision(item, text="Secret text", source=None, snapshot=votes, confidential_until=today())
    page = shown(client.get(path)).text
    assert "1403/01-01" in page
    assert [words for words in ("Secret text", "Auditor", "7 for", "7 of 9") if words in page] == []


def test_superseded_decision_says_so(client):
    build.adopted_decision(supersedes=build.adopted_decision())
    assert texts(section(client.get(DECISION), "vote"), class_="figure") == ["Superseded"]
    assert texts(section(client.get(REGISTER), "list"), class_="st") == ["Superseded"]


@pytest.mark.parametrize(
    ("state", "days", "leads"), [("called", 0, "Next"), ("called", -1, "Last"), ("draft", 1, "Last")]
)
def test_strip_leads_with_a_meeting(client, state, days, leads):
    build.meeting(1, state="published")
    build.meeting(2, state=state, held_on=today() + dt.timedelta(days=days))
    assert section(client.get(COUNCIL), "figures").text.startswith(f"{leads} meeting")


def test_two_seats_are_one_vote(client):
    build.rule()
    for person in ("Sara", "Sara", "Reza", "Mina"):
        build.seat(person)
    build.seat("Ali", is_voting=False)
    assert section(client.get(COUNCIL), "figures").text == "3 voting members The quorum is 2"


def test_no_seats_no_strip_or_folds(client):
    build.rule()
    page = shown(client.get(COUNCIL)).one("main")
    assert page.all(class_="key-figures") == []
    assert page.all("details") == []


def test_short_list_has_no_filters():
    assert filter_context(MENUS, {}, 9)["filters"] == []
    assert len(filter_context(MENUS, {}, 10)["filters"]) == 1


def test_filter_links_keep_the_others():
    [menu] = filter_context(MENUS, {"kind": "a", "q": "R&D"}, 0)["filters"]
    assert [option["url"] for option in menu["options"]] == ["?q=R%26D", "?q=R%26D&kind=b"]
