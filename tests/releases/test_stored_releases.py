"""A database and uploads of an earlier release open whole: rows, sums, checks, public pages, each role's desk.

On PostgreSQL the same database says whether its pages are compiled: nobody has counted its rows, as after any loading.
"""

import datetime as dt
import hashlib
import re

import pytest
from django.conf import settings
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils.html import strip_tags

from accounts.domain import roles
from accounts.models import User
from actionplans.models import ActionPlan, ProgressEntry
from council.models import Decision, Seat
from council.services import adopt_decision, move_meeting
from council.services.decisions import VOTES
from filing.models import StateChange
from members.models import DirectoryCell, Firm
from notices.models import Notice
from tests.releases import stored
from tests.reports.shown import section
from tests.support import build
from tests.support.walking import Walk

pytestmark = [pytest.mark.engines, pytest.mark.long]
COMMITS = [
    "5741afa",
    "2b71e74e",
    "3ce93a35",
    "49bef1ac",
    "2cf82383",
    "a54099ce",
    "36635e1c",
    "e7e6b684",
    "c4d5b7cb",
    "f92ed8ed",
    "9b8d6ee2",
    "7cdbb238",
    "f038e5bd",
    "a1de9422",
]
WITHOUT_SAMPLE = {"e7e6b684", "c4d5b7cb", "f038e5bd"}  # they added no table or column, and changed no row
if connection.vendor == "postgresql":
    COMMITS = [commit for commit in COMMITS if commit not in WITHOUT_SAMPLE]
# The others are upgraded by ``make test-extended``.
IN_CI = {"sqlite": {COMMITS[0], "a54099ce", COMMITS[-1]}, "postgresql": {COMMITS[-1]}}
# A default office instead of the sample: one clerk, one firm, and no certificates.
SMALL_OFFICE = "36635e1c", "used"
# A default office after its third year, with a published annual report.
ENDED_OFFICE = "e7e6b684", "used"
# A default office in its second year, with the first year's report in schema 9.
RUNNING_OFFICE = "c4d5b7cb", "used"
PUBLISHED_SHA256 = {
    "snapshot.json": "663f95269ae64d3fa5e4a35699f71e6f7cbeb49899c9ec1474232327581f4faf",
    "report.pdf": "80cc3361cb90dd8a16f2dad2adad8668fcf9ddbb2ec324e872515d1fbc1f625d",
    "report.xlsx": "83051a1e3dd53226921e48551e0af6b16341db348a9fd07a6b315841d2940d9c",
    "report.csv": "34db064ac1093ce76fed407be970fd20a326ba12548f6a931ef0884d239cbd32",
}
# A default office after its first year, with no payments, a report in schema 10 and an open motion.
PLANNING_OFFICE = "f92ed8ed", "used"
UNPAID_SHA256 = {
    "snapshot.json": "5e20c9dfb624c5728d67f31a64d6d12bfa9f9c330223fd5033f2f7687a7300da",
    "report.pdf": "b5b64ac238901bf1fb6893af00df6d94fce8e8079332868b6ac039b1ab5ae2c7",
    "report.xlsx": "e498f9b12ef6cafd2b60958e9b34ab2b9b67a675608abd2112a1ecd6f67431fd",
    "report.csv": "ee2c050a35b8f377f21c32100a745f729966cbcc60980c4ba0ef4d926b070d1f",
}
# A default office that was set up late in its third year, and entered that year afterwards.
LATE_OFFICE = "9b8d6ee2", "used"
# A default office that has just been handed over. Texts that begin with “Zq” are private.
HANDED_OVER_OFFICE = "7cdbb238", "used"
HANDED_OVER_SHA256 = {
    "snapshot.json": "7ca3640b8fd123c2378510b03a1f535c0b162fe4982a57727803b61b2a738cf0",
    "report.pdf": "e2ecc08ae105568e2609bece443d6102b1f66c0f99c77132bf7806e30596114c",
    "report.xlsx": "cfd5594188268b60bbdabcb067439397a57e323481a633455c1eff7b8232a5c5",
    "report.csv": "8026781f7bcb696fe5d0f1cebd7d45936f6bf5f52249f9014485413267981230",
}
# An office with a supervisor: three reports for one activity and day, amended budgets and reversed payments.
SUPERVISED_OFFICE = "f038e5bd", "used"
# A default office with imported plans and members, and three rounds of its leads' sheets.
IMPORTING_OFFICE = "a1de9422", "used"
WITHOUT_DIRECTORY = {HANDED_OVER_OFFICE, SUPERVISED_OFFICE}  # no firm is listed, so they had no counts
# The offices without a certificate, which would name the host that they were served under.
HOSTS = {SMALL_OFFICE: "localhost", SUPERVISED_OFFICE: "127.0.0.1", IMPORTING_OFFICE: "localhost"}
STORED = {"sqlite": "used", "postgresql": "sample"}
WITHOUT_TREASURER = {"5741afa", "2b71e74e"}
FAILS_AT = {
    "5741afa": "accounts.0008_earlier_addresses",
    "2b71e74e": "filing.0008_acknowledged_findings",
    "3ce93a35": "dues.0004_stored_fees_and_refunds",
    "49bef1ac": "actionplans.0028_withdrawals",
    "2cf82383": "actionplans.0028_withdrawals",
    "a1de9422": "search.0009_drop_unused_columns",
}  # in the first attempt; for releases whose upgrade shows the maintenance page, in the order of COMMITS
# What an upgrade writes: the list of migrations, the names of models and permissions, what the search compares.
OF_UPGRADING = {
    "django_migrations", "django_content_type", "auth_permission", "auth_group_permissions", "search_searchentry",
    "search_portalpage",
}  # fmt: skip
TEXT_INDEX = "_trigrams"  # in the names of the tables of SQLite's full-text indexes
REPAIRS = {"the year was closed"}  # the reasons of audit entries that an upgrade may add
# Rows that are made anew from others: only their numbers change.
MADE_ANEW = {"members_directorycell.id", "members_directoryentry_capabilities.id", "members_directoryentry_sections.id"}
# The first release stored only the uploads of its SQLite files.
COMPLAIN = {("5741afa", "postgresql"): ["check_files", "verify_editions"]}
OF_A_KIND = {"sqlite": 2, "postgresql": 1}  # rows in different states are the same for both
GOOD = {"sqlite": {200, 301, 302}, "postgresql": {200, 301, 302, 503}}
DESKS = {
    "firm": ["/accounts/", "/members/desk/"],
    "buyer": ["/accounts/", "/market/needs/mine/"],
    "council": ["/accounts/", "/admin/", "/council/desk/"],
    "supervisor": ["/accounts/", "/admin/"],
    "facilitator": ["/accounts/", "/admin/"],
    "staff": ["/accounts/", "/admin/"],
    "admin": ["/accounts/", "/admin/"],
}


def cases(commits):
    return [pytest.param(one, marks=[] if one in IN_CI[connection.vendor] else pytest.mark.release) for one in commits]


@pytest.fixture(scope="module", params=cases(COMMITS))
def release(request, django_db_setup, django_db_blocker, tmp_path_factory):
    """The stored database, upgraded, for the tests of this file."""
    folder, commit, name = tmp_path_factory.mktemp("release"), request.param, STORED[connection.vendor]
    options = {"fails_at": FAILS_AT.get(commit), "host": HOSTS.get((commit, name))}
    with django_db_blocker.unblock(), stored.opened(commit, name, folder, **options) as found:
        yield found


@pytest.fixture(autouse=True)
def media(release):
    """Instead of a folder for each test: the uploads that came with the database."""
    return settings.MEDIA_ROOT


@pytest.mark.postgresql
@pytest.mark.system_postgresql
def test_no_statement_of_the_front_page_is_compiled(release):
    """PostgreSQL as the distribution delivers it compiles what looks costly; the portal's connections ask it not to."""
    with connection.cursor() as cursor:
        cursor.execute(stored.AS_JUST_LOADED)  # the upgrade made indexes, which count as they go
        with CaptureQueriesContext(connection) as asked:
            assert [Client().get(page).status_code for page in ("/", "/progress/1403/")] == [200, 200]
        questions = [query["sql"] for query in asked if query["sql"].startswith("SELECT")]
        assert len(questions) > 10

        cursor.execute("SET jit_above_cost = 0")  # whatever the planner estimates for this release's data
        assert compiled(cursor, questions) == 0

        cursor.execute("SET jit = on")
        cursor.execute("SELECT pg_jit_available()")
        assert cursor.fetchone() == (True,), "This PostgreSQL cannot compile: run the distribution's own."
        assert compiled(cursor, questions) > 0
        cursor.execute("SET jit = off; RESET jit_above_cost")


def compiled(cursor, questions):
    """How many of the questions PostgreSQL would compile."""
    found = 0
    for question in questions:
        cursor.execute(f"EXPLAIN {question}")
        found += any(line.startswith("JIT:") for (line,) in cursor.fetchall())
    return found


@pytest.mark.parametrize("release", cases(FAILS_AT), indirect=True)
def test_an_upgrade_that_fails_leaves_everything_as_it_was(release):
    what, how_it_stands, _what_to_do = release.failure.splitlines()
    assert what.startswith("Tables: ")
    assert "nowhere" in what
    assert how_it_stands.startswith("The database is as it was before the upgrade")
    assert release.then == release.stood


def test_its_tables_are_those_of_a_new_portal(release):
    assert stored.schema() == release.new


def test_it_opens_whole(release):
    now = stored.table_sums()
    written = StateChange.objects.order_by("pk")[release.stood["filing_statechange"]["rows"] :]
    assert {(entry.role, entry.why) for entry in written} <= {("system", why) for why in REPAIRS}
    added = {"rows": len(written), "id": sum(entry.pk for entry in written)}
    for column, value in added.items():
        now["filing_statechange"][column] -= value
    if release.commit in WITHOUT_TREASURER:
        now["auth_group"]["rows"] -= 1
        now["auth_group"]["id"] -= Group.objects.get(name=roles.TREASURER).pk
    if (release.commit, STORED[connection.vendor]) in (ENDED_OFFICE, PLANNING_OFFICE):
        now["members_directoryentry"]["is_stale"] -= 3  # its firms last confirmed their details over a year ago
    if (release.commit, STORED[connection.vendor]) in WITHOUT_DIRECTORY:
        assert list(DirectoryCell.objects.values_list("count", flat=True)) == [0]
        now["members_directorycell"] = release.stood["members_directorycell"]
    lost = {
        f"{table}.{column}": (value, now.get(table, {}).get(column))
        for table, sums in release.stood.items()
        for column, value in sums.items()
        if table not in OF_UPGRADING and TEXT_INDEX not in table and now.get(table, {}).get(column) != value
    }
    assert set(lost) <= MADE_ANEW, lost
    complaints = [line.split()[0] for line in release.said if " failed, but " in line]
    assert complaints == COMPLAIN.get((release.commit, connection.vendor), [])

    visitor = Walk(Client(), of_a_kind=OF_A_KIND[connection.vendor])
    assert {path: status for path, status in visitor.met.items() if status not in GOOD[connection.vendor]} == {}
    offices = {
        SMALL_OFFICE: check_small_office,
        ENDED_OFFICE: check_ended_office,
        RUNNING_OFFICE: check_running_office,
        PLANNING_OFFICE: check_planning_office,
        LATE_OFFICE: check_late_office,
        HANDED_OVER_OFFICE: check_handed_over_office,
        SUPERVISED_OFFICE: check_supervised_office,
        IMPORTING_OFFICE: check_importing_office,
    }
    offices.get((release.commit, STORED[connection.vendor]), check_sample)(visitor)


def check_sample(visitor):
    assert len(visitor.met) > 100
    for name, desks in DESKS.items():
        check_desks(User.objects.get(email=f"{name}@sample.example"), desks)


def check_small_office(visitor):
    assert len(visitor.met) > 90
    assert {"/council/meetings/1405-01/minutes.pdf", "/trainings/course-1405-10/", "/news/1/"} <= set(visitor.met)
    clerk, representative = User.objects.order_by("-is_staff")
    check_desks(clerk, DESKS["admin"])
    check_desks(representative, DESKS["firm"])
    plans = [f"/progress/1405/plans/{number}/" for number in range(1, 10)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    assert "داده‌پردازان نمونه کارون" in Client().get("/members/").text


def check_ended_office(visitor):
    assert len(visitor.met) > 90
    assert {"/progress/1403/editions/1/report.pdf", "/trainings/course-1403-02/"} <= set(visitor.met)
    check_desks(User.objects.get(email="clerk@cluster.example"), DESKS["admin"])
    plans = [f"/progress/1403/plans/{number}/" for number in range(1, 10)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    assert "64 reported, not verified" in section(Client().get("/en/progress/1403/"), "achieved").text
    assert "رایانه نمونه دز" in Client().get("/members/").text


def check_running_office(visitor):
    assert len(visitor.met) > 90
    assert {"/council/meetings/1402-01/minutes.pdf", "/trainings/course-1402-05/"} <= set(visitor.met)
    check_desks(User.objects.get(email="clerk@cluster.example"), DESKS["admin"])
    plans = {
        (1401, 1, "closed"): "آموزش بسته‌بندی",
        (1401, 2, "closed"): "سردخانه مشترک",
        (1401, 3, "closed"): "نمایشگاه تهران",
        (1402, 1, "running"): "آموزش بسته‌بندی",
        (1402, 2, "running"): "سردخانه مشترک",
        (1402, 3, "running"): "نشان تجاری مشترک",
    }
    assert set(ActionPlan.objects.values_list("year__year", "number", "state")) == set(plans)
    for (year, number, _state), title in plans.items():
        assert title in Client().get(f"/progress/{year}/plans/{number}/").text
    directory = Client().get("/members/").text
    for firm in ("خرمای زرین", "رطب جنوب", "کبکاب دشتستان", "شیره نخل"):
        assert firm in directory
    assert Client().get("/certificates/3BEB-GA4Z-9G4E-8D3N-569R/").status_code == 200
    check_published_report("/progress/1401/editions/1/")


def check_planning_office(visitor):
    assert len(visitor.met) > 90
    clerk = User.objects.get(email="clerk@cluster.example")
    check_desks(clerk, DESKS["admin"])
    plans = [f"/progress/1404/plans/{number}/" for number in range(1, 10)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    assert Client().get("/certificates/6CTH-HM24-B863-TKPC-A8PD/").status_code == 200
    check_files("/progress/1404/editions/1/", UNPAID_SHA256)
    check_open_motion(clerk)


def check_open_motion(clerk):
    """It can be adopted as it was stored."""
    motion = Decision.objects.get(state="proposed")
    meeting = move_meeting(meeting=motion.agenda_item.meeting, state="held", by=clerk)
    for seat in Seat.objects.exclude(person="حسن بهبهانی"):  # he was replaced
        build.attendance(meeting, seat)

    adopt_decision(decision=motion, by=clerk, votes=dict.fromkeys(VOTES) | {"by_consensus": True})

    assert sorted(ActionPlan.objects.filter(approved_by=motion).values_list("number", flat=True)) == [6, 8, 9]


def check_late_office(visitor):
    assert len(visitor.met) > 90
    assert {"/council/meetings/1405-01/minutes.pdf", "/trainings/course-1405-04/"} <= set(visitor.met)
    check_desks(User.objects.get(email="clerk@cluster.example"), DESKS["admin"])
    plans = [f"/progress/1405/plans/{number}/" for number in range(1, 10)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    drafts = ActionPlan.objects.filter(year__year=1406, state="draft")
    assert sorted(drafts.values_list("number", flat=True)) == [2, 3, 4, 5, 6]
    year = section(Client().get("/en/progress/1405/?as_of=1405-10-12"), "figures").text
    assert "68.9% reported by the secretariat, not verified; 77.5% expected" in year
    assert "10 of 20 activities finished, as reported" in year
    plan = section(Client().get("/en/progress/1405/plans/4/?as_of=1405-10-12"), "figures").text
    assert "56.7% reported by the secretariat, not verified; 77.9% expected 21.2 points behind" in plan
    assert (
        ",56.67,,,2027-01-02,77.93,"
        in Client().get("/en/progress/1405/report.csv?as_of=1405-10-12").getvalue().decode()
    )
    assert "majority" in section(Client().get("/en/council/meetings/1405-01/"), "agenda").text
    assert Firm.objects.filter(state="active").count() == 25
    assert Firm.objects.get(state="left").left_on == dt.date(2026, 8, 6)
    assert Notice.objects.get(is_retrospective=True).held_on == dt.date(2026, 11, 11)
    assert "آرش آموزنده" in Client().get("/certificates/D6AA-F6PP-7PYT-DMKC-CRJB/").text


def check_handed_over_office(visitor):
    assert len(visitor.met) > 90
    check_desks(User.objects.get(email="clerk@cluster.example"), DESKS["admin"])
    check_files("/progress/1405/editions/1/", HANDED_OVER_SHA256)
    states = ActionPlan.objects.filter(year__year=1405).order_by("number").values_list("state", flat=True)
    assert list(states) == ["closed", "closed", "stopped", "closed"]
    assert ActionPlan.objects.filter(year__year=1406, state="draft").count() == 5
    assert Firm.objects.filter(state="active", size="").count() == 9
    assert "Sara Naderi" in Client().get("/certificates/E8GK-F3FE-FPTK-RJFV-35DC/").text
    assert Client().get("/progress/closing-report.pdf").status_code == 200
    for page in ("/council/meetings/1405-01/", "/progress/1405/plans/1/", "/open-data/payments.csv", "/members/"):
        response = Client().get(page)
        assert response.status_code == 200
        assert not re.search(rb"Zq(confidential|paynote|responsible|hiddenfirm)", response.getvalue()), page


def check_supervised_office(visitor):
    assert len(visitor.met) > 60
    for email in ("clerk@office.example", "sup@office.example"):
        check_desks(User.objects.get(email=email), DESKS["admin"])
    plans = [f"/progress/1405/plans/{number}/" for number in range(1, 8)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    reports = ProgressEntry.objects.filter(activity=2, as_of=dt.date(2026, 12, 21)).order_by("pk")
    assert list(reports.values_list("percent", "verifications__verdict", "verifications__is_withdrawal")) == [
        (85, "returned", True),
        (58, "returned", None),
        (58, None, None),
    ]


def check_importing_office(visitor):
    assert len(visitor.met) > 60
    check_desks(User.objects.get(email="clerk@example.org"), DESKS["admin"])
    plans = [f"/progress/1405/plans/{number}/" for number in range(1, 4)]
    assert {plan: Client().get(plan).status_code for plan in plans} == dict.fromkeys(plans, 200)
    reports = ProgressEntry.objects.filter(activity=5).order_by("pk")
    assert list(reports.values_list("percent", flat=True)) == [30, 45, 50, 45]
    assert Firm.objects.filter(state="active").count() == 56
    assert "/progress/1405/plans/3/" in Client().get("/search/", {"q": "پشم"}).text


def check_files(address, digests):
    for name, digest in digests.items():
        content = Client().get(address + name).getvalue()
        assert hashlib.sha256(content).hexdigest() == digest, name
        checked = Client().post(reverse("editions:check"), {"file": SimpleUploadedFile(name, content)})
        assert checked.context["check"].verdict == "genuine", name


def check_published_report(address):
    check_files(address, PUBLISHED_SHA256)
    page = " ".join(strip_tags(Client().get(f"/en{address}").text).split())
    assert "88.3% reported by the secretariat, not verified" in page
    assert "65.0% reported, not verified. Last report 20 March 2023." in page
    assert "ضایعات درصد 20 at most 12 17 —" in page


def check_desks(user, desks):
    client = Client()
    client.force_login(user)
    assert {desk: client.get(desk, follow=True).status_code for desk in desks} == dict.fromkeys(desks, 200), user
