"""The addresses for machines."""

from datetime import UTC, datetime, timedelta

import pytest
import time_machine
from django.core.management import call_command
from django.db import OperationalError, connection


def test_healthz_answers_without_the_database(client, django_assert_num_queries, db):
    with django_assert_num_queries(0):
        response = client.get("/healthz")

    assert (response.status_code, response.json()) == (200, {"status": "ok"})
    assert "no-store" in response.headers["Cache-Control"]


def test_readyz_asks_the_database_one_question(client, db, django_assert_num_queries):
    with django_assert_num_queries(1):
        response = client.get("/readyz")

    wanted = {"status": "ok", "database": "ok", "worker": "silent", "worker_seen_at": None}
    assert (response.status_code, response.json()) == (200, wanted)


def test_readyz_and_the_desk_say_when_the_worker_was_last_at_work(client, staff):
    """«سرویس پس‌زمینه متوقف شده است» counts one only while it stands still."""

    def seen(moment):
        with time_machine.travel(moment, tick=False):
            client.force_login(staff)
            desk = {item.title: item for item in client.get("/admin/").context["waiting"]}
            item = desk["سرویس پس‌زمینه متوقف شده است"]
            return client.get("/readyz").json()["worker"], item.count, "۱۴۰۳، ۱۵:۳۰" in item.hint

    noon = datetime(2024, 5, 15, 12, 0, tzinfo=UTC)
    with time_machine.travel(noon, tick=False):
        call_command("worker", once=True)

    assert seen(noon + timedelta(minutes=2)) == ("ok", 0, True)
    assert seen(noon + timedelta(minutes=4)) == ("silent", 1, True)


def test_readyz_says_so_when_the_database_is_away(client, monkeypatch):
    def refuse():
        raise OperationalError("away")

    monkeypatch.setattr(connection, "cursor", refuse)

    response = client.get("/readyz")

    assert (response.status_code, response.json()) == (503, {"status": "unavailable", "database": "unreachable"})


def test_robots_are_kept_from_the_desk_and_shown_the_map(client, db):
    assert client.get("/robots.txt").content.decode().splitlines() == [
        "User-agent: *",
        "Disallow: /admin/",
        "Disallow: /en/admin/",
        "Sitemap: https://portal.example/sitemap.xml",
    ]


@time_machine.travel(datetime(2024, 5, 15, tzinfo=UTC), tick=False)
def test_security_txt_never_lapses(client, db, settings):
    settings.SECURITY_CONTACT = "mailto:hole@portal.example"

    response = client.get("/.well-known/security.txt")

    assert response.headers["Content-Type"] == "text/plain; charset=utf-8"
    assert response.content.decode().splitlines() == [
        "Contact: mailto:hole@portal.example",
        "Expires: 2024-11-11T00:00:00+00:00",
        "Preferred-Languages: fa, en",
        "Canonical: https://portal.example/.well-known/security.txt",
    ]


@pytest.mark.parametrize("path", ["/healthz", "/readyz", "/robots.txt", "/.well-known/security.txt"])
def test_the_addresses_for_machines_are_only_read(client, db, path):
    assert client.post(path).status_code == 405


@pytest.mark.parametrize("host", ["127.0.0.1:8000", "[::1]:8000", "10.0.0.7"])
def test_who_watches_the_machine_needs_no_allowed_host_and_nobody_else_gets_in_by_that(client, db, settings, host):
    settings.ALLOWED_HOSTS = ["portal.example"]

    def asked(path):
        return client.get(path, headers={"host": host}).status_code

    assert [asked("/healthz"), asked("/readyz")] == [200, 200]
    others = [
        "/",
        "/en/",
        "/healthz/",
        "/en/healthz",
        "/robots.txt",
        "/sitemap.xml",
        "/api/v1/plans",
        "/accounts/login/",
    ]
    assert {asked(path) for path in others} == {400}
