"""Reza and Mina share the office's address. Erasing him takes her records only if staff say that she is he."""

import pytest
from django.urls import reverse

from council.notifications.message_kinds import INVITATION
from ideas.services.erasing import erase_submitter
from members.registries import personal_records
from members.services.enquiries import write_to_firm
from members.services.erasure import erase_producer
from post.models import Message
from post.services import send_later
from tests.accounts.records_at_address import (
    buyer_application,
    course_invitation,
    draft,
    enquiry,
    idea,
    idea_draft,
    job_application,
    learner,
    linked_learner,
    seat,
)
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.support.succession import EMAIL, Office, open_page
from tests.trainings import build_trainings
from trainings.services.enrolling import enrol_person
from trainings.services.learners import erase_learner

pytestmark = pytest.mark.usefixtures("english", "cluster")

RECORDS = [enquiry, idea, learner, course_invitation, job_application, buyer_application]
RECORDS += [draft, idea_draft, linked_learner]


@pytest.fixture
def office():
    return Office()


def has_address(row, field):
    return type(row).objects.filter(pk=row.pk, **{field: EMAIL}).exists()


def questions(office, url):
    return set(open_page(office.admin, url).tree.xpath("//input[@type='radio']/@name"))


def erase(office, url, answer=None):
    answers = dict.fromkeys(questions(office, url), answer) if answer else {}
    return submit_form(office.admin, url, {"name": "Reza"} | answers)


def account_page(office):
    return reverse("admin:accounts_user_pseudonymise", args=[office.reza.pk])


@pytest.mark.parametrize("make", [*RECORDS, seat])
def test_his_own_records_go_without_a_question(office, make):
    record = make(office, "Mr Reza")

    assert not questions(office, account_page(office))
    erase(office, account_page(office))

    assert not has_address(*record)


@pytest.mark.parametrize(("answer", "is_kept"), [("other", True), ("same", False)])
@pytest.mark.parametrize("make", [*RECORDS, seat])
def test_the_answer_decides_about_another_name(office, make, answer, is_kept):
    record = make(office, "Mina")

    erase(office, account_page(office), answer)

    office.reza.refresh_from_db()
    assert office.reza.is_pseudonym
    assert has_address(*record) == is_kept


def test_her_learner_leaves_his_account(office):
    row, _field = linked_learner(office, "Mina")
    application = job_application(office, "Mina")

    erase(office, account_page(office), "other")

    row.refresh_from_db()
    assert row.user is None
    assert has_address(*application)


@pytest.mark.parametrize(("name", "is_kept"), [("Mina", True), ("Mr Reza", False)])
def test_erasing_a_submitter_takes_only_his_drafts(office, name, is_kept):
    his, _field = idea(office, "Reza")
    record = idea_draft(office, name)

    erase_submitter(idea=his, by=office.clerk)

    assert has_address(*record) == is_kept


def enquiry_messages(office):
    build_firms.representative(office.firm, build.user())
    write_to_firm(firm=office.firm, name="Mina", contact=EMAIL, text="A question")


def enrolment_messages(office):
    learner(office, "Mina")
    enrol_person(course=build_trainings.course(), full_name="Mina", contact=EMAIL, door="staff", by=office.clerk)


def seat_messages(office):
    seat(office, "Mina")
    send_later(channel="mail", to=EMAIL, subject="Meeting", body="Text", key="called", kind=INVITATION)


def messages_about(make):
    return lambda office: send_later(
        channel="mail", to=EMAIL, subject="News", body="Text", key="hers", about=make(office, "Mina")[0]
    )


@pytest.mark.parametrize(("answer", "state"), [("other", "waiting"), ("same", "dropped")])
@pytest.mark.parametrize(
    "write",
    [
        enquiry_messages,
        enrolment_messages,
        seat_messages,
        *map(messages_about, [idea, course_invitation, job_application]),
    ],
)
def test_messages_go_with_their_record(office, write, answer, state):
    Message.objects.all().delete()
    write(office)
    unnamed = send_later(channel="mail", to=EMAIL, subject="For you", body="Text", key="unnamed")

    erase(office, account_page(office), answer)

    unnamed.refresh_from_db()
    assert unnamed.body == ""
    assert set(Message.objects.exclude(pk=unnamed.pk).values_list("state", flat=True)) == {state}


@pytest.mark.parametrize(("name", "body"), [("Mina", "Text"), ("Reza", "")])
def test_erasing_a_learner_spares_a_colleagues_account(office, name, body):
    row, _field = linked_learner(office, name)
    message = send_later(channel="mail", to=EMAIL, subject="For you", body="Text", key="his", owner=office.reza)

    erase_learner(learner=row, by=office.clerk)

    message.refresh_from_db()
    assert message.body == body


def test_nothing_is_erased_without_an_answer(office):
    record = learner(office, "Mina")

    page = erase(office, account_page(office))

    assert "Choose whether this is the same person." in page.text
    assert "but the name “Mina”" in page.text
    office.reza.refresh_from_db()
    assert not office.reza.is_pseudonym
    assert has_address(*record)


def test_each_name_has_its_own_answer(office):
    hers = job_application(office, "Mina")
    url = account_page(office)
    [about_her] = questions(office, url)
    his = enquiry(office, "R. Karimi")
    [about_him] = questions(office, url) - {about_her}

    submit_form(office.admin, url, {"name": "Reza", about_her: "other", about_him: "same"})

    assert has_address(*hers)
    assert not has_address(*his)


@pytest.mark.parametrize(("answer", "is_kept"), [("other", True), ("same", False)])
@pytest.mark.parametrize("make", [course_invitation, job_application])
def test_a_learners_erasure_asks_too(office, make, answer, is_kept):
    him = build_trainings.learner("Reza", email=EMAIL)
    record = make(office, "Mina")

    erase(office, reverse("admin:trainings_learner_erase", args=[him.pk]), answer)

    assert not has_address(him, "email")
    assert has_address(*record) == is_kept


@pytest.mark.parametrize("is_ticked", [False, True])
@pytest.mark.parametrize("make", RECORDS)
def test_a_producers_erasure_takes_another_name_only_if_ticked(office, make, is_ticked):
    producer = build_firms.producer("Reza", state="left")
    build_firms.representative(producer, office.reza)
    row, field = make(office, "Mina")
    [offered] = [found for found in personal_records.find(producer) if found.row == row]

    erase_producer(firm=producer, by=build.user(), confirmed=[offered.key] if is_ticked else [])

    office.reza.refresh_from_db()
    assert office.reza.is_pseudonym
    assert has_address(row, field) != is_ticked
