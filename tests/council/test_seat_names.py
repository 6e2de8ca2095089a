"""A name on a seat that the past relies on can be completed, if it is the same person."""

import pytest

from accounts.registries.personal_data import pseudonymise_user
from council.domain.minutes.check import faults
from council.models import Seat
from filing.data_checks import open_findings
from tests.council.build_proposals import publish
from tests.support import build
from tests.support.close_vote import DECISION, MINUTES, adopt_plans, find_seat, hold_meeting, meeting_url, seat_url
from tests.support.forms import submit_form
from tests.support.public_pages import read_public

pytestmark = pytest.mark.usefixtures("english", "cluster")
SHORT = "مهندس احمدی"
FULL = "علیرضا احمدی"
CHECK = "council.contradicted_decisions"


@pytest.fixture
def meeting(db):
    return hold_meeting()


@pytest.fixture
def seat(meeting, staff):
    Seat.objects.filter(person="Sara Ahmadi").update(person=SHORT, firm_name="Karun", user=build.user(SHORT))
    build.attendance(meeting, build.seat("Bagheri", alternate_for=find_seat("Omid")))
    adopt_plans(meeting, staff)
    return find_seat(SHORT)


def radios(page, name="same_holder"):
    return page.tree.xpath("//input[@type='radio'][@name=$name]", name=name)


def answer(page, word, **values):
    [value] = [one.get("value") for one in radios(page) if one.get("value").startswith(word)]
    return page.form("same_holder").submit({"same_holder": value} | values)


def rename(client, seat, name):
    answer(submit_form(client, seat_url(seat), {"person": name}), "yes").accepted()


def test_one_question_without_a_default(staff_client, seat):
    page = submit_form(staff_client, seat_url(seat), {"person": FULL})

    assert f"“\u2068{SHORT}\u2069” becomes “\u2068{FULL}\u2069”." in page.text
    assert [one.get("checked") for one in radios(page)] == [None, None]
    assert not radios(page, "same_person")
    answer(page, "yes").accepted()
    assert find_seat(FULL).former_names == [SHORT]


def test_no_saves_nothing(staff_client, seat):
    page = answer(submit_form(staff_client, seat_url(seat), {"person": FULL, "role": "observer"}), "no")

    assert page.text.count("end this seat and add a new one") == 1
    assert find_seat(SHORT).former_names == []


def test_answer_holds_for_the_names_shown(staff_client, seat):
    page = answer(submit_form(staff_client, seat_url(seat), {"person": FULL}), "yes", person="<b>Nasrin</b>")

    assert "becomes “<b>Nasrin</b>”" in page.text
    assert [one.get("checked") for one in radios(page)] == [None, None]
    assert find_seat(SHORT) == seat


def test_firm_has_its_own_question(staff_client, seat):
    page = submit_form(staff_client, seat_url(seat), {"firm_name": "Karun Data"})

    assert "Is this the same firm?" in page.text
    answer(page, "yes").accepted()
    assert Seat.objects.get(firm_name="Karun Data").former_names == []


def test_yes_does_not_vouch_for_another_account(staff_client, seat, council_member):
    page = submit_form(staff_client, seat_url(seat), {"person": FULL, "user": council_member.pk})

    assert radios(answer(page, "yes"), "same_person")


def test_minutes_accept_every_spelling(staff_client, meeting, seat):
    rename(staff_client, seat, FULL)
    rename(staff_client, find_seat("Bagheri"), "Mohammad Bagheri")
    publish(meeting)
    before = read_public(MINUTES, DECISION)

    rename(staff_client, seat, f"{FULL} دزفولی")

    assert read_public(MINUTES, DECISION) == before
    assert open_findings(CHECK) == []
    assert faults() == []


def test_old_spelling_counts_for_its_seat_only(staff_client, meeting, seat):
    Seat.objects.filter(person="Leila Moradi").update(former_names=[SHORT, FULL])
    Seat.objects.filter(pk=seat.pk).update(person=FULL)

    assert "is now recorded in place of" in staff_client.get(meeting_url()).text


def test_old_spelling_survives_erasure(staff_client, meeting, seat, administrator):
    rename(staff_client, seat, FULL)
    publish(meeting)

    pseudonymise_user(user=seat.user, by=administrator)

    assert open_findings(CHECK) == []
