"""Setting up a portal for a programme that has already begun."""

import datetime as dt
from importlib import import_module
from types import SimpleNamespace

import pytest
import time_machine
from django.apps import apps
from django.db import connection
from django.urls import reverse
from django.utils import translation

from council.models import Cluster, ProgramYear
from council.services import adopt_decision
from filing.services import record_change
from persian.jalali import today, year_bounds, year_of
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def years():
    return dict(ProgramYear.objects.values_list("year", "ordinal"))


def profile():
    return reverse("admin:council_cluster_change", args=[build.cluster().pk])


def opening():
    return reverse("admin:actionplans_planning") + "?open"


def test_setup_opens_past_years(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    values = {"name": "IT", "province": "Fars", "stage": "running", "first_year": "1401"}
    submit_form(client, reverse("admin:council_cluster_add"), values)
    assert years() == {1401: 1, 1402: 2, 1403: 3}
    assert Cluster.objects.get().set_up_on == today()


def test_years_follow_the_first_year(staff_client):
    build.cluster(first_year=1403)
    for ordinal in (1, 2, 3):
        build.year(1402 + ordinal, state="planning", ordinal=ordinal)
    submit_form(staff_client, profile(), {"stage": "running", "first_year": "1402"})
    assert years() == {1402: 1, 1403: 2, 1404: 3}


def test_contradictions_are_refused(staff_client, case):
    build.plan(year=build.year(1401, state="planning"))
    for values, error in [
        ({"first_year": "1402"}, "1401 has records"),
        ({"stage": "new"}, "is not new"),
        ({"stage": "running", "first_year": str(year_of(today()) + 1)}, "in the future"),
    ]:
        with case(error=error), translation.override("en"):
            assert error in submit_form(staff_client, profile(), values).text
            assert years() == {1401: 1}


def decide_in_portal():
    build.rule()
    decision = build.decision(by_consensus=True)
    build.attendance(decision.agenda_item.meeting, build.seat())
    adopt_decision(decision=decision, by=None)


def test_upgraded_portal_declares_no_handover(staff_client):
    decide_in_portal()
    assert submit_form(staff_client, profile(), {"stage": "handed_over"}).errors

    submit_form(staff_client, profile(), {"stage": "running"})
    assert Cluster.objects.get().stage == "running"


def test_setup_facts_become_final(staff_client):
    build.cluster(stage="running")
    decide_in_portal()
    fields = staff_client.get(profile()).context["adminform"].form.fields
    assert "stage" not in fields
    assert "set_up_on" not in fields


def test_upgrade_dates_the_setup():
    cluster = build.cluster()
    with time_machine.travel(dt.datetime(2025, 1, 1, 22, tzinfo=dt.UTC)):
        record_change(cluster, by=None, old="", new="extended")
    record_change(cluster, by=None, old="", new="extended")
    import_module("council.migrations.0038_earlier_decisions").date_setup(apps, SimpleNamespace(connection=connection))
    assert Cluster.objects.get().set_up_on == dt.date(2025, 1, 2)


def test_years_open_in_any_order(desk):
    build.cluster()
    for year in (1403, 1401, 1402):
        submit_form(desk, opening(), button=f"Open the year {year}")
    desk.post(opening(), {"year": 1400})
    desk.post(opening(), {"year": 1404, "extend": 1})
    assert years() == {1401: 1, 1402: 2, 1403: 3}


def test_staff_extend_to_current_year(staff_client):
    current = year_of(today())
    build.cluster(first_year=current - 4)
    submit_form(staff_client, opening(), button=f"Extend and open {current}")
    assert years() == {current: 5}
    assert Cluster.objects.get().years == 5


def test_council_starts_with_the_programme(staff_client):
    def default(name):
        return staff_client.get(reverse(f"admin:council_{name}_add")).context["adminform"].form.initial["valid_from"]

    build.cluster()
    assert default("councilrule") == year_bounds(1401)[0]
    build.seat()
    assert default("seat") == year_bounds(1401)[0]
    build.meeting()
    assert default("seat") == today()


def test_past_year_is_not_in_planning(client):
    build.year(1401, state="planning")
    assert "Not recorded in this portal" in client.get("/en/progress/1401/").text
    for url in ("/en/", "/en/progress/", "/en/progress/1401/", "/en/progress/compare/"):
        assert "in planning" not in client.get(url).text.lower()
