"""An empty portal shows a checklist whose steps tick themselves off."""

import re

import pytest
from django.contrib.auth.models import Group

from accounts import roles
from actionplans.models import ActionPlan, Activity, ProgressEntry
from cluster_portal.dashboard.checklist import STEPS
from council.models import Meeting, ProgramYear, Section
from persian.jalali import today, year_of
from tests import build
from tests.members import build_firms

pytestmark = pytest.mark.django_db
WELCOME = "Welcome. Let’s set up your cluster."


@pytest.fixture
def owner(client, db):
    user = build.user(is_staff=True, is_superuser=True, email="owner@cast.example")
    client.force_login(user)
    return user


def done(client):
    return {row.step.key for row in client.get("/en/admin/setup/").context["checklist"].rows if row.is_done}


def add_supervisor(**fields):
    group, _created = Group.objects.get_or_create(name=roles.SUPERVISOR)
    build.user(is_staff=True, **fields).groups.add(group)


def test_every_button_of_the_checklist_opens_a_page(client, owner):
    page = client.get("/en/admin/").text
    links = re.findall(r'href="([^"]+)"', page.partition('class="cols setup"')[2].partition("</main>")[0])

    assert WELCOME in page
    links += [client.post("/en/admin/setup/", {"step": step.key}).url for step in STEPS]
    for link in links:
        answer = client.get(link, follow=True)
        assert (answer.status_code, bool(answer.getvalue())) == (200, True), link


def test_each_step_is_ticked_by_its_own_data(client, owner):
    this_year = year_of(today())
    steps = {
        "cluster": build.cluster,
        "modules": lambda: client.post("/en/admin/modules/"),
        "sectors": lambda: Section.objects.create(name="بافندگی", order=1),
        "seats": build.seat,
        "quorum": build.rule,
        "colleagues": add_supervisor,
        "members": lambda: build_firms.firm(state="active"),
        "plans": lambda: build.plan(year=build.year(this_year, state="planning", approved_on=None)),
        "meeting": lambda: (
            build.approve(build.activity(ActionPlan.objects.get()).plan),
            Meeting.objects.update(state="published"),
        ),
        "year": lambda: ProgramYear.objects.update(state="running", approved_on=today()),
        "report": lambda: build.entry(Activity.objects.get()),
        "verified": lambda: build.verification(ProgressEntry.objects.get(), percent=50),
    }
    for key, do in steps.items():
        before = done(client)
        do()
        assert done(client) - before == {key}


def test_what_only_looks_like_a_step_does_not_tick_it(client, owner):
    build.seat(is_voting=False)
    add_supervisor(is_active=False)
    build_firms.firm(state="applied")
    build.plan(year=build.year(year_of(today()) - 1, state="planning", approved_on=None))

    assert done(client) & {"seats", "colleagues", "members", "plans"} == set()


def test_a_step_that_one_cannot_do_names_the_role_that_can(client, facilitator):
    client.force_login(facilitator)

    step = client.get("/en/admin/").text.partition('id="step-sectors"')[2].partition("</li>")[0]

    assert "Needs the role “industrial parks staff”" in step
    assert "<button" not in step


def test_a_role_with_no_step_to_do_gets_the_dashboard(client, supervisor):
    client.force_login(supervisor)

    assert "/admin/setup/" not in client.get("/en/admin/").text


def test_it_can_be_hidden_until_the_next_sign_in(client, owner):
    hidden = client.post("/en/admin/setup/", follow=True).text
    client.logout()
    client.force_login(owner)

    assert WELCOME not in hidden
    assert 'href="/en/admin/setup/"' in hidden
    assert WELCOME in client.get("/en/admin/").text


def test_a_portal_with_approved_plans_keeps_its_dashboard(client, owner):
    build.approve(build.activity(build.plan()).plan)

    page = client.get("/en/admin/").text

    assert WELCOME not in page
    assert "Setup is not finished." in page
    assert "plans" in done(client)


def test_only_finishing_the_started_step_returns_to_the_checklist(client, owner):
    build.cluster()
    form = client.post("/en/admin/setup/", {"step": "sectors"}).url

    assert "Back to the setup checklist" in client.get(form).text
    assert client.post(form, {"name": "Weaving", "order": 1, "_addanother": "1"}).url == form
    assert client.post("/en/admin/modules/").url != "/en/admin/setup/"
    assert client.post(form, {"name": "Dyeing", "order": 2}, follow=True).request["PATH_INFO"] == "/en/admin/setup/"
    assert client.post(form, {"name": "Sales", "order": 3}).url == "/en/admin/council/section/"
