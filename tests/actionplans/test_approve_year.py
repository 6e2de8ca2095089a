"""“Approve the year” also starts a year whose first day has come."""

import pytest
import time_machine
from django.contrib.auth.models import Permission

from council.models import ProgramYear
from tests.actionplans import build_plans
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
PAGE = "/en/admin/actionplans/actionplan/year/1403/"


@pytest.fixture
def plan(facilitator):
    [plan] = build_plans.approved(build_plans.planning_year(), "100", by=facilitator)
    return plan


def approve(client, user):
    client.force_login(user)
    return submit_form(client, PAGE, button="Approve the year", twice=True)


@time_machine.travel("2024-03-20T00:05+03:30")
def test_starts_from_its_first_day(client, facilitator, plan):
    page = approve(client, facilitator)

    plan.refresh_from_db()
    assert "The year is approved and has started." in page.text
    assert plan.year.state == "running"
    assert plan.state == "running"


@time_machine.travel("2024-03-19T23:00+03:30")
def test_future_year_is_only_approved(client, facilitator, plan):
    page = approve(client, facilitator)

    assert ProgramYear.objects.get().state == "approved"
    assert "Start the year" in page.text


def test_starting_needs_permission(client, plan):
    clerk = build.user(is_staff=True)
    clerk.user_permissions.set(Permission.objects.filter(codename__in=["view_actionplan", "approve_year"]))

    approve(client, clerk)

    assert ProgramYear.objects.get().state == "approved"


def test_start_is_undone_alone(client, facilitator, plan):
    approve(client, facilitator)

    submit_form(client, PAGE, {"why": "Too early"})
    assert ProgramYear.objects.get().state == "approved"

    submit_form(client, PAGE, button="Start the year")
    assert ProgramYear.objects.get().state == "running"
