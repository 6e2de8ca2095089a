"""Two members of one name are told apart wherever they are listed or chosen."""

import datetime as dt
import importlib
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.db import connection
from django.template.loader import render_to_string
from django.urls import reverse
from lxml import html

from accounts.domain import roles
from council import services
from council.domain.electorate import quorum_of
from council.domain.minutes import signatures
from council.domain.minutes.check import faults_of
from council.domain.vote_counts import named_votes
from council.hooks.data_checks import alike_namesakes
from council.hooks.elections import proposed_seats
from council.models import Interest, MailRule, Minutes, Seat, SeatElection, Vote
from council.registries import subjects
from council.services.namesakes import mark_namesakes
from council.templatetags.council import decision_slug
from ideas.admin.forms import ScorersForm
from persian.jalali import today, year_of
from tests.council.build_proposals import hold
from tests.council.editing import board, send
from tests.ideas import build_ideas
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


def test_attendance_list_keeps_the_institution(desk, meeting):
    page = html.fromstring(desk.get(reverse("council:meeting_detail", args=[meeting.key])).text)

    assert "Industry, Mining and Trade · Dezful" in page.xpath("//td/bdi/text()")


def test_many_signers_are_told_apart(desk, both):
    for number in range(signatures.MOST_WITH_INSTITUTION):
        build.seat(f"Member {number}", institution=both[0].institution)
    meeting = hold(build.meeting(), present=Seat.objects.count())
    attendances = desk.get(reverse("council:meeting_detail", args=[meeting.key])).context["attendances"]
    (grid,) = signatures.signature_grids(attendances, [])

    assert sorted(box[2:] for box in grid["boxes"] if box[2:]) == [
        ["Industry, Mining and Trade"],
        ["Industry, Mining and Trade · Dezful"],
    ]


def test_decision_lists_the_note(desk, staff, meeting):
    decision = services.adopt_decision(decision=build.decision(meeting.agenda.get()), by=staff, votes=CONSENSUS)
    page = desk.get(reverse("council:decision_detail", args=[decision_slug(decision.number)]))

    assert "Dezful" in page.text


def test_absent_voter_is_named(staff, both):
    for number in range(4):
        build.seat(f"Member {number}")
    meeting = hold(build.meeting(), present=Seat.objects.count())
    meeting.attendances.filter(seat=both[1]).update(status="absent")
    decision = build.decision(build.agenda_item(meeting))
    Vote.objects.create(decision=decision, seat=both[1], choice="for")

    with pytest.raises(ValidationError, match=r"Dezful\) is not present"):
        named_votes(decision, quorum_of(meeting))


def test_ballot_names_who_voted(staff_client, staff, both):
    MailRule.objects.create(valid_from=today())
    build.year(year_of(today()))
    decision = services.propose_by_mail(title="Hall", text="Rent a hall")
    paper = services.send_ballot(decision=decision, last_day=today() + dt.timedelta(days=3), by=staff).papers.get(
        seat=both[1]
    )
    url = reverse("admin:council_decision_ballot_record", args=[decision.pk, paper.pk])
    page = staff_client.post(url, {"choice": "for", "seen": ""}, follow=True)

    assert f"The vote from {names()[1]} was recorded." in page.text
    assert f'aria-label="{names()[1]}: ' in page.text


def test_proposed_member_has_her_note(first):
    decision = build.decision(build.agenda_item(build.meeting()))
    SeatElection.objects.create(decision=decision, person=NAME, role="actor", namesake=1, note="Dezful")
    panel = proposed_seats(decision, build.user())

    assert "Dezful" in render_to_string(panel["template"], {"panel": panel["context"]})


def test_voters_see_who_is_replaced(both):
    decision = build.decision(build.agenda_item(build.meeting()))
    SeatElection.objects.create(decision=decision, person="Sara Amini", role="actor", replaces=both[1])

    assert "Dezful" in str(subjects.snapshot(decision))


def test_scorers_of_one_name_differ():
    for email in ("ali@example.org", "karimi@example.org"):
        build.user(NAME, email=email, is_staff=True).groups.add(Group.objects.get(name=roles.COUNCIL_MEMBER))

    assert "karimi@example.org" in str(ScorersForm(idea=build_ideas.idea("screened"))["scorers"])


@pytest.mark.parametrize("form", ["council_seat_add", "council_seatelection_add", "reach_visit_add"])
def test_accounts_of_one_name_differ(staff_client, form):
    build.decision(build.agenda_item(build.meeting()))
    for name, email in [(NAME, "ali@example.org"), (NAME, "karimi@example.org"), ("Sara Amini", "sara@example.org")]:
        build.user(name=name, email=email, is_staff=True)
    page = staff_client.get(reverse(f"admin:{form}")).text

    assert "ali@example.org" in page
    assert "karimi@example.org" in page
    assert "sara@example.org" not in page
