"""A council member's dashboard: who lands there, and what each card shows."""

import datetime as dt
from decimal import Decimal

import pytest
from django.contrib.auth.models import Group

from accounts.domain import roles
from accounts.registries import waiting
from actionplans.models import PlanProposal
from council import services
from council.models import Invitation, Meeting, ProgramYear, Seat, Vote
from persian.jalali import today
from tests.council import voting_by_mail
from tests.ideas import build_ideas
from tests.simulation.browser import Browser, words_of
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
URL, DAY = "/en/council/desk/", dt.timedelta(days=1)
RECORD = f"{URL}record/"


def page_of(user, url=URL):
    return Browser(user, lambda: None).open(url)


def texts(page, path):
    return [words_of(element) for element in page.tree.xpath(path)]


def tasks(page):
    return texts(page, "//*[@id='ballots']//*[@class='entry-text']/b")


def invite(seat, days=5):
    meeting = build.meeting(state="called", held_on=today() + days * DAY)
    build.agenda_item(meeting, title="Land")
    Invitation.objects.create(meeting=meeting, seat=seat, person=seat.person)
    return meeting


def open_ballot(days):
    seat = voting_by_mail.members()[0]
    ProgramYear.objects.update(end=today() + 30 * DAY)
    decision = services.propose_by_mail(title="Skills test", text="Approved.")
    services.send_ballot(decision=decision, last_day=today() + days * DAY, by=None)
    return seat


@pytest.mark.parametrize(
    ("role", "url"), [(roles.COUNCIL_MEMBER, URL), (roles.FIRM_REPRESENTATIVE, URL), (roles.TREASURER, "/en/admin/")]
)
def test_landing_by_second_role(seat, role, url):
    seat.user.groups.add(Group.objects.get(name=role))
    assert page_of(seat.user, "/en/admin/").url == url


def test_admin_link_opens_admin(seat):
    [url] = page_of(seat.user).tree.xpath("//a[text()='Open the admin']/@href")
    assert page_of(seat.user, url).url.startswith("/en/admin/")


def fetched_tasks(user):
    [url] = page_of(user).tree.xpath("//*[@id='ballots']//@data-tasks")
    return page_of(user, url)


def test_second_role_has_one_task(facilitator):
    build.seat(user=facilitator)
    build.action_item(due_on=today() - DAY)
    fetched = fetched_tasks(facilitator)
    assert fetched.tree.xpath("//a/@href") == ["/en/admin/"]
    assert "Overdue action items" in fetched.text


def test_fetched_heading_counts_all_tasks(facilitator):
    invite(build.seat(user=facilitator))
    build.action_item(due_on=today() - DAY)
    assert texts(page_of(facilitator), "//h2[@id='h-ballots']") == ["Awaiting you 1"]
    assert texts(fetched_tasks(facilitator), "//h2") == ["Awaiting you 2"]


@pytest.mark.parametrize("listed", ["", "x", "-1", "²"])
def test_bad_count_is_zero(facilitator, listed):
    build.seat(user=facilitator)
    build.action_item(due_on=today() - DAY)
    assert texts(page_of(facilitator, f"{URL}tasks/?listed={listed}"), "//h2") == ["Awaiting you 1"]


def test_page_reads_no_staff_queue(facilitator, monkeypatch):
    monkeypatch.setattr(waiting, "items_for", lambda *_arguments, **_options: pytest.fail("They were read."))
    build.seat(user=facilitator)
    page = page_of(facilitator)
    assert page.tree.xpath("//*[@id='ballots']//a/@href") == ["/en/admin/"]
    assert "Nothing pending" not in page.text


def test_plain_member_fetches_no_tasks(seat):
    assert page_of(seat.user).tree.xpath("//@data-tasks") == []


@pytest.mark.parametrize(("field", "days"), [("valid_to", -1), ("valid_from", 1)])
def test_closed_outside_the_term(client, seat, field, days):
    Seat.objects.update(**{field: today() + days * DAY})
    client.force_login(seat.user)
    assert client.get(URL).status_code == 403
    assert client.get(RECORD).status_code == 403


def test_tasks_are_ordered_by_deadline():
    seat = open_ballot(days=7)
    invite(seat)
    build.action_item(seat=seat, text="Late", due_on=today() - DAY)
    build.action_item(seat=seat, text="Not late", due_on=today())
    services.report_done(item=build.action_item(seat=seat, due_on=today() - DAY), text="Done", by=seat.user)
    build_ideas.score(build_ideas.idea("screened", title="Shared store"), seat.user)
    page = page_of(seat.user)
    assert tasks(page) == ["Late", "Reply to the invitation", "Vote: Skills test", "Ideas for you to score (1)"]
    assert "Awaiting you 4" in page.text
    assert "Shared store" in page.text


def test_vote_stays_changeable(client):
    client.force_login(open_ballot(days=7).user)
    page = submit_form(client, URL, {"choice": "for"}, button="Submit my vote")
    assert "Nothing pending" in page.text
    assert "Your vote: For" in page.text
    assert "Your vote: Against" in submit_form(client, URL, {"choice": "against"}).text


def test_reply_in_one_click(client, seat):
    invite(seat)
    client.force_login(seat.user)
    page = submit_form(client, URL, button="Yes")
    assert "You are attending" in page.text
    assert "Your recent actions" in client.get(RECORD).text
    assert tasks(page) == []
    assert "You are not attending" in submit_form(client, URL, button="No").text
    assert "Your alternate is attending: Nader" in submit_form(client, URL, {"alternate": "Nader"}).text


def test_error_opens_its_folds(seat):
    invite(seat)
    item = invite(seat, days=9).agenda.get()
    page = page_of(seat.user)
    assert page.tree.xpath("//main//details[@open]") == []
    page = page.form(action=f"/items/{item.pk}/").submit({"text": "x" * 4001})
    assert len(page.tree.xpath("//details[@open][.//textarea[contains(., 'xxx')]]")) == 3


def test_agenda_stays_during_meeting(seat):
    invite(seat)
    form = page_of(seat.user).form(action="/comment/")
    Meeting.objects.update(state="held", held_on=today())
    page = page_of(seat.user)
    assert "Land" in page.text
    assert page.tree.xpath("//main//form") == []
    assert "My late comment" in form.submit({"text": "My late comment"}).text


def test_no_forms_after_the_term(seat):
    invite(seat)
    Seat.objects.update(valid_to=today())
    page = page_of(seat.user)
    assert "Your term ends before this meeting." in page.text
    assert page.tree.xpath("//main//form") == []
    assert tasks(page) == []
    build.seat(user=seat.user, valid_from=today() + DAY)
    assert page_of(seat.user).find_form(action="/comment/")


def test_alternate_replies_without_voting(council_member):
    member = open_ballot(days=7)
    invite(build.seat(user=council_member, alternate_for=member))
    page = page_of(council_member)
    assert f"alternate for {member.person}" in page.text
    assert tasks(page) == ["Reply to the invitation"]


def test_confidential_change_needs_the_role(seat):
    item, plan = invite(seat).agenda.get(), build.plan(title="Secret plan")
    item.text = "Secret notes"
    item.save()
    activity = build.activity(plan)
    build.approve(plan)
    decision = build.decision(item, text="Secret text", confidential_until=today())
    payload = {"activities": [{"number": activity.number, "weight": "100", "finish": "2025-01-31"}]}
    PlanProposal.objects.create(decision=decision, plan=plan, act="amend", payload=payload)
    page = page_of(seat.user)
    assert texts(page, "//details[@open]//ins") == ["31 January 2025"]
    assert "Secret notes" in page.text
    seat.user.groups.clear()
    page = page_of(seat.user)
    assert "Secret" not in page.source
    assert "1 change" not in page.text
    assert page.tree.xpath("//main//details[@open]") == []


def test_stopping_a_plan_is_open(seat):
    plan = build.plan()
    build.activity(plan)
    build.approve(plan)
    PlanProposal.objects.create(decision=build.decision(invite(seat).agenda.get()), plan=plan, act="stop")
    [item] = texts(page_of(seat.user), "//main//details[@open]")
    assert "Stop action plan" in item


def test_attendance_counts_recorded_meetings(seat):
    both = build.meeting()
    build.attendance(both, seat)
    build.attendance(both, build.seat(user=seat.user), "absent")
    build.attendance(build.meeting(), seat, by_alternate="Nader")
    build.attendance(build.meeting(), seat, "absent")
    build.attendance(build.meeting(), seat, "unknown")
    assert "Attended 1 of 3 meetings" in page_of(seat.user).text
    assert len(texts(page_of(seat.user, RECORD), "//*[@id='attendance']//li")) == 4


def test_record_lists_own_votes(seat):
    decision = build.adopted_decision()
    Vote.objects.create(decision=decision, seat=seat, choice="for")
    Vote.objects.create(decision=decision, seat=build.seat(), choice="against")
    [url] = page_of(seat.user).tree.xpath("//a[normalize-space()='1 roll-call vote']/@href")
    [vote] = texts(page_of(seat.user, url), "//*[@id='votes']//li")
    assert "Your vote: For" in vote


def test_planned_meeting_needs_the_role(seat):
    build.meeting(state="draft", held_on=today() + DAY)
    assert len(texts(page_of(seat.user), "//*[@id='coming']/a")) == 1
    seat.user.groups.clear()
    assert texts(page_of(seat.user), "//*[@id='coming']/a") == []


def test_year_lists_furthest_behind(seat):
    year = build.year()
    for done in (100, 60, 10, 50, 20, 40, 30, 70):
        plan = build.plan(weight=Decimal("12.5"), title=f"At {done}")
        activity = build.activity(plan, finish=year.end.replace(day=1))
        build.approve(plan)
        build.entry(activity, done, as_of=year.end, verified=done)
    ProgramYear.objects.update(state="running", approved_on=build.APPROVAL_DAY)
    page = page_of(seat.user)
    assert "47.5% done, 100% expected" in page.text
    assert "Plans on track or completed: 1 of 8" in page.text
    assert texts(page, "//*[@class='card year-summary']//b") == ["At 10", "At 20", "At 30", "At 40", "At 50"]
    assert "2 more late or at risk" in page.text
