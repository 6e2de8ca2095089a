"""Two members of one name are two voters once staff have said so."""

import datetime as dt

import pytest
from django.urls import reverse

from council import services
from council.domain.calling.guests import guests_of
from council.domain.electorate import people_of, quorum_of
from council.domain.namesakes import first_lookalike
from council.models import BallotPaper, Institution, Interest, Seat, SeatElection, Vote
from persian.jalali import format_day, today, year_of
from tests.council.build_council import held_meeting, proposal
from tests.council.editing import board
from tests.simulation.browser import Browser
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.close_vote import seat_url
from tests.support.forms import submit_form
from tests.support.released_files import word_text

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cluster")]
NAME = "محمد حسینی"
FIELD = "which_person"
HEADS = ["نام", "نقش", "حق رأی", "از", "موبایل"]


@pytest.fixture
def first():
    build.rule()
    return build.seat(NAME, firm_name="Karun")


@pytest.fixture
def second(first):
    return build.seat(NAME, firm_name="Dez", namesake=1)


def count_people():
    return len(people_of(list(Seat.objects.all())))


def add_seat(client, **values):
    typed = {"person": NAME, "role": "actor", "valid_from": "1402/01/01"} | values
    return submit_form(client, reverse("admin:council_seat_add"), typed)


def appoint(client, decision, **values):
    typed = {"decision": decision.pk, "person": NAME, "role": "actor"} | values
    return submit_form(client, reverse("admin:council_seatelection_add"), typed)


def answer(page, value):
    return page.form(FIELD).submit({FIELD: value})


def row(mobile="", role="actor", start="1401/01/01"):
    return [NAME, role, "بله", start, mobile]


def test_question_has_no_default(staff_client, first):
    page = add_seat(staff_client, role="observer")

    assert page.tree.xpath("//input[@name=$name]/@value", name=FIELD) == [f"seat-{first.pk}", "other"]
    assert not page.tree.xpath("//input[@name=$name][@checked]", name=FIELD)
    assert "only one role" not in page.text
    assert Seat.objects.count() == 1


@pytest.mark.parametrize(("is_same", "people"), [(True, 1), (False, 2)])
def test_answer_decides_the_electorate(staff_client, first, is_same, people):
    answer(add_seat(staff_client), f"seat-{first.pk}" if is_same else "other").accepted()
    meeting = held_meeting(Seat.objects.all())

    assert quorum_of(meeting).present == people
    assert len(guests_of(meeting)) == people


def test_same_person_keeps_one_role(staff_client, first):
    page = answer(add_seat(staff_client, role="observer"), f"seat-{first.pk}")

    assert "only one role" in page.text


def test_two_accounts_need_no_question(staff_client):
    build.seat(NAME, user=build.user(NAME, is_staff=True))
    add_seat(staff_client, user=build.user(NAME, is_staff=True).pk, firm_name="Dez").accepted(may_warn=True)

    assert count_people() == 2


def test_second_seat_of_one_of_two_accounts(staff_client):
    _one, other = (build.seat(NAME, user=build.user(NAME, is_staff=True)) for _ in range(2))
    answer(add_seat(staff_client, firm_name="Dez"), f"seat-{other.pk}").accepted(may_warn=True)

    assert count_people() == 2
    assert Seat.objects.latest("pk").user == other.user


def test_former_member_needs_no_question(staff_client):
    build.seat(NAME, valid_to=dt.date(2022, 9, 1))
    add_seat(staff_client).accepted()

    assert Seat.objects.count() == 2


def test_stored_seats_stay_one_person(staff_client, first):
    stored = build.seat(NAME)
    submit_form(staff_client, seat_url(stored), {"mobile": "09120000001"}).accepted()

    assert count_people() == 1


def test_answer_stays_editable(staff_client, first):
    stored = build.seat(NAME)
    services.adopt_decision(decision=proposal(held_meeting([first, stored])), by=None)

    submit_form(staff_client, seat_url(stored), {FIELD: "still-other"}).accepted()
    submit_form(staff_client, seat_url(first), {"mobile": "09120000001"}).accepted()
    assert count_people() == 2

    submit_form(staff_client, seat_url(stored), {FIELD: f"seat-{first.pk}"}).accepted()
    assert count_people() == 1


def test_renaming_asks(staff_client, first):
    page = submit_form(staff_client, seat_url(build.seat("محمد حسنی")), {"person": NAME})
    answer(page, "other").accepted()

    assert count_people() == 2


def test_stored_answer_is_not_reused_for_another_name(staff_client, second):
    build.seat("علی رضایی")

    page = submit_form(staff_client, seat_url(second), {"person": "علی رضایی"})

    assert "Choose an answer to continue." in page.text


@pytest.mark.parametrize(("name", "people"), [(f"دکتر {NAME}", 1), (f"{NAME} دزفولی", 1), ("علی رضایی", 2)])
def test_corrected_name_adds_no_voter(staff_client, first, name, people):
    submit_form(staff_client, seat_url(build.seat(NAME)), {"person": name}).accepted()

    assert count_people() == people


def test_namesake_keeps_his_name(staff_client, first, second):
    submit_form(staff_client, seat_url(second), {"person": f"دکتر {NAME}"}).accepted()

    assert Seat.objects.get(pk=first.pk).person == NAME


def test_stale_form_keeps_the_answer(staff, staff_client, first):
    stored = build.seat(NAME)
    stale = Browser(staff, lambda: None).open(seat_url(first)).form("person")
    submit_form(staff_client, seat_url(stored), {FIELD: "still-other"}).accepted()

    stale.submit({"mobile": "09120000001"})

    assert count_people() == 2


def test_appointment_carries_its_answer(staff_client, first):
    decision = proposal(held_meeting([first]))
    answer(appoint(staff_client, decision), "other").accepted()
    services.adopt_decision(decision=decision, by=None)

    assert count_people() == 2


def test_two_appointments_of_one_name(staff_client):
    build.rule()
    decision = proposal(held_meeting([build.seat()]))
    appoint(staff_client, decision).accepted()
    answer(appoint(staff_client, decision, note="Dezful"), "other").accepted()
    services.adopt_decision(decision=decision, by=None)

    assert count_people() == 3


def test_seat_beside_a_proposed_appointment(staff_client):
    SeatElection.objects.create(decision=proposal(held_meeting()), person=NAME, role="actor")

    assert "proposed appointment" in add_seat(staff_client).text


def test_each_gets_a_ballot(desk, second):
    build.mail_rule()
    build.year(year_of(today()))
    decision = services.propose_by_mail(title="Title", text="Text")
    url = reverse("admin:council_decision_ballot", args=[decision.pk])
    page = submit_form(desk, url, {"last_day": format_day(today() + dt.timedelta(days=2))})

    assert BallotPaper.objects.count() == 2
    assert f"{NAME} Dez" in page.text


def test_attendance_tells_them_apart(desk, first, second):
    page = desk.get(board(held_meeting([first, second]))).text

    assert "<bdi>Karun</bdi>" in page
    assert "<bdi>Dez</bdi>" in page


def test_minutes_tell_their_votes_apart(desk, first, second):
    decision = proposal(held_meeting([first, second]), by_consensus=False)
    Vote.objects.create(decision=decision, seat=first, choice="for")
    Vote.objects.create(decision=decision, seat=second, choice="abstain")
    services.adopt_decision(decision=decision, by=None)

    minutes = " ".join(word_text(desk.get("/en/council/meetings/1403-01/minutes.docx").content))

    assert f"abstained: {NAME} (Dez)" in minutes
    assert "Dez" in desk.get("/en/council/decisions/1403-01-01/").text


@pytest.mark.parametrize(("namesake", "present"), [(None, 1), (0, 1), (1, 2)])
def test_alternate_with_a_members_name(desk, first, namesake, present):
    absent = build.seat()
    if namesake is not None:
        build.seat(NAME, alternate_for=absent, namesake=namesake)
    meeting = held_meeting([first])
    build.attendance(meeting, absent, by_alternate=NAME)

    page = desk.get(board(meeting))

    assert quorum_of(meeting).present == present
    assert page.context["board"].quorum.present == present
    assert ("data-alternate" in page.text) == (present == 2)


def test_interest_on_an_ended_second_seat_is_noticed(desk, first):
    other = build.seat(NAME)
    meeting = held_meeting([first, other, build.seat()])
    decision = services.adopt_decision(decision=proposal(meeting), by=None)
    Seat.objects.filter(pk=other.pk).update(valid_to=meeting.held_on - dt.timedelta(days=1))
    Interest.objects.create(agenda_item=decision.agenda_item, attendance=other.attendances.get())

    assert "is now recorded as having an interest" in desk.get(board(meeting)).text


def test_import_asks_about_a_second_row(staff_client):
    Wizard(staff_client, "seats", [HEADS, row(), row()]).choose("another").write()

    assert count_people() == 2
    assert Seat.objects.filter(is_name_shared=True).count() == 2


def test_repeated_import_asks_nothing(staff_client, second):
    wizard = Wizard(staff_client, "seats", [HEADS, row(), row()])

    assert not wizard.questions
    assert wizard.form("write") is None


@pytest.mark.parametrize("differs", [{"mobile": "09120000002"}, {"role": "observer"}, {"start": "1403/01/01"}])
def test_import_asks_about_a_sitting_member(staff_client, differs):
    build.seat(NAME, mobile="+989120000001")
    Wizard(staff_client, "seats", [HEADS, row(**differs)]).choose("another").write()

    assert count_people() == 2


def test_import_skips_the_same_person(staff_client, first):
    wizard = Wizard(staff_client, "seats", [HEADS, row(start="1403/01/01")]).choose("same")

    assert "already holds a seat" in wizard.text()


ALIKE = "Nothing tells this member from"


def import_pair(client, heading, values):
    rows = [[*row(), value] for value in values]
    return Wizard(client, "seats", [[*HEADS, heading], *rows]).choose("another")


def test_import_names_alike_members(staff_client):
    assert ALIKE in import_pair(staff_client, "وجه تمایز", ["", ""]).text()


def test_import_compares_with_stored_seats(staff_client):
    build.seat(NAME)

    assert ALIKE in Wizard(staff_client, "seats", [HEADS, row(role="observer")]).choose("another").text()


def test_new_institutions_tell_rows_apart():
    first, second = (
        Seat(person=NAME, namesake=number, institution=Institution(name=name))
        for number, name in [(1, "Guild"), (2, "Union")]
    )

    assert first_lookalike(second, [first]) is None


def test_import_takes_the_note(staff_client):
    wizard = import_pair(staff_client, "وجه تمایز", ["", "Dezful"])

    assert ALIKE not in wizard.text()
    assert f"{NAME} (Dezful)" in wizard.text()
    assert "The distinguishing note will be public." in wizard.text()

    wizard.write()

    assert list(Seat.objects.order_by("pk").values_list("note", flat=True)) == ["", "Dezful"]


def test_another_note_is_no_repeat(staff_client):
    build.seat(NAME, note="Ahvaz", valid_from=dt.date(2022, 3, 21))

    assert Wizard(staff_client, "seats", [[*HEADS, "وجه تمایز"], [*row(), "Dezful"]]).questions
