"""An institution's typed name is public only once a public record has it."""

import datetime as dt
from importlib import import_module
from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from django.apps import apps
from django.contrib.auth.models import AnonymousUser
from django.db import connection
from django.test import Client
from django.urls import reverse

from actionplans.models import ActionPlan
from council.models import Institution, Remark, SeatElection
from council.models.institution_uses import named_in_public
from council.services.new_records import add_institution
from search.indexing import refresh_entries
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_jobs

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
NAME = "Chamber"


def is_public(institution):
    return institution in Institution.objects.visible_to(AnonymousUser())


def find_mentions(key):
    refresh_entries()
    pages = {
        "list": "/en/council/institutions/",
        "page": f"/en/council/institutions/{key}/",
        "api": "/api/v1/institutions",
        "sitemap": "/sitemap-institutions.xml",
        "search": f"/en/search/?q={NAME}",
    }
    responses = {name: Client().get(url, follow=True) for name, url in pages.items()}
    return {name for name, page in responses.items() if page.status_code == 200 and f"institutions/{key}/" in page.text}


def test_draft_plan_publishes_no_institution(staff_client):
    plan = build.plan(lead=add_institution(NAME))
    build.activity(plan)
    build.adopted_decision()
    assert find_mentions(plan.lead.key) == set()
    assert staff_client.get(f"/en/council/institutions/{plan.lead.key}/").status_code == 200

    build.approve(ActionPlan.objects.get())
    assert find_mentions(plan.lead.key) == {"list", "page", "api", "sitemap", "search"}


def test_other_drafts_publish_none(case):
    drafts = {
        "partner": lambda row: build.plan().partners.set([row]),
        "pledge": lambda row: build.funding(institution=row),
        "guest": lambda row: build.attendance(build.meeting(), None, person="Guest", institution=row),
        "remark": lambda row: Remark.objects.create(agenda_item=build.agenda_item(build.meeting()), institution=row),
        "appointment": lambda row: SeatElection.objects.create(
            decision=build.decision(), person="Sara", role="actor", institution=row
        ),
    }
    for name, add in drafts.items():
        with case(draft=name):
            institution = add_institution(NAME)
            add(institution)
            assert not is_public(institution)


def test_seat_publishes_it():
    assert is_public(build.seat(institution=add_institution(NAME)).institution)


def test_upgrade_marks_only_typed_names(staff_client):
    typed = build.institution(name=NAME)
    submit_form(staff_client, reverse("admin:council_institution_add"), {"name": "Bank", "kind": "other"}).accepted()

    migration = import_module("council.migrations.0045_namesakes")
    migration.mark_typed_institutions(apps, SimpleNamespace(connection=connection))

    assert not is_public(typed)
    assert is_public(Institution.objects.get(name="Bank"))


def test_register_offers_no_draft_name(client):
    build.plan(lead=add_institution(NAME))
    build.seat(institution=add_institution("Bank"))
    build.adopted_decision()

    page = client.get("/en/council/decisions/?year=1403").text

    assert "Bank" in page
    assert NAME not in page


def test_condition_is_composed_once_a_day(monkeypatch):
    institution = add_institution(NAME)
    assert not is_public(institution)
    compose = Mock(wraps=named_in_public)
    monkeypatch.setattr("council.models.institution.named_in_public", compose)

    build.seat(institution=institution)

    assert is_public(institution)
    compose.assert_not_called()


def test_name_leaves_with_an_expired_vacancy(time_machine):
    institution = add_institution(NAME)
    vacancy = build_jobs.vacancy(institution=institution)
    assert is_public(institution)

    time_machine.move_to(dt.datetime.combine(vacancy.last_day + dt.timedelta(days=1), dt.time(6), tzinfo=dt.UTC))

    assert not is_public(institution)
