"""The first steps and the public menu before the cluster is named, and for a cluster that already has data."""

import pytest
from django.core.management import call_command
from django.urls import reverse

from core import modules
from council.models import Cluster
from members.models import Network
from ops.setup.prompts import Draft, Talk
from ops.setup.steps import ask_cluster
from persian.jalali import today
from tests.cluster_portal.start_page import WELCOME, links, open_steps, start
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from trainings.models import Course

pytestmark = pytest.mark.usefixtures("db", "english")


@pytest.fixture
def owner(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return client


def test_cluster_is_named_first(owner):
    assert list(open_steps(owner)) == ["cluster"]


def test_existing_cluster_keeps_modules(owner, cluster):
    submit_form(owner, reverse("admin:council_cluster_change", args=[cluster.pk]), {"name": "Rugs"}).accepted()
    assert modules.is_on("market")


def test_late_cluster_enters_its_past(owner):
    build.cluster(stage="handed_over")
    build.plan(year=build.year(1402, state="planning"))
    later = {link.title: link.url for link in start(owner).later}
    assert owner.get(open_steps(owner)["approval"].ways[0].url).context["subject"] == "1402"
    assert owner.get(later["Record the handover"]).context["subject"] == "handover"
    assert later["Enter earlier years"] == reverse("admin:actionplans_year", args=[1402])


def test_supervisor_gets_the_dashboard(supervisor_client, cluster):
    assert 'id="start"' not in supervisor_client.get("/en/admin/").text


def test_dashboard_follows_approval(owner):
    build.approve(build.activity(build.plan()).plan)
    page = owner.get("/en/admin/").text
    assert WELCOME not in page
    assert 'id="step-progress"' in page


def test_tabs_and_buttons_appear_with_content(client, cluster):
    build.seat()
    build.institution()
    build.adopted_decision()
    build_trainings.course()
    Network.objects.create(key="weavers", name="Weavers", kind="business", founded_on=today())
    assert len(links(client, reverse("council:decision_list"), "//main//*[@class='tabs']")) == 4
    assert reverse("members:network_list") in links(client, reverse("members:firm_list"), "//main")
    assert reverse("trainings:mine") in links(client, reverse("trainings:course_list"), "//main")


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
