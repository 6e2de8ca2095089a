"""The first steps of a new portal, and its public menu on day one."""

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import translation

from accounts.models import User
from actionplans.models import ActionPlan, Activity
from actionplans.registries.beginnings import kinds_for
from core import modules
from council.models import Cluster, ProgramYear
from members.models import FirmReview
from persian.jalali import today, year_of
from tests.cluster_portal.start_page import WELCOME, links, open_steps, start
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = pytest.mark.usefixtures("db", "english")


@pytest.fixture(scope="module")
def new_cluster(shared):
    """The portal's only user has just named the cluster."""
    client = Client()
    client.force_login(build.user(is_staff=True, is_superuser=True))
    with translation.override("en"):
        submit_form(client, reverse("admin:council_cluster_add"), {"name": "Carpets", "province": "Fars"}).accepted()


@pytest.fixture
def owner(client, new_cluster):
    client.force_login(User.objects.get())
    return client


@pytest.fixture
def year(new_cluster):
    return ProgramYear.objects.get()


def test_new_cluster_has_no_modules(year):
    assert modules.registered()
    assert not any(map(modules.is_on, modules.registered()))
    assert year.year == year_of(today())


def test_every_link_opens(owner, year):
    found = links(owner, "/en/admin/", "//*[@id='start']")
    assert {owner.get(url, follow=True).status_code for url in found} == {200}


def test_steps_tick_themselves(owner, year):
    steps = {
        "plans": lambda: build.plan(year=year),
        "approval": lambda: (
            build.approve(build.activity(ActionPlan.objects.get()).plan),
            ProgramYear.objects.update(state="running", approved_on=today()),
        ),
        "progress": lambda: build.entry(Activity.objects.get()),
        "online": lambda: FirmReview.objects.create(firm=build_firms.firm(state="applied"), round=1, act="applied"),
        "members": build_firms.firm,
        "course": lambda: build_trainings.course(state="draft"),
        "announce": lambda: Course.objects.update(state="open"),
    }
    for key in list(steps):
        steps.pop(key)()
        assert open_steps(owner).keys() == steps.keys(), key
    assert start(owner).steps == []


def test_meeting_opens_what_is_missing(owner, year):
    def target():
        return open_steps(owner)["approval"].ways[-1].url

    assert target() == ""
    plan = build.plan(year=year)
    assert target() == reverse("admin:council_seat_add")
    build.seat()
    assert target() == reverse("admin:council_councilrule_add")
    build.rule()
    assert target().startswith(reverse("admin:actionplans_propose", args=[year.year]))
    build.approve(build.activity(plan).plan)
    assert target() == reverse("admin:actionplans_year", args=[year.year])
    assert len(open_steps(owner)["approval"].ways) == 1


def test_meeting_publishes_plans(owner, year, no_messages):
    def follow(hint, values=None, button=None):
        way = open_steps(owner)["approval"].ways[-1]
        assert hint in way.hint
        submit_form(owner, way.url, values, button=button).accepted()

    submit_form(owner, open_steps(owner)["plans"].buttons[-1].url, {"title": "Export fair"}).accepted()
    follow("Add the seats", {"person": "Mina", "role": "chair"})
    follow("Set the quorum", button="Save")
    follow("Propose the plans", {"held_on": today().isoformat()})
    for button in ("Mark as held", "Mark the rest present", "Mark the rest in favour", "Record as adopted"):
        follow("Run the meeting", button=button)
    follow("Approve the year", button="Approve the year")

    assert "approval" not in open_steps(owner)
    assert "Supervision visit due" not in owner.get("/en/admin/").text
    owner.logout()
    assert "Export fair" in owner.get(f"/en/progress/{year.year}/").text


def test_steps_can_be_hidden(owner, year):
    page = submit_form(owner, "/en/admin/", button="Hide these steps for now")
    assert WELCOME not in page.text
    assert reverse("admin:setup") in page.links


def test_first_backup_waits_for_data(owner, year):
    assert "There is no backup" not in owner.get("/en/admin/").text
    build_firms.firm()
    assert "There is no backup" in owner.get("/en/admin/").text


def test_planning_is_not_overdue_yet(owner, year):
    assert "Plan the year" not in owner.get("/en/admin/").text


def test_note_goes_with_sms(owner, year, no_messages, settings):
    assert "sends nothing" in owner.get("/en/admin/").text
    settings.SMS_GATEWAY = "tests.support.gateway.SilentSms"
    assert "sends nothing" not in owner.get("/en/admin/").text


def test_day_one_has_no_empty_page(client, year, no_messages):
    found = set(links(client, "/en/", "//body"))
    assert reverse("members:register_start") in found
    assert reverse("council:contact") not in found
    assert [url for url in found if 'class="empty' in client.get(url, follow=True).text] == []


@pytest.mark.parametrize("page", ["council:decision_list", "members:firm_list", "trainings:course_list"])
def test_no_tab_or_button_leads_to_nothing(client, year, no_messages, page):
    found = links(client, reverse(page), "//main//*[@class='tabs' or @class='actions']")
    assert set(found) <= {reverse(page), reverse("members:register_start")}


@pytest.mark.parametrize("model", ["actionplans_actionplan", "trainings_course"])
def test_forms_do_not_mention_english(owner, year, model):
    assert "in english" not in owner.get(reverse(f"admin:{model}_add")).text.lower()


def test_no_plans_from_modules_that_are_off(owner, year):
    assert not kinds_for(User.objects.get())
    Cluster.objects.update(modules={})
    assert set(kinds_for(User.objects.get())) == {"gap", "idea"}


@pytest.mark.parametrize("model", ["reach_visit", "members_jointaction", "members_network"])
def test_empty_choice_of_firms_offers_one(owner, year, model):
    url, add = reverse(f"admin:{model}_add"), reverse("admin:members_firm_add")
    assert add in links(owner, url, "//main//form")
    build_firms.firm()
    assert add not in links(owner, url, "//main//form")


@pytest.mark.parametrize(("model", "promise"), [("council_seat", "by SMS"), ("trainings_course", "in the message")])
def test_hints_promise_no_message(owner, year, request, model, promise):
    url = reverse(f"admin:{model}_add")
    assert promise in owner.get(url).text
    request.getfixturevalue("no_messages")
    assert promise not in owner.get(url).text


@pytest.mark.parametrize(("role", "approves"), [("facilitator", False), ("staff", True)])
def test_only_approvers_are_told_to_approve(client, new_cluster, person_in, role, approves):
    client.force_login(person_in(role))

    assert ("You approve" in open_steps(client)["online"].hint) is approves
