"""The view cache shares pages among readers with the same permissions, and never serves stale or personal content."""

import datetime as dt
from threading import Thread

import pytest
import time_machine
from django.contrib import messages
from django.contrib.auth.models import Permission
from django.core.cache import caches
from django.core.management import call_command
from django.db import connection, transaction
from django.http import HttpResponse
from django.middleware.csrf import get_token
from django.template import RequestContext, Template
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import path, reverse
from django.utils import timezone
from django.utils.translation import get_language

from accounts.models import User
from accounts.registries import waiting
from core.cache.caching import public_page
from core.cache.view_cache import MAX_RESPONSE_BYTES, shared_between_pages
from core.db.change_tracking import HOUSEKEEPING
from council.models import Cluster
from post.delivery import deliver_due
from post.models import Message
from post.services import send_later
from tests.market import build_needs
from tests.members import build_firms
from tests.reports.build_year import small_year
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db(transaction=True)
YEAR = "/progress/1403/"
RENDERED = []
LARGE = b"tag" * MAX_RESPONSE_BYTES


def with_cookie(request):
    response = HttpResponse()
    response.set_cookie("seen", "1")
    return response


def from_template(source):
    return lambda request: HttpResponse(Template(source).render(RequestContext(request)))


VIEWS = {
    "shared": from_template("{% if perms.council.view_decision %}drafts{% endif %}{{ user.is_authenticated }}"),
    "name": from_template("{{ user.email }}"),
    "filter": lambda request: HttpResponse(User.objects.filter(groups__user=request.user).count()),
    "session": lambda request: HttpResponse(request.session.get("basket", "")),
    "token": lambda request: HttpResponse(get_token(request)),
    "message": lambda request: HttpResponse(messages.info(request, "Saved.")),
    "outbox": lambda request: HttpResponse(Message.objects.count()),
    "cookie": with_cookie,
    "vary": lambda request: HttpResponse(headers={"Vary": "User-Agent"}),
    "no-store": lambda request: HttpResponse(headers={"Cache-Control": "no-store"}),
    "busy": lambda request: HttpResponse(status=429),
}


@public_page
def page(request, name):
    RENDERED.append(name)
    return VIEWS[name](request)


@shared_between_pages
def own_address(user):
    RENDERED.append("rows")
    return [getattr(user, "email", "nobody")]


def rows_page(request):
    return HttpResponse(own_address(request.user))


urlpatterns = [
    path("rows/", public_page(rows_page)),
    path("atomic/", public_page(transaction.atomic(rows_page))),
    path("<name>/", page),
]
own_views = pytest.mark.urls(__name__)


@pytest.fixture(autouse=True)
def clock(settings):
    settings.CACHE_PAGES = True
    RENDERED.clear()
    with time_machine.travel(timezone.localtime().replace(minute=0, second=0).astimezone(dt.UTC), tick=False) as clock:
        yield clock
    caches["views"].clear()


def reader(name, *permissions):
    user, client = User.objects.create(email=f"{name}@example.org"), Client()
    user.user_permissions.set(Permission.objects.filter(codename__in=permissions))
    client.force_login(user)
    return client


def test_the_second_signed_in_reader_gets_the_page_without_rendering_it():
    small_year()
    first, second = reader("first"), reader("second")

    for address in ("/", YEAR, f"{YEAR}plans/1/", "/members/"):
        rendered, cached = first.get(address), second.get(address)

        assert (bool(rendered.templates), cached.templates, cached.content) == (True, [], rendered.content), address
        assert "private" in cached["Cache-Control"]


@pytest.mark.engines
def test_a_write_shows_at_once():
    small_year()
    client = reader("first")
    client.get(YEAR)

    Cluster.objects.update(name="خوشه با نام تازه")

    assert "خوشه با نام تازه" in client.get(YEAR).text


@pytest.mark.engines
def test_a_page_made_from_settings_that_changed_meanwhile_is_not_served_again(client):
    """The middleware reads the cluster's row for a module's page before the view starts."""
    small_year()
    Cluster.objects.update(modules={"dues": True})
    address, pending = reverse("dues:totals"), ["خوشه با نام تازه"]

    def rename():
        Cluster.objects.update(name=pending.pop())
        connection.close()

    def rename_after_the_read(execute, sql, *arguments):
        result = execute(sql, *arguments)
        if pending and 'FROM "council_cluster"' in sql:
            writer = Thread(target=rename)
            writer.start()
            writer.join()
        return result

    with connection.execute_wrapper(rename_after_the_read):
        during = client.get(address)

    assert ["خوشه با نام تازه" in page.text for page in (during, client.get(address))] == [False, True]


def test_a_draft_that_staff_opened_stays_hidden_from_others(client):
    draft = build.plan()
    address = f"/progress/{draft.year.year}/plans/{draft.number}/"
    staff, member = reader("staff", "view_actionplan"), reader("member")

    assert [one.get(address).status_code for one in (staff, member, client)] == [200, 404, 404]


def test_language_and_parameters_are_part_of_the_key(client):
    small_year()

    assert len({client.get(address).content for address in (YEAR, f"/en{YEAR}", f"{YEAR}?as_of=1403-06-31")}) == 3


@own_views
def test_readers_share_a_page_only_with_their_like(client):
    readers = [reader("a", "view_decision"), reader("b"), client, reader("c", "view_decision"), reader("d"), Client()]

    assert [one.get("/shared/").text for one in readers] == ["draftsTrue", "True", "False"] * 2
    assert len(RENDERED) == 3


@own_views
def test_nothing_personal_is_stored():
    first, second = reader("first"), reader("second")
    personal = sorted(VIEWS.keys() - {"shared"})

    for name in personal:
        first.get(f"/{name}/")
        second.get(f"/{name}/")
        first.cookies.pop("messages", None)
        second.cookies.pop("messages", None)

    assert sorted(personal * 2) == RENDERED
    assert [one.get("/name/").text for one in (first, second)] == ["first@example.org", "second@example.org"]


@own_views
def test_a_reader_with_a_pending_message_and_a_post_bypass_the_cache(client):
    other = Client()
    other.get("/message/")

    client.get("/shared/")
    other.get("/shared/")
    client.post("/shared/")

    assert RENDERED.count("shared") == 3


@own_views
def test_a_page_is_rendered_again_after_midnight(client, clock):
    clock.move_to(dt.datetime(2030, 1, 1, 20, 29, 59, tzinfo=dt.UTC))  # a second before midnight in Tehran
    client.get("/shared/")
    clock.shift(1)
    client.get("/shared/")

    assert len(RENDERED) == 2


@pytest.mark.engines
def test_a_page_outlives_the_workers_rounds_until_the_full_hour(client, clock):
    small_year()
    call_command("tick")
    client.get(YEAR)

    clock.shift(dt.timedelta(minutes=59))
    send_later(key="news", channel="mail", to="a@example.org", subject="News", body="Text")
    call_command("tick")
    deliver_due()
    caches["default"].set("attempts", 1)
    Client().session.save()
    with CaptureQueriesContext(connection) as queries:
        assert (client.get(YEAR).templates, len(queries)) == ([], 1)

    clock.shift(dt.timedelta(minutes=1))
    assert client.get(YEAR).templates


@pytest.mark.engines
def test_deadlines_show_as_they_pass_without_the_scheduler(client, clock):
    need = build_needs.need(ends_in=dt.timedelta(minutes=10), title="Routers")
    course, lapses = build_trainings.course(seats=1), timezone.now() + dt.timedelta(minutes=20)
    build_trainings.enrolment(course, state="offered", offered_until=lapses)

    def shown_at(moment):
        clock.move_to(moment)
        return "Routers" in client.get("/en/market/").text, "1 place left" in client.get("/en/trainings/").text

    moments = [moment - dt.timedelta(seconds=before) for moment in (need.deadline, lapses) for before in (1, 0)]
    assert list(map(shown_at, moments)) == [(True, False), (False, False), (False, False), (False, True)]
    assert shown_at(moments[0]) == (True, False), "The clock was set back"


def test_pages_share_a_years_rows_and_stay_the_same(client, settings):
    small_year()
    client.get("/")

    with CaptureQueriesContext(connection) as queries:
        shared = client.get(YEAR).text
        assert queries
        assert not [one for one in queries if "actionplans_payment" in one["sql"] or "council_cluster" in one["sql"]]

    settings.CACHE_PAGES = False
    assert client.get(YEAR).text == shared


@own_views
def test_rows_are_shared_neither_with_signed_in_readers_nor_with_a_transaction(client):
    member = reader("a")

    assert [one.get(f"/rows/?{n}").text for n, one in enumerate([client, member, client])] == [
        "nobody",
        "a@example.org",
        "nobody",
    ]
    assert len(RENDERED) == 2
    client.get("/atomic/")
    assert len(RENDERED) == 3


def test_pending_tasks_are_counted_once_for_each_user_language_and_version(monkeypatch):
    runs = []
    monkeypatch.setattr(waiting, "_providers", [])
    monkeypatch.setattr(waiting, "_cacheable", set())
    waiting.register(1, lambda user: runs.append((user, get_language())) or [], is_cacheable=True)
    waiting.register(2, lambda user: RENDERED.append("live") or [])
    clients = {build.user(is_staff=True, is_superuser=True): Client() for _ in range(2)}
    for user, client in clients.items():
        client.force_login(user)
    first, second = clients

    for user, url in [(first, "/admin/"), (first, "/admin/"), (second, "/admin/"), (first, "/en/admin/")]:
        clients[user].get(url)
    build_firms.firm()
    clients[first].get("/admin/")

    assert (runs, len(RENDERED)) == ([(first, "fa"), (second, "fa"), (first, "en"), (first, "fa")], 5)


def test_cached_pending_tasks_equal_fresh_ones_and_read_only_content():
    small_year()
    user = build.user(is_staff=True, is_superuser=True)

    with CaptureQueriesContext(connection) as queries:
        for provider in waiting._cacheable:
            provider(user)

    assert queries
    assert [table for query in queries for table in HOUSEKEEPING if table in query["sql"]] == []
    assert waiting.items_for(user, "1") == waiting.items_for(user, "1") == waiting.items_for(user)


@own_views
@pytest.mark.parametrize(("kind", "renderings"), [("text/html", 2), ("application/pdf", 1)])
def test_only_a_pdf_is_compressed_to_fit(monkeypatch, kind, renderings):
    monkeypatch.setitem(VIEWS, "large", lambda request: HttpResponse(LARGE, content_type=kind))
    client = reader("first")

    assert client.get("/large/").content == LARGE
    assert client.get("/large/").content == LARGE
    assert len(RENDERED) == renderings
