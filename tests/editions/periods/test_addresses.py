"""The addresses of a period's files, who may open them, and how often. Today is 22 Dey 1405."""

import datetime as dt

import pytest
from django.core.cache import caches
from django.db import OperationalError

from accounts.views.guards.throttle import Throttle
from core import static_copy
from core.cache.view_cache import CACHE_ALIAS
from council.models import Meeting
from editions.documents.interim import files
from editions.views import interim
from persian.jalali import today
from tests.reports.build_year import day, small_year
from tests.support import build

pytestmark = pytest.mark.django_db
YEAR = "/en/progress/1403/"
SUMMER = "from=1403-04-01&as_of=1403-06-31"
PERIOD_FILES = ["state.pdf", "state.docx", "state-slides.pdf", "state.png"]


@pytest.fixture
def year():
    made = small_year()
    build.funding(made.one, approved=3_000_000, institution=build.institution("bank"), decision=made.decision)
    return made


@pytest.fixture
def made(monkeypatch):
    """What each file was asked to cover. Nothing is typeset."""
    asked = []
    read_document = interim.period_document

    def read(year, **scope):
        asked.append(scope)
        return read_document(year, **scope)

    monkeypatch.setattr(interim, "period_document", read)
    for name in ("state_pdf", "state_word", "state_slides", "state_picture", "state_workbook"):
        monkeypatch.setattr(files, name, lambda _document: today().isoformat().encode())
    return asked


@pytest.fixture
def cached(settings):
    settings.CACHE_PAGES = True
    caches[CACHE_ALIAS].clear()
    yield
    caches[CACHE_ALIAS].clear()


@pytest.fixture
def two_files_allowed(monkeypatch):
    monkeypatch.setitem(interim.throttle.rates, "make", "2/10m/ip")


def statuses(client, count):
    return [client.get(f"{YEAR}state.pdf?from=1403-04-0{number + 1}").status_code for number in range(count)]


@pytest.mark.parametrize(
    ("file", "start", "disposition"),
    [
        ("state.pdf", b"%PDF", 'inline; filename="state-1403-04-01-1403-06-31-bank.pdf"'),
        ("state.docx", b"PK", 'attachment; filename="state-1403-04-01-1403-06-31-bank.docx"'),
        ("state-slides.pdf", b"%PDF", 'inline; filename="state-1403-04-01-1403-06-31-bank-slides.pdf"'),
        ("state.png", b"\x89PNG", 'inline; filename="state-1403-04-01-1403-06-31-bank.png"'),
    ],
)
def test_file_is_named_after_its_days(client, year, file, start, disposition):
    response = client.get(f"{YEAR}{file}?{SUMMER}&funder=bank")

    assert response.content.startswith(start)
    assert response["Content-Disposition"] == disposition


@pytest.mark.parametrize(
    ("query", "first", "last", "funder"),
    [
        (SUMMER, day(4, 1), day(6, 31), ""),
        ("from=1403-06-31&as_of=1403-06-31", day(6, 31), day(6, 31), ""),
        ("from=1403-04-01", day(4, 1), day(12, 30), ""),
        ("as_of=1403-06-31&from=&funder=&period=", None, day(6, 31), ""),
        ("funder=bank", day(1, 1), day(12, 30), "bank"),
    ],
)
def test_address_gives_the_scope(client, year, made, query, first, last, funder):
    client.get(f"{YEAR}state.pdf?{query}")

    assert made == [{"first": first, "last": last, "funder": funder, "meeting": None}]


@pytest.mark.parametrize("file", PERIOD_FILES)
def test_named_period_redirects_to_its_days(client, year, file):
    assert client.get(f"{YEAR}{file}?period=q2&funder=bank").url == f"{YEAR}{file}?{SUMMER}&funder=bank"


def test_month_redirects_to_its_days(client, year):
    assert client.get(f"{YEAR}state.pdf?period=m12").url.endswith("?from=1403-12-01&as_of=1403-12-30")


def test_last_meeting_redirects_to_its_days(client):
    build.meeting(year=build.year(1405), held_on=day(9, 10, 1405))

    assert client.get("/progress/1405/state.pdf?period=meeting").url.endswith("?from=1405-09-11&as_of=1405-10-22")


@pytest.mark.parametrize(
    ("query", "sentence"),
    [
        ("from=1405-07-01&as_of=1405-06-31", "first day must not be after its last day."),
        ("from=1404-12-01", "is not in programme year 2026/27."),
        ("from=1405-11-01", "is in the future."),
        ("from=1405-13-01", "There is no month 13."),
        ("period=q5", "There is no such period."),
        ("period=m11", "This period begins on 21 January 2027, so it has no report yet."),
        ("meeting=1403-01", "This year begins on 21 March 2026, after that meeting."),
    ],
)
def test_bad_days_get_a_sentence(client, year, query, sentence):
    build.year(1405)

    response = client.get(f"/en/progress/1405/state.png?{query}")

    assert response.status_code == 400
    assert sentence in response.text


@pytest.mark.parametrize("query", ["period=meeting", "funder=bank"])
def test_coming_year_has_no_period(client, query):
    build.year(1406, state="planning")

    assert "has no status report yet" in client.get(f"/en/progress/1406/state.pdf?{query}").text


@pytest.mark.parametrize(
    "query", ["funder=nobody", "funder=host", "funder=%00", "period=q1&funder=%22", "meeting=1403-09", "meeting=x"]
)
def test_unknown_funder_or_meeting_is_not_found(client, year, query):
    assert client.get(f"{YEAR}state.pdf?{query}").status_code == 404


@pytest.mark.parametrize("query", [SUMMER, "funder=bank", "period=q1", "meeting=1403-01"])
def test_workbook_has_no_period(client, year, query):
    assert client.get(f"{YEAR}state.xlsx?{query}").status_code == 404


@pytest.mark.parametrize("query", ["period=meeting&meeting=1403-02", "meeting=1403-02"])
def test_meetings_link_keeps_its_key(client, year, made, query):
    meeting = build.meeting(2, held_on=day(3, 1))

    client.get(f"{YEAR}state-slides.pdf?{query}", follow=True)

    assert made == [{"first": day(2, 27), "last": day(3, 1), "funder": "", "meeting": meeting}]


def test_planning_meetings_link_leads_to_the_year_before(client, year):
    build.meeting(1, year=build.year(1404, state="planning"), held_on=day(1, 20, 1404))

    response = client.get("/en/progress/1404/state-slides.pdf?period=meeting&meeting=1404-01")

    assert response.url == f"{YEAR}state-slides.pdf?from=1403-02-27&as_of=1403-12-30&meeting=1404-01"


@pytest.mark.usefixtures("made", "cached")
@pytest.mark.parametrize("query", ["period=meeting", SUMMER])
def test_draft_meeting_opens_only_for_its_readers(client, year, facilitator, query):
    build.meeting(2, held_on=day(6, 31), state=Meeting.State.DRAFT)
    url = f"{YEAR}state-slides.pdf?{query}&meeting=1403-02"
    client.force_login(facilitator)
    response = client.get(url, follow=True)
    assert response.status_code == 200
    assert "private" in response["Cache-Control"]

    client.logout()

    assert client.get(url).status_code == 404


def test_cancelled_meeting_has_no_slides(client, year, facilitator):
    build.meeting(2, state=Meeting.State.CANCELLED)
    client.force_login(facilitator)

    assert client.get(f"{YEAR}state-slides.pdf?meeting=1403-02").status_code == 404


@pytest.mark.usefixtures("cached", "stopped_clock")
def test_each_scope_is_cached_apart(client, year, made):
    queries = [SUMMER, "from=1403-05-01&as_of=1403-06-31", f"{SUMMER}&funder=bank", f"{SUMMER}&meeting=1403-01"]

    for query in queries * 2:
        client.get(f"{YEAR}state.pdf?{query}")

    assert len(made) == len(queries)


@pytest.mark.usefixtures("cached")
def test_cached_file_expires_at_midnight(client, year, made, time_machine):
    time_machine.move_to(dt.datetime.fromisoformat("2027-01-12T23:58+03:30").timestamp())
    assert client.get(f"{YEAR}state.pdf?{SUMMER}").content == b"2027-01-12"

    time_machine.shift(dt.timedelta(minutes=3))

    assert client.get(f"{YEAR}state.pdf?{SUMMER}").content == b"2027-01-13"


def test_sixty_files_are_allowed_in_ten_minutes(rf):
    request = rf.get("/")

    assert [interim.throttle.may(request, "make") for _ in range(61)] == [True] * 60 + [False]


@pytest.mark.usefixtures("two_files_allowed")
@pytest.mark.parametrize("file", [*PERIOD_FILES, "state.xlsx"])
def test_all_kinds_share_one_limit(client, year, made, file):
    statuses(client, 2)

    response = client.get(f"{YEAR}{file}")

    assert response.status_code == 429
    assert "Try again in 10 minutes." in response.text
    assert len(made) == 2


@pytest.mark.usefixtures("two_files_allowed", "made")
def test_limit_is_by_address(client, year):
    statuses(client, 2)

    assert client.get(f"{YEAR}state.pdf", REMOTE_ADDR="192.0.2.7").status_code == 200


@pytest.mark.usefixtures("two_files_allowed", "made", "cached", "stopped_clock")
def test_cached_files_and_redirects_are_not_counted(client, year):
    responses = [client.get(f"{YEAR}state.pdf?period=q2", follow=True) for _ in range(4)]

    assert [response.status_code for response in responses] == [200] * 4


@pytest.mark.usefixtures("two_files_allowed", "made")
def test_staff_have_no_limit(client, year, facilitator):
    client.force_login(facilitator)

    assert statuses(client, 3) == [200, 200, 200]


@pytest.mark.usefixtures("two_files_allowed", "made")
def test_other_accounts_have_the_limit(client, year):
    client.force_login(build.user())

    assert statuses(client, 3) == [200, 200, 429]


@pytest.mark.usefixtures("two_files_allowed", "made")
def test_website_copy_has_no_limit(client, year):
    with static_copy.rendering(static_copy.Snapshot(today(), build.cluster())):
        assert statuses(client, 3) == [200, 200, 200]


@pytest.mark.usefixtures("made")
def test_files_open_on_a_read_only_server(client, year, monkeypatch):
    monkeypatch.setattr(interim, "is_reading_only", lambda: True)
    monkeypatch.setattr(Throttle, "may", lambda *_args: False)  # it cannot take its lock there

    assert statuses(client, 1) == [200]


@pytest.mark.usefixtures("made")
def test_files_open_on_a_full_disk(client, year, monkeypatch):
    def fail(*_args):
        raise OperationalError("database or disk is full")

    monkeypatch.setattr(Throttle, "may", fail)

    assert statuses(client, 1) == [200]
