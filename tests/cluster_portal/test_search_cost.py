"""The header's search asks the tables first, and only then who may see their rows."""

import pytest
from django.contrib import admin
from django.db import connection
from django.test.utils import CaptureQueriesContext

from cluster_portal.dashboard import search
from market.admin.needs import NeedAnswerAdmin
from market.models import NeedAnswer
from tests.support import build
from tests.support.world import make_world

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module", autouse=True)
def world(shared_cast):
    make_world(shared_cast)


@pytest.fixture
def superuser():
    return build.user(is_staff=True, is_superuser=True)


def find(client, typed):
    return {part.title: part for part in client.get("/en/admin/find/", {"q": typed}).context["found"]}


def count_queries(client, typed):
    with CaptureQueriesContext(connection) as queries:
        find(client, typed)
    return len(queries)


def keys_of(rows):
    return set(rows.values_list("pk", flat=True))


@pytest.mark.parametrize("role", ["superuser", "facilitator", "supervisor"])
def test_visible_rows_are_the_lists(rf, request, role):
    asking = rf.get("/")
    asking.user = request.getfixturevalue(role)
    lists = [one for one in admin.site._registry.values() if hasattr(one, "get_visible_rows")]
    differing = [one for one in lists if keys_of(one.get_visible_rows(asking)) != keys_of(one.get_queryset(asking))]
    assert lists
    assert differing == []


def test_visible_rows_are_ordered(rf, superuser):
    """An aggregate drops a model's order, and PostgreSQL then shows any five of the matches."""
    asking = rf.get("/")
    asking.user = superuser
    lists = [one for one in admin.site._registry.values() if hasattr(one, "get_visible_rows") and one.opts.ordering]
    assert [one for one in lists if not one.get_visible_rows(asking).ordered] == []


@pytest.mark.parametrize("most_keys", [0, search.MOST_KEYS])
def test_hidden_match_is_not_shown(client, superuser, monkeypatch, most_keys):
    monkeypatch.setattr(search, "MOST_KEYS", most_keys)
    answer = NeedAnswer.objects.first()
    client.force_login(superuser)
    urls = [row.url for part in find(client, answer.need.title).values() for row in part.rows]
    assert f"/en/admin/market/need/{answer.need_id}/change/" in urls
    assert [url for url in urls if "/needanswer/" in url] == []


def test_many_matches_keep_the_order(client, superuser, monkeypatch):
    plan = build.plan()
    for number in range(8, 0, -1):
        build.activity(plan, number=number, title=f"Zebra {number}")
    monkeypatch.setattr(search, "MOST_KEYS", 2)
    client.force_login(superuser)
    found = find(client, "zebra")["Activities"]
    assert [row.title[-7:] for row in found.rows] == ["Zebra 1", "Zebra 2", "Zebra 3", "Zebra 4", "Zebra 5"]
    assert found.more


def test_no_match_asks_no_visibility(client, superuser, monkeypatch):
    monkeypatch.setattr(NeedAnswerAdmin, "get_queryset", lambda *_arguments: pytest.fail("It was asked."))
    client.force_login(superuser)
    assert find(client, "zebra") == {}


def test_queries_do_not_grow_with_titles(client, superuser):
    client.force_login(superuser)
    find(client, "zebra")
    before = count_queries(client, "zebra")
    for number in (1411, 1412):
        year = build.year(number, state="planning")
        build.meeting(1, year.start, year=year)
    find(client, "zebra")
    assert count_queries(client, "zebra") == before
