"""A proposal of a year's plans or budget is read as one overview, wherever members meet it."""

import datetime as dt
from decimal import Decimal

import pytest
import time_machine
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import translation

from actionplans import services as plan_services
from actionplans.models import ActionPlan, Funding
from council.documents.paper import invitations_pdf, unreached
from council.models import Decision, MailRule, ProgramYear, Seat
from persian.jalali import today
from post.models import Message
from tests.actionplans import build_ballots, build_plans
from tests.council import voting_by_mail
from tests.council.build_overview import (
    BILLION,
    above_rows,
    call,
    editor,
    english_url,
    funders,
    invitation,
    next_year,
    plain,
    propose,
    propose_all,
    rows,
    take_all_off,
)
from tests.support import build

pytestmark = pytest.mark.django_db
HEADLINE = "3 action plans for 2025/26 10 billion rials 9 in cash and 1 in kind"
OWN = "Your institution leads plans 1 and 3, and is asked for 6 billion rials in cash and 1 billion rials in kind."
ROWS = [
    "1 Welder training 6 Towns Company 50%",
    "2 Joint market 4 College 30%",
    "3 Trade fair — Towns Company 20%",
]
LAST_DAY = dt.date(2025, 3, 20)


@pytest.fixture
def scene():
    return next_year()


def fund_last_year(scene, paid=0, **fields):
    line = build.funding(scene.last_plan, approved=8 * BILLION, pledged=8 * BILLION, institution=scene.towns, **fields)
    if paid:
        build.payment(line, paid)


def close_last_year():
    ProgramYear.objects.filter(year=1403).update(state="closed")


def test_total_and_own_share_lead(scene):
    page = invitation(propose_all(scene), scene.zahra)
    assert above_rows(page) == [f"{HEADLINE} {OWN}"]
    assert rows(page) == ROWS
    assert funders(page) == ["Towns Company 7 including 1 in kind", "College 3"]
    assert "Work on Trade fair" in page.text


def test_own_institution_is_first_funder(scene):
    assert funders(invitation(propose_all(scene), scene.ali))[0] == "College 3"


def test_no_institution_no_sentence(scene):
    assert above_rows(invitation(propose_all(scene), scene.sara)) == [HEADLINE]


@pytest.mark.parametrize(
    ("paid", "kind", "is_closed", "sentence"),
    [
        (5 * BILLION, "cash", False, "2024/25: 8 billion rials approved; 5 paid in cash so far."),
        (5 * BILLION, "cash", True, "2024/25: 8 billion rials approved; 5 paid in cash."),
        (5 * BILLION, "in_kind", True, "2024/25: 8 billion rials approved; 5 provided in kind."),
        (0, "cash", True, "2024/25: 8 billion rials approved; no payments recorded."),
    ],
)
def test_last_year_follows_total(scene, paid, kind, is_closed, sentence):
    fund_last_year(scene, paid, kind=kind)
    if is_closed:
        close_last_year()
    assert above_rows(invitation(propose_all(scene), scene.sara)) == [f"{HEADLINE} {sentence}"]


def test_unapproved_pledge_is_not_last_years(scene):
    build.funding(scene.last_plan, pledged=8 * BILLION)
    assert above_rows(invitation(propose_all(scene), scene.sara)) == [HEADLINE]


def test_part_of_year_is_not_compared(scene):
    fund_last_year(scene)
    propose(scene.item, scene.plans[:1], scene.lines[:1])
    call(scene)
    assert above_rows(invitation(scene, scene.sara)) == ["1 action plan for 2025/26 6 billion rials"]


@pytest.mark.parametrize(
    ("report", "is_closed", "mention"),
    [
        ({"verified": 60}, True, " In 2024/25: Partly done"),
        ({"verified": 95}, True, ""),
        ({"verified": 100}, True, ""),
        ({"verified": 60}, False, " In 2024/25: Behind schedule"),
        ({"percent": 60}, True, " In 2024/25: 60% reported"),
        ({"percent": 95}, True, ""),
        (None, False, ""),
    ],
)
def test_row_mentions_only_a_shortfall(scene, report, is_closed, mention):
    if report:
        build.entry(scene.last_plan.activities.get(), as_of=LAST_DAY, **{"percent": report.get("verified")} | report)
    if is_closed:
        close_last_year()
    assert rows(invitation(propose_all(scene), scene.sara))[0].replace(".0%", "%") == ROWS[0] + mention


def test_plans_and_budget_apart(scene):
    fund_last_year(scene)
    propose(scene.item, plans=scene.plans)
    propose(scene.item, lines=[*scene.lines, build.funding(scene.plans[2], pledged=BILLION)])
    call(scene)
    page = invitation(scene, scene.zahra)
    plans, budget = above_rows(page)
    assert plans == "3 action plans for 2025/26 This proposal has no budget. Your institution leads plans 1 and 3."
    assert budget == (
        "Budget for 3 action plans of 2025/26 11 billion rials 10 in cash and 1 in kind "
        f"2024/25: 8 billion rials approved; no payments recorded. {OWN}"
    )
    assert rows(page)[3:5] == ROWS[:2]


@pytest.mark.parametrize("is_confidential", [False, True])
def test_budget_reveals_no_closed_plan(scene, is_confidential):
    if is_confidential:
        propose(build.agenda_item(scene.meeting), plans=scene.plans, confidential_until=today())
    propose(scene.item, lines=scene.lines[:1])
    call(scene)
    page = invitation(scene, scene.sara)
    assert rows(page) == ["1 Welder training 6"]
    assert "Work on" not in page.text


def test_added_budget_names_earlier_one(scene):
    fund_last_year(scene)
    propose(scene.item, lines=[build.funding(scene.last_plan, pledged=BILLION)])
    call(scene)
    earlier = "Other decisions approved 8 billion rials for the same plans."
    page = invitation(scene, scene.sara)
    assert above_rows(page) == [f"Budget for 1 action plan of 2024/25 1 billion rials {earlier}"]


def test_changes_show_old_amounts(scene):
    propose_all(scene)
    Funding.objects.filter(pk=scene.lines[0].pk).update(pledged=5 * BILLION)
    plan_services.withdraw_proposal(proposal=scene.plans[2].proposals.get(), by=None)
    Decision.objects.filter(pk=scene.decision.pk).update(text_en="Approve two.")
    page = invitation(scene, scene.sara)
    assert above_rows(page)[0].endswith(
        "Changed since the invitation: plan 1; “Trade fair” removed; the total was 10 billion rials."
    )
    assert "<del>6</del>" in page.text
    assert "The invitation said: Approve them." in page.text
    assert "Taken off this proposal" not in page.text


def test_proposal_without_its_plans_says_so(scene):
    take_all_off(propose_all(scene))
    page = plain(invitation(scene, scene.sara).text)
    assert "Taken off this proposal since the invitation: 3 action plans for 2025/26: 10 billion rials" in page


def test_plans_joining_budget_keep_old_amounts(scene):
    decision = propose(scene.item, lines=scene.lines)
    call(scene)
    plan_services.propose_plans(decision=decision, plans=scene.plans, by=None)
    Funding.objects.filter(pk=scene.lines[0].pk).update(pledged=5 * BILLION)
    assert "<del>6</del>" in invitation(scene, scene.sara).text


def test_alternate_reads_her_members_share(scene):
    alternate = build.seat("نادر", alternate_for=scene.zahra, email="nader@example.org")
    assert above_rows(invitation(propose_all(scene), alternate)) == [f"{HEADLINE} {OWN}"]


def test_later_proposal_says_so(scene):
    call(scene)
    propose(scene.item, scene.plans, scene.lines)
    assert above_rows(invitation(scene, scene.sara)) == [f"{HEADLINE} Added after the invitation was sent."]


@pytest.mark.parametrize(("amounts", "shown"), [([400_000_000], "400"), ([BILLION, 2_500_000], "1,002.5")])
def test_small_amounts_keep_their_digits(scene, amounts, shown):
    propose(scene.item, scene.plans[:1], [build.funding(scene.plans[0], pledged=rials) for rials in amounts])
    call(scene)
    assert rows(invitation(scene, scene.sara)) == [f"1 Welder training {shown} Towns Company 50%"]


def test_confidential_overview_stays_off_link(scene):
    page = invitation(propose_all(scene, confidential_until=today()), scene.zahra)
    assert "Welder" not in page.text
    assert above_rows(page) == []


def test_dashboard_leads_with_share(client, scene, council_member):
    Seat.objects.filter(pk=scene.zahra.pk).update(user=council_member)
    propose_all(scene)
    client.force_login(council_member)
    page = client.get(english_url("council:desk"))
    assert f"3 action plans for 2025/26: 10 billion rials {OWN} Read and comment" in plain(page.text)
    assert rows(page) == ROWS


def test_editor_shows_overview(desk, scene):
    page = editor(desk, propose_all(scene))
    assert above_rows(page) == [HEADLINE]
    assert rows(page) == ROWS


def test_email_has_overview(scene):
    propose_all(scene)
    body = plain(Message.objects.get(to="zahra@example.org").body)
    assert "۳ برنامه عمل برای سال ۱۴۰۴: ۱۰ میلیارد ریال" in body
    assert "نهاد شما مسئول برنامه‌های ۱ و ۳ است" in body
    assert "دانشکده فنی: ۳٬۰۰۰٬۰۰۰٬۰۰۰ ریال نقدی" in body
    assert "نهاد شما" not in Message.objects.get(to="sara@example.org").body


@time_machine.travel(voting_by_mail.NOON)
def test_ballot_has_overview(client, desk, scene):
    MailRule.objects.create(valid_from=dt.date(2022, 3, 21))
    Seat.objects.filter(pk=scene.ali.pk).update(email="ali@example.org")
    decision = build_ballots.by_mail()
    plan_services.propose_plans(decision=decision, plans=scene.plans, by=None)
    for line in scene.lines:
        plan_services.propose_funding(funding=line, decision=decision, by=None)
    desk.post(voting_by_mail.page(decision), {"last_day": "1403/03/19"})
    page = client.get("/en" + voting_by_mail.link("zahra@example.org"))
    assert above_rows(page) == [f"{HEADLINE} {OWN}"]
    assert "نهاد شما مسئول" in voting_by_mail.newest("zahra@example.org").body


@pytest.mark.parametrize("language", ["fa", "en"])
@pytest.mark.parametrize("is_split", [False, True])
def test_nine_plans_print_on_two_pages(scene, language, is_split):
    plans = [*scene.plans, *(build_plans.draft(scene.year, 5) for _number in range(6))]
    ActionPlan.objects.filter(year=scene.year).update(weight=Decimal(11), lead=scene.towns)
    lines = [*scene.lines, *(build.funding(plan, pledged=BILLION) for plan in plans[3:])]
    propose(scene.item, plans, [] if is_split else lines)
    if is_split:
        propose(scene.item, lines=lines)
    call(scene)
    with translation.override(language):
        content = invitations_pdf(scene.meeting, unreached(scene.meeting))
    assert content.count(b"/Type/Page/") + content.count(b"/Type /Page\n") == 2


def test_queries_do_not_grow_with_plans(scene):
    propose_all(scene)
    invitation(scene, scene.zahra)
    with CaptureQueriesContext(connection) as few:
        invitation(scene, scene.zahra)
    more = [build_plans.draft(scene.year, 1) for _number in range(3)]
    plan_services.propose_plans(decision=scene.decision, plans=more, by=None)
    invitation(scene, scene.zahra)
    with CaptureQueriesContext(connection) as many:
        invitation(scene, scene.zahra)
    assert len(many) == len(few)
