"""Public answers that a process keeps: the same as fresh ones, to nobody but strangers, and not for long."""

import gzip
import random
import re
from http import HTTPStatus

import brotli
import pytest
from django.conf import settings
from django.core.handlers.wsgi import WSGIHandler
from django.db.backends.base.base import BaseDatabaseWrapper
from django.test import Client, RequestFactory

from core.cache import page_cache
from core.cache.page_cache import PageCache
from council.models import Cluster
from tests.reports.build_year import small_year
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db
YEAR = "/progress/1403/"
PAGES = ["/", YEAR, "/council/decisions/", "/trainings/"]
STEPS = 60
MADE_ANEW = re.compile(rb'<input type="hidden"[^>]*>')  # tokens of forms
FORMS_LEAVE = {"csrftoken": "a" * 32}


class Clock:
    def __init__(self):
        self.now = 1000.0

    def monotonic(self):
        return self.now


@pytest.fixture
def clock(monkeypatch):
    made = Clock()
    monkeypatch.setattr(page_cache, "time", made)
    return made


class Server:
    """The portal as gunicorn calls it; ``drawn`` counts what Django had to answer."""

    def __init__(self):
        self.drawn, django = 0, WSGIHandler()

        def portal(environ, start):
            self.drawn += 1
            return django(environ, start)

        self.kept = PageCache(portal)

    def ask(self, path, cookies=(), method="GET", **headers):
        """(status, headers, body)"""
        path, _mark, query = path.partition("?")
        given = {"HTTP_HOST": "localhost"} | {f"HTTP_{name.upper()}": value for name, value in headers.items()}
        if cookies:
            given["HTTP_COOKIE"] = "; ".join(f"{name}={value}" for name, value in dict(cookies).items())
        environ = RequestFactory()._base_environ(PATH_INFO=path, QUERY_STRING=query, REQUEST_METHOD=method, **given)
        return self.called(environ)

    def called(self, environ):
        said = []
        response = self.kept(environ, lambda status, headers, *_error: said.append((status, headers)))
        body = b"".join(response)
        if hasattr(response, "close"):
            response.close()
        (status, found), *more = said
        assert not more
        return HTTPStatus(int(status.split()[0])), dict(found), body


@pytest.fixture
def web(clock, monkeypatch):
    """The rows of a test are in a transaction, which must not end with a request."""
    monkeypatch.setattr(BaseDatabaseWrapper, "close_if_unusable_or_obsolete", lambda _connection: None)
    return Server()


@pytest.fixture
def year():
    return small_year()


def test_the_second_visitor_gets_the_page_that_the_first_one_waited_for(web, clock, year):
    _status, first_headers, first = web.ask(YEAR)
    clock.now += 5
    status, headers, second = web.ask(YEAR, cookies=FORMS_LEAVE)

    assert (status, second, web.drawn) == (200, first, 1)
    assert (first_headers.pop("Age"), headers.pop("Age")) == ("0", "5")
    assert (first_headers.pop("X-Accel-Expires"), headers.pop("X-Accel-Expires")) == ("8", "3")
    assert headers == first_headers
    assert headers["Vary"] == "Cookie, Accept-Encoding"
    assert "Content-Security-Policy" in headers


def test_a_change_is_public_within_ten_seconds_also_behind_a_proxy_that_counts_whole_ones(web, clock, year):
    web.ask(YEAR)
    Cluster.objects.update(name="خوشه با نام تازه")
    longest = 0
    for _tenth in range(100):
        _status, headers, body = web.ask(YEAR)
        if "خوشه با نام تازه" in body.decode():
            break
        longest = max(longest, clock.now - 1000 + int(headers["X-Accel-Expires"]) + 1)
        clock.now += 0.1

    assert (web.drawn, longest <= 10) == (2, True)


def test_who_has_the_page_is_told_so_before_anything_is_drawn(web, clock, year):
    tag = web.ask(YEAR)[1]["ETag"]

    known = web.ask(YEAR, if_none_match=tag)
    assert (known[0], known[2], web.drawn) == (304, b"", 1)
    assert (known[1]["ETag"], known[1]["Cache-Control"]) == (tag, "public, max-age=0, s-maxage=9")

    clock.now += 60
    again = web.ask(YEAR, if_none_match=tag)
    assert (again[0], web.drawn) == (304, 2)
    assert (web.ask(YEAR)[0], web.drawn) == (200, 2)  # it was drawn whole, for whoever comes next

    Cluster.objects.update(name="خوشه با نام تازه")
    clock.now += 60
    assert web.ask(YEAR, if_none_match=tag)[0] == 200


@pytest.mark.parametrize(
    ("accepted", "coding", "opened"),
    [
        ("gzip, deflate, br, zstd", "br", brotli.decompress),
        ("gzip", "gzip", gzip.decompress),
        ("br;q=0, gzip;q=0.5", "gzip", gzip.decompress),
        ("identity", None, bytes),
    ],
)
def test_a_page_comes_packed_as_the_browser_takes_it(web, year, accepted, coding, opened):
    plain = web.ask(YEAR)[2]
    _status, headers, body = web.ask(YEAR, accept_encoding=accepted)

    assert (headers.get("Content-Encoding"), opened(body), headers["Content-Length"]) == (coding, plain, str(len(body)))
    assert len(body) < len(plain) / 4 or coding is None


def test_tracking_parameters_share_the_cached_page_and_do_not_get_into_it(web, year):
    first = web.ask(f"{YEAR}?utm_source=newsletter&fbclid=abc")[2]

    assert (web.ask(YEAR)[2], web.ask(f"{YEAR}?gclid=1")[2], web.drawn) == (first, first, 1)
    assert b"newsletter" not in first


def test_other_parameters_still_count_beside_tracking_parameters(web, year):
    web.ask(YEAR)

    assert web.ask(f"{YEAR}?utm_source=newsletter&as_of=never")[0] == 400


@pytest.mark.parametrize(("seconds", "rendered"), [(60, 1), (9, 2), (0, 2)])
def test_the_lifetime_is_a_setting(web, clock, year, settings, seconds, rendered):
    settings.PAGE_CACHE_SECONDS = seconds
    web.ask(YEAR)
    clock.now += 30

    assert (web.ask(YEAR)[1]["Cache-Control"], web.drawn) == (f"public, max-age=0, s-maxage={seconds}", rendered)


def test_a_page_is_packed_once(web, year, monkeypatch):
    packed = []
    monkeypatch.setitem(page_cache.PACKERS, "br", lambda body: packed.append(len(body)) or b"packed")

    for _visitor in range(3):
        assert web.ask(YEAR, accept_encoding="br")[2] == b"packed"
    assert len(packed) == 1


def test_the_headers_alone_are_those_of_the_page(web, year):
    page = web.ask(YEAR)

    assert web.ask(YEAR, method="HEAD") == (page[0], page[1], b"")


def test_what_is_not_everybody_s_is_drawn_for_each(web, year, council_member):
    session = Client()
    session.force_login(council_member)
    own = {settings.SESSION_COOKIE_NAME: session.cookies[settings.SESSION_COOKIE_NAME].value}
    web.ask(YEAR)
    for path, asked in {
        YEAR: {"cookies": own},
        f"{YEAR}?": {"cookies": FORMS_LEAVE | {"messages": "x"}},
        f"{YEAR}?as_of=1403-06-31": {},
        "/accounts/login/": {},  # a form, with a cookie
        "/progress/1390/": {},  # there is none
        "/healthz": {},
    }.items():
        before = web.drawn
        answers = [web.ask(path, **asked) for _time in range(2)]
        assert (web.drawn - before, "Age" in answers[1][1]) == (2, False), path


def test_another_host_and_another_scheme_have_pages_of_their_own(web, year):
    web.ask(YEAR)

    assert web.ask(YEAR, host="evil.example")[0] == 400
    web.ask(YEAR, x_forwarded_proto="https")
    assert web.drawn == 3


def test_memory_is_bounded_and_the_oldest_goes_first(web, clock, year, monkeypatch):
    web.ask(YEAR)
    one = web.kept.size
    monkeypatch.setattr(page_cache, "MOST_BYTES", int(one * 2.5))
    for path in (f"/en{YEAR}", "/", "/en/"):
        clock.now += 0.1
        web.ask(path)
        assert web.kept.size <= one * 2.5
    drawn = web.drawn
    web.ask("/en/")
    assert web.drawn == drawn  # the newest is there
    web.ask(YEAR)
    assert web.drawn == drawn + 1  # the oldest is not
    clock.now += 60
    web.ask("/trainings/")
    assert len(web.kept.answers) == 1  # what nobody may be given takes no room


def changes(made):
    """Each changes at least one of the pages, like the desks do."""
    return [
        lambda dice: Cluster.objects.update(name=f"خوشه {dice.random()}"),
        lambda dice: build.adopted_decision(build.agenda_item(made.meeting), text=f"مصوبه {dice.random()}"),
        lambda dice: build.entry(made.later, by=made.facilitator, verified=dice.randint(1, 99)),
        lambda dice: build_trainings.course(title=f"دوره {dice.random()}"),
    ]


@pytest.mark.long
def test_whatever_happens_nobody_is_given_what_is_old_or_somebody_else_s(web, clock, year, cast):
    """What a stranger gets was true within the last ten seconds; what somebody signed in gets is true now."""
    dice, browser = random.Random(2), Client()  # noqa: S311  (no secret)
    fresh, drawn = {}, []  # pages as they are until the next change; what was true when
    people, person = [one for one in cast.values() if one], None
    for _step in range(STEPS):
        clock.now += dice.choice([0, 0.3, 6])
        deed = dice.random()
        if deed < 0.4:
            dice.choice(changes(year))(dice)
            fresh.clear()
        elif deed < 0.5:
            person = dice.choice(people)
            browser.force_login(person)
        elif deed < 0.6:
            browser.logout()
            person = None
        path = dice.choice(PAGES)
        cookies = FORMS_LEAVE | {name: one.value for name, one in browser.cookies.items() if one.value}
        status, headers, body = web.ask(path, cookies=cookies)
        if path not in fresh:
            fresh[path] = Client().get(path).content
        drawn.append((clock.now, path, fresh[path]))
        assert status == 200
        if person:
            assert "Age" not in headers
            assert MADE_ANEW.sub(b"", body) == MADE_ANEW.sub(b"", browser.get(path).content)
        else:
            assert body in [page for at, where, page in drawn if where == path and at > clock.now - 10]
            assert not any(one.full_name.encode() in body for one in people)
