"""A draft's lead institution can be typed, so the first plan can have one."""

import pytest
from django.contrib.auth.models import Permission

from actionplans.models import ActionPlan
from council.models import Institution
from tests.support import build
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(autouse=True)
def year(db):
    return build.year(state="planning")


def add_form(user):
    return Person(user).admin("actionplans_actionplan_add").form("title")


def edit_form(user, plan):
    return Person(user).admin("actionplans_edit", plan.pk).form("title")


def test_first_plan_gets_a_lead(staff):
    assert not Institution.objects.exists()
    form = add_form(staff)
    assert "lead_new" in form.names

    form.submit({"title": "Fair", "lead_new": "Chamber"}, twice=True).accepted()

    assert ActionPlan.objects.get().lead == Institution.objects.get(name="Chamber")


def test_lead_stays_optional(staff):
    add_form(staff).submit({"title": "Fair"}).accepted()

    assert ActionPlan.objects.get().lead is None


def test_refused_form_keeps_the_name(staff):
    page = add_form(staff).submit({"title": "", "lead_new": "Chamber"})

    assert page.form("title").values["lead_new"] == ["Chamber"]
    assert not Institution.objects.exists()


def test_draft_gets_a_new_lead(staff, year):
    plan = build.plan(year=year, lead=build.institution())

    edit_form(staff, plan).submit({"lead_new": "Chamber"}).accepted()

    assert ActionPlan.objects.get().lead.name == "Chamber"


def test_amendment_takes_no_typed_lead(staff, year):
    plan = build.plan(year=year, lead=build.institution())
    build.approve(plan)
    names = edit_form(staff, plan).names

    assert "lead" in names
    assert "lead_new" not in names


def test_typing_needs_the_permission(staff):
    staff.groups.get().permissions.remove(Permission.objects.get(codename="add_institution"))
    build.institution()

    add_form(staff).submit({"title": "Fair", "lead_new": "Chamber"}).accepted()

    assert not Institution.objects.filter(name="Chamber").exists()
