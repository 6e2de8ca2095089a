"""“Recent activity”: what it tells of others' work, and what it never does."""

import datetime as dt
from decimal import Decimal

import pytest
from django.apps import apps
from django.utils import timezone

from accounts.models import User
from actionplans import services as plans
from council import services as council
from council.models import Meeting
from council.services.modules import switch_modules
from filing.audit.services import line_of, role_of
from filing.models import StateChange
from market.services.needs import open_need
from tests.actionplans import build_money
from tests.handover import build_handover
from tests.ideas import build_ideas
from tests.market import build_needs
from tests.members import build_firms, build_review
from tests.notices import build_notices
from tests.support import build
from tests.support.activity_steps import DAY, log, make_colleague, pay_dues, report, running_activity, visit
from tests.support.dashboard_lists import (
    CARDS,
    RECENT,
    clerk_with,
    in_days,
    lines_in,
    list_links,
    recent,
    recent_text,
    signed_in,
)
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.services.courses import announce_course
from trainings.services.places import enrol

pytestmark = pytest.mark.django_db
COUNCIL_LINES = [
    ("Meeting called", None),
    ("Decision adopted", None),
    ("Action items done", 1),
    ("Progress reports verified", 1),
    ("Progress reports recorded", 1),
    ("Payments recorded", 1),
]
HANDOVER_LINE = ("Tasks handed over to the network", 1)
DUES_LINE = ("Dues and fees received", 1)
ALL_LINES = [
    *COUNCIL_LINES,
    ("Membership applications", 1),
    ("Visits and calls", 1),
    DUES_LINE,
    ("Messages to members", 1),
    ("Courses announced", 1),
    ("Enrolments", 1),
    ("Requests and tenders opened", 2),
    ("Ideas submitted", 1),
    HANDOVER_LINE,
]


@pytest.fixture
def colleague():
    return make_colleague()


@pytest.fixture
def activity(colleague):
    return running_activity(colleague)


@pytest.fixture
def one_of_each(colleague, activity):
    outsider = build.user("SECRET outsider")
    log(build.meeting(state=Meeting.State.CALLED), "called", old="draft", by=colleague)
    log(build.adopted_decision(), "adopted", old="proposed", by=outsider)
    council.close_action_item(item=build.action_item(), state="done", note="SECRET note", by=colleague)
    entry = report(activity, colleague)
    plans.verify_entry(entry=entry, percent=Decimal(80), reason="SECRET doubt", by=build.user("SECRET outsider"))
    funding = build_money.approved_funding(plan=activity.plan)
    plans.record_payment(funding=funding, amount=100, paid_on=DAY, note="SECRET note", by=colleague)
    log(build_review.application(), "applied", old="draft", by=outsider)
    firm = build_firms.firm()
    visit(firm, colleague)
    pay_dues(colleague)
    build_notices.notice(outsider)
    course = announce_course(course=build_trainings.course("draft"), by=colleague)
    enrol(course=course, learner=build_trainings.learner("SECRET learner"), door="public")
    for number in ("", "1103005"):
        log(build_needs.need(setad_number=number), "open", old="draft", by=outsider)
    log(build_ideas.idea(name="SECRET thinker"), "submitted", by=None)
    log(build_handover.duty("transferred"), "transferred", old="shadowing", by=colleague)


@pytest.fixture
def readers(cast, groups):
    treasurer = build.user(is_staff=True)
    treasurer.groups.add(groups["dues treasurer"])
    return {role: user for role, user in cast.items() if user and user.is_staff} | {"treasurer": treasurer}


@pytest.mark.usefixtures("one_of_each")
def test_each_role_reads_its_lines(readers):
    assert {role: recent(user) for role, user in readers.items()} == {
        "facilitator": ALL_LINES,
        "staff": ALL_LINES,
        "supervisor": [*COUNCIL_LINES, HANDOVER_LINE],
        "council_member": [*COUNCIL_LINES, HANDOVER_LINE],
        "administrator": [*COUNCIL_LINES, HANDOVER_LINE],
        "treasurer": [DUES_LINE],
    }


@pytest.mark.usefixtures("one_of_each")
def test_no_role_reads_a_secret(readers):
    pages = {(role, url): signed_in(user).get(url).text for role, user in readers.items() for url in (RECENT, CARDS)}

    assert [place for place, html in pages.items() if "SECRET" in html] == []
    assert [role for role in readers if "Colleague" not in pages[role, RECENT]] == []


@pytest.mark.usefixtures("one_of_each")
def test_every_link_opens(readers):
    refused = []
    for role in ("facilitator", "council_member", "treasurer"):
        client = signed_in(readers[role])
        links = list_links(client.get(RECENT))
        assert links
        refused += [(role, url) for url in links if client.get(url, follow=True).status_code != 200]

    assert refused == []


@pytest.mark.usefixtures("one_of_each")
def test_line_needs_its_links_permission():
    clerk = clerk_with("actionplans.view_progressentry", "actionplans.view_payment", "trainings.view_enrolment")

    assert recent(clerk) == []


@pytest.mark.usefixtures("one_of_each")
def test_module_takes_its_lines(facilitator):
    switch_modules(choices={"tenders": False})
    without_tenders = recent(facilitator)

    switch_modules(choices=dict.fromkeys(["market", "ideas", "handover", "dues"], False))

    assert ("Requests and tenders opened", 1) in without_tenders
    assert recent(facilitator) == [line for line in ALL_LINES[:-3] if line != DUES_LINE]


@pytest.mark.parametrize(
    "label",
    [
        "market.NeedAnswer",
        "market.AnswerPartner",
        "council.BallotPaper",
        "council.Vote",
        "trainings.Application",
        "members.FirmReturn",
        "members.VerdictBallot",
        "ideas.IdeaScore",
        "accounts.User",
    ],
)
def test_private_kinds_are_never_listed(colleague, label):
    """Under every state that a listed kind has, and with the key of a listed record."""
    key = build_ideas.idea().key
    row = apps.get_model(label)()
    facts = {"by": colleague, "role": role_of(colleague), "old": "", "why": "", "at": timezone.now(), "key": key}
    states = ["submitted", "for", "against", "filed", "given", "recorded", "applied", "confirmed", "active"]
    StateChange.objects.bulk_create(line_of(row, new=state, **facts) for state in states)
    owner = build.user(is_staff=True, is_superuser=True)

    assert recent(owner) == []
    assert signed_in(owner).get(CARDS).text == ""


def test_own_work_is_left_out(facilitator, colleague):
    for by in (facilitator, colleague, colleague):
        visit(build_firms.firm(), by)

    assert recent(facilitator) == [("Visits and calls", 2)]
    assert recent(colleague) == [("Visits and calls", 1)]


def test_hidden_visit_is_not_counted(facilitator, staff, colleague):
    visit(build_firms.representative(build_firms.firm("Her own"), facilitator).firm, colleague)
    visit(build_firms.firm("Another"), colleague)

    assert recent(staff) == [("Visits and calls", 2)]
    assert recent(facilitator) == [("Visits and calls", 1)]
    assert "Her own" not in recent_text(facilitator)


def test_deleted_record_is_not_counted(facilitator, colleague):
    visit(build_firms.firm(), colleague).delete()

    assert recent(facilitator) == []


def test_deciding_voter_is_not_named(facilitator, colleague):
    log(build.adopted_decision(), "adopted", old="proposed", by=colleague)

    assert recent(facilitator) == [("Decision adopted", None)]
    assert "Colleague" not in recent_text(facilitator)


def test_only_staff_are_named(facilitator, council_member):
    User.objects.filter(pk=council_member.pk).update(full_name="Member")
    for author in (council_member, build.user("Founder", is_superuser=True)):
        build_notices.notice(author)

    assert "Founder" in recent_text(facilitator)
    assert "Member " not in recent_text(facilitator) + " "


def test_bid_changes_nothing(facilitator, colleague):
    need = open_need(need=build_needs.need("draft", [build_firms.capability()]), by=colleague)
    before = recent_text(facilitator)

    log(build_needs.answer(need, build_firms.firm()), "submitted", by=build.user())

    assert recent(facilitator) == [("Requests and tenders opened", 1)]
    assert recent_text(facilitator) == before


def test_long_line_counts_the_rest(facilitator):
    for _idea in range(32):
        log(build_ideas.idea(), "submitted", by=None)

    response = signed_in(facilitator).get(RECENT)

    assert lines_in(response) == [("Ideas submitted", 32)]
    assert len(list_links(response)) == 30
    assert "and 2 more" in response.text
    assert "and 31 more" in signed_in(facilitator).get(CARDS).text


@pytest.mark.usefixtures("one_of_each")
def test_card_shows_six_lines(desk):
    response = desk.get(CARDS)

    assert lines_in(response) == COUNCIL_LINES
    assert "Show all (15)" in response.text


def test_chosen_date_reaches_further(desk):
    for days in (7, 8, 366):
        log(build_ideas.idea(), "submitted", by=None, at=timezone.now() - dt.timedelta(days=days))

    page = submit_form(desk, RECENT, {"since": in_days(-366).isoformat()}, button="Show")

    assert lines_in(desk.get(RECENT)) == [("Ideas submitted", 1)]
    assert lines_in(page.response) == [("Ideas submitted", 3)]


@pytest.mark.parametrize("typed", ["", "last week", "2020-01-01", "2090-01-01"])
def test_bad_date_keeps_input(desk, typed):
    log(build_ideas.idea(), "submitted", by=None)

    response = desk.get(RECENT, {"since": typed})

    assert list(response.context["form"].errors) == ["since"]
    assert response.context["form"]["since"].value() == typed
    assert lines_in(response) == []
    assert "Nothing new" not in response.text
