"""nginx with the portal's own file, before a portal whose answers each test chooses."""

import http.client
import io
import re
import socket
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from django.core.management import call_command

from deploy.nginx_main import write_main_config
from ops.monitoring.probes import certificate_end
from ops.monitoring.site_probe import page_status
from tests.support.live import free_port

HOST = "portal.example"
PUBLIC = {"Cache-Control": "public, max-age=0, s-maxage=9"}
AT_ONCE_OLD = PUBLIC | {"X-Accel-Expires": "@1"}
SIGNED_IN = {"Cookie": "sessionid=somebody"}
pytestmark = [pytest.mark.nginx, pytest.mark.release]


class Portal(ThreadingHTTPServer):
    """``answer`` is (status, headers), or None to end without a word; ``asked`` counts."""

    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Page)
        self.answer, self.asked, self.is_blocked = (200, PUBLIC), 0, False


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked += 1
        if self.server.is_blocked:
            self.server.is_blocked = False
            self.rfile.read(1)  # until nginx gives up
            return
        if self.server.answer is None:
            return
        status, headers = self.server.answer
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()

    def log_message(self, *_words):
        pass


@pytest.fixture
def portal():
    with Portal() as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def visit(portal, settings, plain_checkout, tmp_path, monkeypatch):
    """``visit("/", **headers)`` gives the status that nginx answers with; ``visit.stop()`` ends nginx."""
    found = subprocess.run([settings.BASE_DIR / "deploy/nginx.sh"], stdout=subprocess.PIPE, text=True, check=True)
    program, port = found.stdout.strip(), free_port()
    settings.SITE_URL, settings.ALLOWED_HOSTS = f"https://{HOST}:{port}", [HOST]
    settings.BEHIND_PROXY = True
    settings.MEDIA_ROOT = settings.BACKUP_ROOT = settings.STATIC_ROOT = tmp_path
    monkeypatch.setenv("BIND", f"127.0.0.1:{portal.server_port}")
    for folder in ("var/log/nginx", "var/cache", "proxy"):
        (tmp_path / folder).mkdir(parents=True)
    (tmp_path / "proxy/503.html").touch()
    places = {"root": tmp_path, "listen": ["127.0.0.1"], "http_port": free_port()}
    call_command("write_server_files", user="portal", stdout=io.StringIO(), **places)
    tls = ssl.create_default_context(cafile=tmp_path / "etc/ssl/cluster-portal/fullchain.pem")

    def visit(path, **headers):
        talk = http.client.HTTPConnection(HOST)
        talk.sock = tls.wrap_socket(socket.create_connection(("127.0.0.1", port), 60), server_hostname=HOST)
        talk.request("GET", path, headers=headers)
        with talk.getresponse() as answer:
            talk.close()
            return answer.status

    def stop():
        running.terminate()
        running.wait()

    visit.stop = stop
    running = subprocess.Popen([program, "-c", write_main_config(tmp_path)], stderr=subprocess.PIPE, text=True)
    try:
        while not (tmp_path / "run/nginx.pid").exists():  # it listens before it writes this
            assert running.poll() is None, running.stderr.read()
        yield visit
    finally:
        running.terminate()
        running.communicate()


def test_what_was_taken_away_does_not_come_back_while_the_portal_is_away(portal, visit):
    """Else a copy of what a firm withdrew, or of a person who was removed, is shown for a week."""
    refusals = {"/members/1/": (404, {}), "/ideas/1/": (302, {"Location": "/accounts/login/"})}
    for path, refusal in refusals.items():
        portal.answer = (200, AT_ONCE_OLD)
        assert visit(path) == 200
        portal.answer = refusal
        assert visit(path) == refusal[0]

    portal.answer = (503, {})

    assert {path: visit(path) for path in refusals} == {"/members/1/": 404, "/ideas/1/": 302}


def test_the_log_holds_no_code_and_nothing_that_was_searched_for(visit, tmp_path):
    logged = {
        "/progress/1403/": "/progress/1403/",
        "/search/?q=Ali": "/search/",
        "/in/0123456789a/": "/in/0123456789a/",
        "/in/0123456789ab/": "/in/...",
        "/s/Ab3dEf6hIj/": "/s/...",
    }
    for path in logged:
        visit(path)

    assert paths_in_log(visit, tmp_path) == sorted(logged.values())


def test_the_log_holds_only_what_the_portal_was_asked_also_in_vain(portal, visit, tmp_path):
    portal.answer = (200, {"Cache-Control": "public, s-maxage=3600"})
    for headers in ({}, {}, {}, SIGNED_IN):
        visit("/members/", **headers)
    portal.answer = None

    assert visit("/members/", **SIGNED_IN) == 200  # the copy
    assert (portal.asked, paths_in_log(visit, tmp_path)) == (3, ["/members/"] * 3)


def test_tracking_parameters_share_the_cached_copy_and_other_parameters_do_not(portal, visit):
    for query in ("?utm_source=a&utm_medium=b", "", "?fbclid=c"):
        visit(f"/members/{query}")
    shared = portal.asked
    visit("/members/?utm_source=a&page=2")

    assert (shared, portal.asked) == (1, 2)


def test_a_visitor_with_a_pending_message_gets_no_cached_page(portal, visit):
    portal.answer = (200, {"Cache-Control": "public, s-maxage=3600"})
    visit("/members/")

    visit("/members/", Cookie="messages=sent")

    assert portal.asked == 2


def test_a_blocked_portal_gives_the_stale_copy_or_gets_a_second_chance(portal, visit):
    portal.answer = (200, AT_ONCE_OLD)
    visit("/")
    portal.answer, found = (404, {}), []
    for path in ("/", "/never-cached/"):
        portal.is_blocked = True
        found.append(visit(path))

    assert found == [200, 404]


def test_the_monitor_sees_a_dead_web_process_behind_a_living_nginx(portal, visit):
    portal.answer = (200, {"Cache-Control": "no-store"})
    alive = page_status()
    portal.answer = None
    dead = page_status()
    visit.stop()

    assert (alive, dead, page_status()) == (200, 503, 0)


def paths_in_log(visit, root):
    """Sorted, because each nginx worker writes its own buffer when it stops."""
    visit.stop()
    return sorted(re.findall(r'"GET (\S+)"', (root / "var/log/nginx/cluster-portal.log").read_text()))


@pytest.mark.usefixtures("real_clock")
def test_the_watcher_reads_how_long_the_certificate_lasts(portal, visit, settings):
    ends = certificate_end(int(settings.SITE_URL.rpartition(":")[2]), HOST)

    assert 364 < (ends - time.time()) / 86400 <= 365  # as `write_server_files` makes it
    with pytest.raises(OSError, match="unrecognized name"):
        certificate_end(int(settings.SITE_URL.rpartition(":")[2]), "other.example")


def test_a_page_that_ended_its_process_is_not_asked_for_again(portal, visit):
    """A list that takes longer than a minute would keep a second process busy as long."""
    portal.answer = (200, AT_ONCE_OLD)
    assert visit("/") == 200
    portal.asked, portal.answer = 0, None

    assert [visit(path, **SIGNED_IN) for path in ("/admin/long-list/", "/")] == [503, 200]  # the second has a copy
    assert portal.asked == 2
