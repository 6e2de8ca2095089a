"""A member has one list of tasks, and the secretariat sees her reply and action items on her seat."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse
from lxml import html

from accounts.domain import roles
from accounts.registries import start, waiting
from accounts.services import vouch_for
from actionplans.models import ActionPlan
from council.admin.seat_activity import seat_lists
from council.models import InstitutionAgent, Invitation, Seat
from persian.jalali import today, year_of
from tests.ideas import build_ideas
from tests.support import build
from tests.trainings import build_trainings
from trainings.models import EnrolmentRequest

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
DAY = dt.timedelta(days=1)
POINTER = "See your tasks on your council dashboard"


@pytest.fixture
def seat(council_member):
    return build.seat(user=council_member, institution=build.institution())


@pytest.fixture
def member(client, seat):
    client.force_login(seat.user)
    return client


@pytest.fixture
def ask(monkeypatch):
    """A task that another app puts on “My account”."""
    task = start.Ask(title="Send an update", url="/update/", facts=["3 activities"], due=today() - DAY)
    monkeypatch.setattr(start.on_start, "_providers", [*start.on_start._providers, (99, lambda user: [task])])
    return task


def tasks(client):
    page = html.fromstring(client.get(reverse("council:desk")).text)
    return page.xpath("//*[@id='ballots']//a/@href")


def account(client):
    return client.get(reverse("accounts:home")).text


def test_progress_update_is_on_the_dashboard(member, seat):
    year = build.year(year_of(today()))
    plan = build.plan(year=year, lead=seat.institution)
    build.activity(plan, start=year.start, finish=year.end)
    build.approve(plan, in_force_on=year.start)
    ActionPlan.objects.update(state="running")

    assert tasks(member) == [reverse("actionplans:own")]
    assert "Progress update" not in account(member)
    assert POINTER in account(member)


def test_task_of_unknown_source_is_not_lost(member, ask):
    assert ask.title in account(member)
    assert POINTER in account(member)


@pytest.mark.parametrize("acts_for", ["firm", "buyer"])
def test_other_work_joins_the_list(member, seat, ask, acts_for):
    if acts_for == "firm":
        seat.user.groups.add(Group.objects.get(name=roles.FIRM_REPRESENTATIVE))
    if acts_for == "buyer":
        InstitutionAgent.objects.create(user=seat.user, institution=seat.institution)

    assert tasks(member) == [ask.url]
    assert ask.title not in account(member)
    assert POINTER in account(member)


def test_question_about_her_idea_joins_the_list(member, seat):
    idea = build_ideas.idea("asked", user=seat.user, question="How much?")

    assert tasks(member) == [reverse("ideas:track", args=[idea.code])]
    assert "How much?" not in account(member)


@pytest.mark.parametrize("known_by", ["user", "email", "mobile", "request"])
def test_her_courses_join_the_list(member, seat, ask, known_by):
    user = seat.user
    user.mobile = "+989120000001"
    user.save()
    vouch_for(user)
    if known_by == "request":
        EnrolmentRequest.objects.create(course=build_trainings.course(), contact=user.mobile)
    else:
        build_trainings.learner(**{known_by: user if known_by == "user" else getattr(user, known_by)})

    assert tasks(member) == [ask.url]
    assert ask.title not in account(member)


def test_second_role_has_one_list(member, seat, ask):
    seat.user.groups.add(Group.objects.get(name=roles.TREASURER))
    InstitutionAgent.objects.create(user=seat.user, institution=seat.institution)

    assert ask.url in tasks(member)
    assert ask.title not in account(member)
    assert POINTER in account(member)


def test_a_task_is_listed_once(member, seat, ask, monkeypatch):
    InstitutionAgent.objects.create(user=seat.user, institution=seat.institution)
    queue = waiting.WaitingItem(1, "Updates", ask.url)
    monkeypatch.setattr(waiting, "items_for", lambda *args, **kwargs: [queue])

    assert tasks(member) == [ask.url]


def test_no_link_after_the_seat_ends(member):
    Seat.objects.update(valid_to=today() - DAY)

    assert POINTER not in account(member)


def test_staff_with_a_seat_keep_their_list(desk, facilitator):
    build.seat(user=facilitator, institution=build.institution())

    assert POINTER not in account(desk)


@pytest.mark.parametrize("role", ["facilitator", "staff"])
def test_seat_shows_reply_and_action_items(client, request, seat, role):
    meeting = build.meeting(state="called", held_on=today() + DAY)
    Invitation.objects.create(meeting=meeting, seat=seat, answer="apology")
    Invitation.objects.create(meeting=meeting, seat=seat, answer="alternate", alternate="Amini", round=2)
    build.action_item(seat=seat, text="Book a hall", due_on=today() - DAY)
    build.action_item(institution=seat.institution, text="Name a contact")
    build.action_item(text="Somebody else’s")
    client.force_login(request.getfixturevalue(role))

    page = client.get(reverse("admin:council_seat_change", args=[seat.pk])).text

    assert "Sending an alternate: Amini" in page
    assert "Cannot attend" not in page
    assert "Book a hall" in page
    assert "Name a contact" in page
    assert "Somebody else’s" not in page


def test_seat_lists_need_their_permissions(seat):
    Invitation.objects.create(meeting=build.meeting(state="called", held_on=today()), seat=seat)
    build.action_item(seat=seat)

    assert seat_lists(seat, build.user()) == []
