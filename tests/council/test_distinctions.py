"""Two members of one name are told apart wherever they are listed or chosen."""

import datetime as dt
import importlib
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse
from lxml import html

from council import services
from council.domain.minutes.check import faults_of
from council.hooks.data_checks import alike_namesakes
from council.models import Interest, Minutes, Seat
from council.services.namesakes import mark_namesakes
from persian.jalali import today
from tests.council.build_proposals import hold
from tests.council.editing import board, send
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
NAME = "Ali Karimi"
ASKED = "Nothing tells this member from"
CONSENSUS = dict.fromkeys(services.VOTES) | {"by_consensus": True}


@pytest.fixture
def first():
    build.rule()
    return build.seat(NAME, institution=build.institution("trade", "Industry, Mining and Trade"))


@pytest.fixture
def both(first):
    second = build.seat(NAME, institution=first.institution, note="Dezful", namesake=1)
    mark_namesakes()
    first.refresh_from_db()
    return first, second


@pytest.fixture
def meeting(both):
    meeting = hold(build.meeting())
    build.agenda_item(meeting)
    return meeting


def add(client, model, **values):
    page = submit_form(client, reverse(f"admin:council_{model}_add"), {"person": NAME, "role": "actor"} | values)
    return page.form("which_person").submit({"which_person": "other"})


def names():
    return [seat.listed_name for seat in Seat.objects.order_by("pk")]


def test_second_seat_marks_both(staff_client, first):
    add(staff_client, "seat", firm_name="Karun").accepted()

    assert names() == [f"{NAME} (Industry, Mining and Trade)", f"{NAME} (Karun)"]

    submit_form(
        staff_client, reverse("admin:council_seat_delete", args=[Seat.objects.latest("pk").pk]), {"post": "yes"}
    )

    assert names() == [NAME]


def test_alike_seat_needs_a_note(staff_client):
    build.seat(NAME, firm_name="Karun")
    page = add(staff_client, "seat", firm_name="Karun")

    assert ASKED in page.text

    page.form("note").submit({"note": "Dezful"}).accepted()

    assert names() == [f"{NAME} (Karun)", f"{NAME} (Karun · Dezful)"]


def test_alike_appointment_needs_a_note(staff_client, staff):
    build.rule()
    build.seat(NAME)
    decision = build.decision(build.agenda_item(hold(build.meeting())))
    page = add(staff_client, "seatelection", decision=decision.pk)

    assert ASKED in page.text

    page.form("note").submit({"note": "Dezful"}).accepted()
    services.adopt_decision(decision=decision, by=staff, votes=CONSENSUS)

    assert names()[0].startswith(f"{NAME} (since")
    assert names()[1] == f"{NAME} (Dezful)"


def test_older_pair_is_reviewed_not_blocked(staff_client, both):
    Seat.objects.update(note="")
    (finding,) = alike_namesakes()
    submit_form(staff_client, finding.url, {"decree_number": "12"}).accepted()
    submit_form(staff_client, finding.url, {"note": "Dezful"}).accepted()

    assert not list(alike_namesakes())


def test_owner_choices_differ(desk, meeting):
    page = html.fromstring(desk.get(board(meeting)).text)
    owners = page.xpath("(//select[@aria-label='owner'])[1]/option[starts-with(@value, 's')]/text()")

    assert [owner.strip() for owner in owners] == [
        f"{NAME} (cluster stakeholder · Industry, Mining and Trade)",
        f"{NAME} (cluster stakeholder · Industry, Mining and Trade · Dezful)",
    ]


def test_either_can_declare_an_interest(desk, both, meeting):
    send(desk, meeting, **{f"item-{meeting.agenda.get().pk}-interest": ", ".join(names())})

    assert {row.attendance.seat for row in Interest.objects.all()} == set(both)


def test_minutes_name_the_owner(desk, both, meeting):
    build.action_item(meeting, seat=both[1], due_on=today() + dt.timedelta(days=9))
    services.move_meeting(meeting=meeting, state="confirmed", by=None)
    Seat.objects.filter(pk=both[1].pk).update(note="Ahvaz")
    page = desk.get(reverse("council:meeting_detail", args=[meeting.key]))

    assert f"{NAME} (Industry, Mining and Trade · Dezful)" in page.text
    assert not list(faults_of(Minutes.objects.get()))


def test_public_list_shows_the_note(client, both):
    assert "Dezful" in client.get(reverse("council:composition")).text


def test_upgrade_marks_existing_namesakes(both):
    build.seat("Sara Amini")
    build.seat("Sara Amini", user=build.user())
    Seat.objects.update(is_name_shared=False)
    migration = importlib.import_module("council.migrations.0050_distinguishing_notes")
    migration.mark_namesakes(apps, SimpleNamespace(connection=connection))

    assert set(Seat.objects.filter(is_name_shared=True)) == set(both)
