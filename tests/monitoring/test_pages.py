"""The desk's page and ``/metrics``: the same measures; and how pages that fail or are slow are counted."""

import multiprocessing
import re
import runpy

from django.conf import settings
from django.db import OperationalError
from django.http import HttpResponse
from django.test import RequestFactory

from ops.monitoring import request_metrics
from ops.monitoring.request_metrics import ERRORS, SLOW_PAGES, CountingMiddleware, counted

TOKEN = "long-and-random"


def test_staff_come_from_the_first_page_to_what_is_wrong_and_what_to_do(client, healthy, clock, staff):
    client.force_login(staff)
    assert '<a href="/admin/watch/">' in client.get("/admin/").text
    clock.shift(240)

    persian, english = client.get("/admin/watch/"), client.get("/en/admin/watch/")

    assert [reading.name for reading in persian.context["wrong"]] == ["worker", "watcher"]
    assert "سرویس پس‌زمینه را دوباره راه‌اندازی کنید" in persian.text
    assert "Restart the background worker" in english.text


def test_who_has_a_desk_in_the_council_only_does_not_see_it(client, council_member):
    client.force_login(council_member)

    assert client.get("/admin/watch/").status_code == 403


def test_the_page_takes_as_many_queries_with_more_rows(client, healthy, staff, django_assert_num_queries):
    client.force_login(staff)
    client.get("/admin/watch/")

    with django_assert_num_queries(16):
        client.get("/admin/watch/")


def test_the_first_page_counts_what_stands_in_no_other_queue(client, healthy, staff):
    for _time in range(10):
        request_metrics.count(ERRORS, "reports:home", 0.1)
    client.force_login(staff)

    [item] = [item for item in client.get("/admin/").context["waiting"] if item.url == "/admin/watch/"]

    assert (item.count, item.hint) == (1, "خطاهای امروز: ۱۰")


def test_without_a_token_there_are_no_metrics(client, db, settings):
    assert client.get("/metrics", headers={"Authorization": "Bearer "}).status_code == 404
    settings.METRICS_TOKEN = TOKEN
    assert client.get("/metrics").status_code == 404
    assert client.get("/metrics", headers={"Authorization": f"Bearer {TOKEN}x"}).status_code == 404


def test_metrics_are_what_prometheus_reads(client, healthy, settings):
    """Each line is of the text format, and the values of a name stand together below what it means."""
    settings.METRICS_TOKEN = TOKEN

    answer = client.get("/metrics", headers={"Authorization": f"Bearer {TOKEN}", "Host": "10.0.0.7:8000"})

    assert answer.headers["Content-Type"] == "text/plain; version=0.0.4; charset=utf-8"
    lines = answer.text.splitlines()
    sample = re.compile(r'(portal_[a-z_]+)(?:\{[a-z]+="[a-z_]+"\})? -?[\d.e+-]+')
    families = [line.split()[2] for line in lines if line.startswith("# TYPE")]
    met = [sample.fullmatch(line)[1] for line in lines if not line.startswith("#")]
    assert list(dict.fromkeys(met)) == families
    assert sum(name != before for name, before in zip(met, [None, *met], strict=False)) == len(families)
    assert {'portal_wrong{measure="worker"} 0', "portal_messages_waiting 0", "portal_database_up 1"} <= set(lines)


def test_metrics_answer_while_the_database_is_away(client, settings, monkeypatch):
    """No test database is open here: every query is refused."""
    settings.METRICS_TOKEN = TOKEN
    monkeypatch.setattr("django.db.backends.base.base.BaseDatabaseWrapper.cursor", refuse)

    answer = client.get("/metrics", headers={"Authorization": f"Bearer {TOKEN}"})

    assert (answer.status_code, "portal_database_up 0" in answer.text) == (200, True)


def refuse(*_arguments):

    raise OperationalError("away")


def answer_of(status, seconds, monkeypatch):
    """One page through the middleware, by a clock that says that it took so long."""
    times = iter([0.0, seconds])
    monkeypatch.setattr(request_metrics.time, "monotonic", lambda: next(times))
    return CountingMiddleware(lambda _request: HttpResponse(status=status))(RequestFactory().get("/"))


def test_only_pages_that_failed_or_were_slow_are_written_down(monkeypatch):
    written = []
    monkeypatch.setattr(request_metrics, "count", lambda kind, *_more, **_named: written.append(kind))

    for status, seconds in [(200, 0.1), (404, 0.1), (302, 1.9), (500, 0.1), (200, 2.0), (503, 9)]:
        answer_of(status, seconds, monkeypatch)

    assert written == [ERRORS, SLOW_PAGES, ERRORS]


def count_many(media):
    settings.MEDIA_ROOT = media
    for _time in range(200):
        request_metrics.count(ERRORS, "reports:home", 0.5)


def test_all_processes_count_together(media):
    crowd = [multiprocessing.get_context("fork").Process(target=count_many, args=(media,)) for _process in range(4)]
    for one in crowd:
        one.start()
    for one in crowd:
        one.join()

    assert counted(ERRORS)["pages"] == {"reports:home": [800, 0.5]}


def test_a_new_day_begins_with_nothing_and_strange_names_do_not_fill_the_note(clock):
    for number in range(300):
        request_metrics.count(ERRORS, f"name{number}", 0.5)
    assert sum(times for times, _longest in counted(ERRORS)["pages"].values()) == 300
    assert len(counted(ERRORS)["pages"]) == request_metrics.MOST_NAMES + 1

    clock.shift(86400)

    assert counted(ERRORS)["pages"] == {}


def test_a_page_that_the_web_server_cut_off_counts(media):
    runpy.run_path(str(settings.BASE_DIR / "gunicorn.conf.py"))["worker_abort"](None)

    assert counted(ERRORS)["pages"] == {"cut off": [1, 60]}
