"""A stop that the council decides for a later day has no effect before that day, anywhere."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import translation

from actionplans import services
from actionplans.domain.editing.workspace import find_open_meetings
from actionplans.models import ActionPlan, Activity, PlanProposal
from persian.jalali import to_jalali, today
from tests.actionplans import build_plans
from tests.support import build

pytestmark = pytest.mark.django_db
Act = PlanProposal.Act


@pytest.fixture(params=[1, 0], ids=["stops tomorrow", "is stopped as of today"])
def days_left(request):
    return request.param


@pytest.fixture
def stopping(staff, days_left):
    """A running plan of this year, led by an institution. Its stop is written as a row: tomorrow may be next year."""
    build.cluster(years=to_jalali(today())[0] - 1400)
    year = build_plans.planning_year(to_jalali(today())[0])
    [plan] = build_plans.approved(year, "100", by=staff, day=year.start)
    services.approve_year(year=year, by=staff)
    services.start_year(year=year, by=staff)
    build_plans.decide(year, (plan, Act.STOP, {}), day=year.start, by=staff)
    ActionPlan.objects.update(stopped_on=today() + dt.timedelta(days_left), lead=build.institution("lead"))
    with translation.override("en"):
        yield ActionPlan.objects.get()


def test_api_and_pages_agree(client, staff, stopping, days_left):
    state, other = ("running", "stopped") if days_left else ("stopped", "running")
    page = client.get(reverse("reports:plan_detail", args=[stopping.year.year, 1]))
    institution = client.get(reverse("council:institution_detail", args=["lead"])).text

    assert [row["state"] for row in client.get("/api/v1/plans", {"state": state}).json()["rows"]] == [state]
    assert client.get("/api/v1/plans", {"state": other}).json()["rows"] == []
    assert ("Stopped" in institution) == (not days_left)
    assert ["Will stop on" in text for text in (page.text, institution)] == [bool(days_left)] * 2
    assert (page.context["headline"].status == "stopped", bool(page.context["topic"])) == (
        not days_left,
        bool(days_left),
    )
    client.force_login(staff)
    listed = client.get(reverse("admin:actionplans_actionplan_changelist"), {"state__exact": state})
    assert [plan.current_state for plan in listed.context["cl"].result_list] == [state]


def test_its_lead_institution_reports_until_the_stop(client, stopping, days_left):
    person, activity = build.user(), stopping.activities.get()
    build.seat(user=person, institution=stopping.lead)
    client.force_login(person)
    typed = {f"a{activity.pk}-text": "The fair was held.", f"a{activity.pk}-percent": "40"}
    assert Activity.objects.unfinished(as_of=today()).count() == days_left

    response = client.post(reverse("actionplans:own"), typed)

    assert (response.status_code, activity.lead_reports.count()) == ((302, 1) if days_left else (409, 0))
    assert ("The fair was held." in response.text) is not bool(days_left)


def test_it_can_be_amended_until_the_stop_but_not_stopped_again(client, staff, stopping, days_left):
    client.force_login(staff)
    build.meeting(held_on=today(), year=stopping.year)
    editor, stop = (client.get(reverse(f"admin:actionplans_{page}", args=[stopping.pk])) for page in ("edit", "stop"))

    assert (editor.context["mode"], stop.status_code) == ("amend", 404)  # an earlier meeting may still be entered
    assert find_open_meetings(ActionPlan.objects.get()).filter(held_on=today()).exists() == bool(days_left)
    if days_left:
        build_plans.decide(stopping.year, (stopping, Act.AMEND, {"title": "تازه"}), day=today(), by=staff)
        assert (ActionPlan.objects.get().title, ActionPlan.objects.get().weight) == ("تازه", Decimal(100))
