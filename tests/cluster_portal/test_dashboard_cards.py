"""How the dashboards get “Coming up” and “Recent activity”, and for whom each is cached."""

import datetime as dt

import pytest
import time_machine
from django.core.cache import caches
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from accounts.models import User
from council.models import Seat
from filing.services import record_change
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.notices import build_notices
from tests.reach import build_reach
from tests.reports.shown import shown
from tests.support import build
from tests.support.dashboard_lists import CARDS, COMING_UP, RECENT, events_in, in_days, lines_in, signed_in

pytestmark = pytest.mark.django_db
BOTH_LINKS = [("Coming up", COMING_UP), ("Recent activity", RECENT)]


@pytest.fixture
def cached(settings, stopped_clock):
    settings.CACHE_PAGES = True
    yield
    caches["views"].clear()


def cards_place(response):
    return shown(response).one("div", class_="dashboard-cards")


def test_dashboard_only_links_the_cards(desk):
    build.action_item(text="Write the report", due_on=in_days(3))

    response = desk.get("/en/admin/")

    assert cards_place(response).attributes["data-cards"] == CARDS
    assert cards_place(response).one("noscript").links() == BOTH_LINKS
    assert "Write the report" not in response.text


def test_member_gets_her_own_cards(council_member):
    build.seat(user=council_member)
    build.action_item(text="Write the report", due_on=in_days(3))
    build_reach.visit(build_firms.firm(), follow_up="Ask", follow_up_on=in_days(2))
    client = signed_in(council_member)

    place = cards_place(client.get("/en/council/desk/"))
    cards = client.get(place.attributes["data-cards"])

    assert place.one("noscript").links() == BOTH_LINKS
    assert events_in(cards) == [("Write the report", "Action item due")]
    assert shown(cards).one("section").attributes["class"] == "card"


def test_seat_without_role_gets_none():
    holder = build.user()
    build.seat(user=holder, role=Seat.Role.OBSERVER)

    assert "data-cards" not in signed_in(holder).get("/en/council/desk/").text


def test_empty_portal_has_no_cards(desk):
    assert desk.get(CARDS).content == b""


def test_quiet_portal_keeps_the_links(desk, facilitator):
    record_change(build_ideas.idea(), by=facilitator, old="", new="submitted")

    page = shown(desk.get(CARDS))

    assert page.all("section") == []
    assert page.links() == BOTH_LINKS


@pytest.mark.usefixtures("cached")
def test_same_role_shares_no_cache(facilitator, staff):
    colleague = build.user(is_staff=True)
    colleague.groups.set(facilitator.groups.all())
    firm = build_firms.representative(user=facilitator).firm
    visit = build_reach.visit(firm, by=staff, follow_up="Ask", follow_up_on=in_days(2))
    record_change(visit, by=staff, old="", new="recorded")
    colleagues_client = signed_in(colleague)
    own_client = signed_in(facilitator)

    first = colleagues_client.get(CARDS)
    second = own_client.get(CARDS)

    assert len(events_in(first)) == 1
    assert lines_in(first) == [("Visits and calls", 1)]
    assert events_in(second) == []
    assert lines_in(second) == []


@pytest.mark.usefixtures("cached")
def test_cards_are_cached_until_a_write(desk):
    build.action_item(due_on=in_days(3))
    record_change(build_ideas.idea(), by=None, old="", new="submitted")
    desk.get(CARDS)

    with CaptureQueriesContext(connection) as queries:
        desk.get(CARDS)
    read_again = [query["sql"] for query in queries if "statechange" in query["sql"] or "actionitem" in query["sql"]]
    record_change(build_ideas.idea(), by=User.objects.create(email="other@example.org"), old="", new="submitted")

    assert read_again == []
    assert lines_in(desk.get(CARDS)) == [("Ideas submitted", 2)]


@pytest.mark.usefixtures("cached")
def test_ended_gathering_leaves_cached_card(facilitator):
    notice = build_notices.notice(day=1, ends_at=dt.time(11, 30))
    almost_over = timezone.make_aware(dt.datetime.combine(notice.held_on, dt.time(11, 20)))

    with time_machine.travel(almost_over.astimezone(dt.UTC), tick=False) as clock:
        desk = signed_in(facilitator)
        before = events_in(desk.get(CARDS))
        clock.shift(dt.timedelta(minutes=20))
        after = events_in(desk.get(CARDS))

    assert len(before) == 1
    assert after == []
