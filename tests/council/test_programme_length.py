"""Changing the programme's length in the cluster's profile."""

import datetime as dt

import pytest

from actionplans.services.opening import open_year
from council import services
from council.models import Cluster, ProgramYear
from filing.models import StateChange
from persian.jalali import today
from tests.support import build
from tests.support.ending import (
    approve_plan,
    morning,
    profile_url,
    save_profile,
    sign_off,
)
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year(verification_interval=3)


def test_changes_are_audited(staff_client):
    for years in ("4", "4", "3"):
        save_profile(staff_client, years=years).accepted()
    entries = StateChange.objects.filter(model="council.cluster").order_by("pk")
    assert list(entries.values_list("new", "why")) == [("extended", "3 → 4"), ("shortened", "4 → 3")]


def test_shortening_keeps_meetings_and_drafts(staff_client, staff):
    plan = build.plan(year=open_year(by=staff, extend=True))
    services.add_meeting(held_on=today())
    open_year(by=staff, extend=True)

    save_profile(staff_client, years="3").accepted()

    assert ProgramYear.objects.latest("year") == plan.year
    assert plan.year.is_after_programme


@pytest.mark.parametrize("days_to_sign_off", [None, 0, 1])
def test_programmes_plans_keep_their_year(staff, client, time_machine, days_to_sign_off):
    open_year(by=staff, extend=True)
    approve_plan(staff)
    if days_to_sign_off is not None:
        time_machine.shift(dt.timedelta(days=days_to_sign_off))
        sign_off(staff)

    page = Person(staff).open(profile_url()).form("years").submit({"years": "3", "province": "Typed"})

    assert "Plans for 1404 were approved as part of the programme" in page.text
    assert "Typed" in page.source
    assert Cluster.objects.get().years == 4


def test_reported_plans_keep_their_year(staff_client):
    ProgramYear.objects.update(state="planning", approved_on=None, reported_plan_count=9)
    assert "Plans for 1403 were approved" in save_profile(staff_client, years="2").text


def test_networks_plans_allow_shortening(staff_client, staff):
    year = open_year(by=staff, extend=True)
    sign_off(staff)
    approve_plan(staff)
    save_profile(staff_client, years="3").accepted()
    assert year.is_network_year


def test_length_stops_at_the_sign_offs_year(staff_client, staff):
    sign_off(staff)
    assert "cannot be extended beyond that year" in save_profile(staff_client, years="5").text
    save_profile(staff_client, years="4").accepted()
    assert Cluster.objects.get().years == 4


def test_early_sign_off_allows_any_shortening(staff_client, staff):
    Cluster.objects.update(years=7)
    open_year(by=staff)
    sign_off(staff)
    save_profile(staff_client, years="6").accepted()
    assert Cluster.objects.get().years == 6


@pytest.mark.parametrize("years", ["0", "11", "", "x", "32767"])
def test_impossible_length_is_refused(staff_client, years):
    assert save_profile(staff_client, years=years).response.context["errors"]
    assert Cluster.objects.get().years == 3


def test_declared_handover_keeps_the_networks_years(staff_client):
    Cluster.objects.update(stage="handed_over", years=1)
    save_profile(staff_client, years="2").accepted()
    assert Cluster.objects.get().years == 2
    assert "Plans for 1403 were approved" in save_profile(staff_client, stage="running").text
