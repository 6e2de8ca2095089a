"""The first steps of a new portal, and its public menu on day one."""

import pytest
from django.core.management import call_command
from django.urls import reverse
from lxml import html

from accounts.models import User
from actionplans.models import ActionPlan, Activity
from actionplans.registries.beginnings import kinds_for
from core import modules
from council.models import Cluster, ProgramYear
from members.models import FirmReview, Network
from ops.setup.prompts import Draft, Talk
from ops.setup.steps import ask_cluster
from persian.jalali import today, year_of
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = pytest.mark.usefixtures("db", "english")
WELCOME = "Welcome. Start with your plans."


@pytest.fixture
def owner(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return client


@pytest.fixture
def year(owner):
    submit_form(owner, reverse("admin:council_cluster_add"), {"name": "Carpets", "province": "Fars"}).accepted()
    return ProgramYear.objects.get()


def start(client):
    return client.get(reverse("admin:setup")).context["start"]


def open_steps(client):
    return {step.key: step for step in start(client).steps if not step.is_done}


def links(client, url, within):
    return html.fromstring(client.get(url).text).xpath(f"{within}//a[starts-with(@href, '/')]/@href")


def test_cluster_is_named_first(owner):
    assert list(open_steps(owner)) == ["cluster"]


def test_new_cluster_has_no_modules(year):
    assert modules.registered()
    assert not any(map(modules.is_on, modules.registered()))
    assert year.year == year_of(today())


def test_existing_cluster_keeps_modules(owner, cluster):
    submit_form(owner, reverse("admin:council_cluster_change", args=[cluster.pk]), {"name": "Rugs"}).accepted()
    assert modules.is_on("market")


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
    for button in ("Approve the year", "Start the year"):
        follow(button, button=button)

    assert "approval" not in open_steps(owner)
    assert "Supervision visit due" not in owner.get("/en/admin/").text
    owner.logout()
    assert "Export fair" in owner.get(f"/en/progress/{year.year}/").text


def test_late_cluster_enters_its_past(owner):
    build.cluster(stage="handed_over")
    build.plan(year=build.year(1402, state="planning"))
    later = {link.title: link.url for link in start(owner).later}
    assert owner.get(open_steps(owner)["approval"].ways[0].url).context["subject"] == "1402"
    assert owner.get(later["Record the handover"]).context["subject"] == "handover"
    assert later["Enter earlier years"] == reverse("admin:actionplans_year", args=[1402])


def test_supervisor_gets_the_dashboard(supervisor_client, cluster):
    assert 'id="start"' not in supervisor_client.get("/en/admin/").text


def test_steps_can_be_hidden(owner, year):
    page = submit_form(owner, "/en/admin/", button="Hide these steps for now")
    assert WELCOME not in page.text
    assert reverse("admin:setup") in page.links


def test_dashboard_follows_approval(owner):
    build.approve(build.activity(build.plan()).plan)
    page = owner.get("/en/admin/").text
    assert WELCOME not in page
    assert 'id="step-progress"' in page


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
    client.logout()
    found = set(links(client, "/en/", "//body"))
    assert reverse("members:register_start") in found
    assert reverse("council:contact") not in found
    assert [url for url in found if 'class="empty' in client.get(url, follow=True).text] == []


@pytest.mark.parametrize("page", ["council:decision_list", "members:firm_list", "trainings:course_list"])
def test_no_tab_or_button_leads_to_nothing(client, year, no_messages, page):
    client.logout()
    found = links(client, reverse(page), "//main//*[@class='tabs' or @class='actions']")
    assert set(found) <= {reverse(page), reverse("members:register_start")}


def test_tabs_and_buttons_appear_with_content(client, cluster):
    build.seat()
    build.institution()
    build.adopted_decision()
    build_trainings.course()
    Network.objects.create(key="weavers", name="Weavers", kind="business", founded_on=today())
    assert len(links(client, reverse("council:decision_list"), "//main//*[@class='tabs']")) == 4
    assert reverse("members:network_list") in links(client, reverse("members:firm_list"), "//main")
    assert reverse("trainings:mine") in links(client, reverse("trainings:course_list"), "//main")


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


def test_entries_appear_with_content(client, cluster):
    contents = {
        "council:contact": lambda: Cluster.objects.update(office_phone="06133330000"),
        "council:composition": build.seat,
        "members:firm_list": lambda: build_firms.firm(is_listed=True),
        "trainings:course_list": build_trainings.course,
        "reports:results": lambda: Course.objects.update(state="closed"),
        "council:meeting_list": build.meeting,
        "council:decision_list": build.adopted_decision,
    }
    for name, add in contents.items():
        assert reverse(name) not in links(client, "/en/about/", "//*[self::nav or self::footer]"), name
        add()
        assert reverse(name) in links(client, "/en/about/", "//*[self::nav or self::footer]"), name


@pytest.mark.parametrize("is_asking", [True, False])
def test_only_interactive_setup_switches_off(tmp_path, is_asking):
    answers = {"cluster": "empty", "cluster_name": "Carpets", "cluster_province": "Fars", "cluster_stage": "new"}
    talk = Talk(given=answers, earlier={}, draft=Draft(tmp_path / "answers"), is_asking=is_asking, say=str)
    call_command("load_cluster", ask_cluster(talk, tmp_path)[0], verbosity=0)
    assert any(map(modules.is_on, modules.registered())) != is_asking
