"""The way back from a record to its list."""

import pytest
from django.contrib import admin
from django.urls import reverse
from lxml import html

from cluster_portal.menu.last_list import menu_views
from tests.market import build_needs
from tests.support import build

pytestmark = pytest.mark.django_db
LIST, QUERY = "/en/admin/council/institution/", "?q=Bank&kind__exact=bank&o=-1"
DECISIONS = "/en/admin/council/decision/"
RECORD = f"{LIST}1/change/"


def come_back(client, path=LIST, *, previous=RECORD):
    """The query that the list ends on."""
    return follow_link(client, path, previous).wsgi_request.get_full_path().removeprefix(path)


def follow_link(client, path, previous=LIST):
    return client.get(path, headers={"Referer": f"http://testserver{previous}"}, follow=True)


def way_back(client, path):
    page = html.fromstring(follow_link(client, path).text)
    return [(link.text.strip(), link.get("href")) for link in page.find_class("way-back")]


@pytest.fixture
def clerk(staff_client):
    staff_client.get(LIST + QUERY)
    return staff_client


def test_every_list_takes_part():
    lists = {f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist" for model in admin.site._registry}
    assert lists - menu_views() == set()


@pytest.mark.parametrize("previous", [RECORD, f"{LIST}add/", f"{LIST}1/delete/"])
def test_record_returns_to_the_query(clerk, previous):
    follow_link(clerk, previous.replace("1", str(build.institution().pk)))
    assert come_back(clerk, previous=previous) == QUERY


def test_page_outside_the_admin_returns(staff_client):
    needs, record = "/en/admin/market/need/", f"/en/market/needs/mine/{build_needs.need().number}/"
    staff_client.get(needs + "?waits=all")
    staff_client.get(record)
    assert come_back(staff_client, needs, previous=record) == "?waits=all"


@pytest.mark.parametrize("previous", [LIST + QUERY, "/en/admin/", "/nowhere/", "[", "/en/admin/find/"])
def test_other_pages_open_it_afresh(clerk, previous):
    assert come_back(clerk, previous=previous) == ""


def test_bookmark_opens_it_afresh(clerk):
    assert clerk.get(LIST).status_code == 200


def test_link_with_its_own_query_wins(clerk):
    assert come_back(clerk, LIST + "?q=Other") == ""


def test_other_list_does_not_get_the_query(clerk):
    assert come_back(clerk, DECISIONS) == ""


@pytest.mark.parametrize("path", [LIST, "/en/admin/", LIST + "?q=" + "x" * 2000], ids=["cleared", "left", "too long"])
def test_query_is_forgotten(clerk, path):
    clerk.get(path)
    assert come_back(clerk) == ""


def test_popup_changes_nothing(clerk):
    clerk.get(DECISIONS + "?_popup=1")
    assert come_back(clerk) == QUERY


def test_next_user_starts_afresh(clerk, facilitator):
    clerk.force_login(facilitator)
    assert come_back(clerk) == ""


def test_record_of_another_list_links_back(staff_client):
    record = f"{DECISIONS}{build.decision().pk}/change/"
    staff_client.get(DECISIONS + "?q=1403")
    assert way_back(staff_client, record) == [("Back to “Decisions”", DECISIONS)]
    assert come_back(staff_client, DECISIONS, previous="/en/admin/council/meeting/1/board/") == "?q=1403"


def test_plan_links_back_to_all_plans(staff_client):
    plans = "/en/admin/actionplans/actionplan/"
    record = f"{plans}{build.plan().pk}/change/"
    staff_client.get(plans)
    assert way_back(staff_client, record) == [("Back to “All plans”", plans)]
    staff_client.get(reverse("admin:actionplans_planning"))
    assert way_back(staff_client, record) == []


def test_breadcrumb_is_not_repeated(clerk):
    assert way_back(clerk, f"{LIST}{build.institution().pk}/change/") == []


@pytest.mark.parametrize("referer", ["", f"https://mail.example{LIST}"])
def test_record_opened_by_its_url_has_no_way_back(clerk, referer):
    record = f"/en/admin/actionplans/actionplan/{build.plan().pk}/change/"
    assert "way-back" not in clerk.get(record, headers={"Referer": referer}).text
    assert way_back(clerk, record) == []


def test_cookie_is_deleted_with_same_site(clerk):
    assert clerk.get("/en/admin/").cookies["last_list"]["samesite"] == "Lax"


@pytest.mark.parametrize(("path", "title"), [("budget", "Budget"), ("progress", "Record progress")])
def test_screen_returns_to_its_year(staff_client, path, title):
    screen, record = f"/en/admin/actionplans/{path}/", f"/en/admin/actionplans/actionplan/{build.plan().pk}/budget/"
    staff_client.get(screen + "?year=1403")
    assert way_back(staff_client, record) == [(f"Back to “{title}”", screen)]
    assert come_back(staff_client, screen, previous=record) == "?year=1403"
