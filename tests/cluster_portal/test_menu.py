"""The admin's frame: badges, the header, and the look that all lists share."""

import re

import pytest
from django.urls import reverse

from accounts.registries import waiting
from accounts.registries.waiting import Kind, WaitingItem
from tests.support import build
from tests.support.crawling import Crawl, Drawing, Visitor
from tests.support.dead_ends import DeadEnds

pytestmark = pytest.mark.django_db


def opened(client, user, path):
    client.force_login(user)
    return client.get(path)


def test_badges_count_awaited_replies_on_their_entry_and_group(client, staff, monkeypatch):
    items = [
        WaitingItem(2, "applications", "/en/admin/members/firm/review/#h-firms", kind=Kind.PERSON),
        WaitingItem(3, "changes", "/en/admin/members/firm/review/#h-changes", kind=Kind.PERSON),
        WaitingItem(4, "a page of the ⋯ menu", "/en/admin/trainings/enrolment/?x", kind=Kind.PERSON),
        WaitingItem(0, "ideas", "/en/admin/ideas/idea/?waits=new", kind=Kind.PERSON),
        WaitingItem(9, "late", "/en/admin/council/actionitem/?due=late", kind=Kind.LATE),
    ]
    monkeypatch.setattr(waiting, "_providers", [(1, lambda user: items)])
    expected = {"members": "5", "admin:members_review_queue": "5", "admin:trainings_course_changelist": "4"}

    dashboard = opened(client, staff, "/en/admin/").text

    assert dict(re.findall(r'data-badge="([^"]+)">(\d+)<', dashboard)) == expected
    assert client.get("/en/admin/badges/").json() == expected
    assert 'data-badges="/en/admin/badges/"' in client.get("/en/admin/help/").text


def test_the_header_leads_to_the_site_and_to_this_page_in_the_other_language(client, supervisor):
    page = opened(client, supervisor, "/admin/council/decision/?q=x").text
    always_visible = page.partition('id="user-tools"')[2].partition("<details")[0]

    assert re.findall(r'href="([^"]+)"', always_visible) == ["/", "/en/admin/council/decision/?q=x"]


def test_the_list_of_the_one_cluster_opens_it(client, staff):
    cluster = build.cluster()

    answer = opened(client, staff, "/admin/council/cluster/")

    assert answer.url == reverse("admin:council_cluster_change", args=[cluster.pk])


def test_an_empty_list_offers_the_first_step_to_those_who_can_take_it(client, facilitator, supervisor):
    def offered(user, path):
        state = (
            opened(client, user, f"/en/admin/{path}").text.partition('<div class="empty">')[2].partition("</div>")[0]
        )
        return re.search(r"<h2>\s*(.*?)\s*</h2>", state)[1], re.findall(r'href="([^"]+)"', state)

    assert offered(facilitator, "council/agreement/") == ("Nothing here yet", ["/en/admin/council/agreement/add/"])
    assert offered(supervisor, "council/agreement/") == ("Nothing here yet", [])
    assert offered(supervisor, "council/agendaitem/") == ("Nothing here yet", ["/en/admin/council/meeting/"])
    assert offered(facilitator, "council/agreement/?q=x") == ("Nothing matches “x”", ["?"])


def test_a_related_row_is_linked_only_for_those_who_may_open_it(client, supervisor, administrator):
    entry = build.entry(build.activity(build.plan()), by=build.user("مریم احمدی"))
    path = reverse("admin:actionplans_progressentry_change", args=[entry.pk])
    pages = [opened(client, user, path).text for user in (supervisor, administrator)]

    assert ["مریم احمدی" in page for page in pages] == [True, True]
    assert [bool(re.search(r"/accounts/user/\d+/change/", page)) for page in pages] == [False, True]


def test_the_council_page_is_offered_to_seat_holders_only(client, supervisor):
    assert "/council/desk/" not in opened(client, supervisor, "/admin/").text
    build.seat(user=supervisor)
    assert "/council/desk/" in opened(client, supervisor, "/admin/").text


def test_the_crawl_sees_a_link_and_a_button_that_are_refused(client, supervisor, monkeypatch):
    """Negative control of ``tests/support/dead_ends.py``."""
    crawl = Crawl("supervisor", Visitor(client, supervisor, monkeypatch), Drawing(monkeypatch), lambda *_given: [])
    page, users = crawl.visitor.ask("get", "/admin/help/"), "/admin/accounts/user/"
    page.links = [(users, "admin:accounts_user_changelist")]
    page.content = f'<main><form method="post" action="{users}"><button>Go</button></form></main>'.encode()
    crawl.letters["admin:accounts_user_changelist"] = "xx"
    dead_ends = DeadEnds(crawl)

    dead_ends.note("admin:help", page)

    assert dead_ends.found() == [
        f"supervisor at /admin/help/: the link to {users} is refused: is forbidden",
        f"supervisor at /admin/help/: the button  to {users} is refused: is forbidden",
    ]
