"""Staff pages do not call a message sent while it is queued, after it has failed, or in an office without mail."""

import datetime as dt

import pytest
from django.test import Client
from django.urls import reverse

from members.models import ReturnRound
from members.notifications.returns import remind
from members.services import changes
from persian.jalali import today
from post import delivery
from post.models import Message
from tests.council import voting_by_mail
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.support.surfaces import text_at
from tests.trainings import build_trainings
from trainings.services import places

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
NO_MAIL = "No email or SMS is set up, so tell the people concerned yourself."


def words_at(client, url):
    return " ".join(text_at(client, url).split())


@pytest.fixture
def audit_log(administrator):
    client = Client()
    client.force_login(administrator)
    return lambda kind: words_at(client, reverse("admin:filing_statechange_changelist") + f"?kind={kind}")


def test_audit_log_calls_no_notice_sent(desk, audit_log):
    build_firms.representative()
    preview = submit_form(desk, reverse("notices:new"), {"audience": "all", "title": "News", "text": "Text"})

    preview.form("title").submit({"send": "1"}).accepted()

    assert "published" in audit_log("notices.notice")


def test_queued_ballot_is_not_called_sent(desk, audit_log, time_machine):
    time_machine.move_to(voting_by_mail.NOON)
    voting_by_mail.members()
    url = voting_by_mail.page(voting_by_mail.proposal())
    submit_form(desk, url, {"last_day": "1403/03/19"}, button="Send").accepted()
    assert "Voting from" in words_at(desk, url)
    assert "Sent on" not in words_at(desk, url)
    delivery.deliver_due()
    for message in Message.objects.all():
        delivery.came_back(message.sent_as, "Returned: 5.1.1")
    assert words_at(desk, url).count("has not received the ballot") == 3

    submit_form(desk, url, button="Resend to those who have not voted").accepted()

    assert "put to a vote by correspondence" in audit_log("council.decision")
    assert "ballot queued again" in audit_log("council.decision")


def overdue_survey(days):
    """The page of an open survey that one firm has not answered."""
    build_firms.representative(build_firms.firm(), build.user(email="late@example.org"))
    survey = build_firms.return_round()
    ReturnRound.objects.update(opened_on=today() - dt.timedelta(days=60), due_on=today() - dt.timedelta(days=days))
    remind()
    return reverse("admin:members_returnround_change", args=[survey.pk])


def test_last_reminder_shows_its_state(staff_client):
    url = overdue_survey(1)
    assert "Last reminder" in words_at(staff_client, url)
    assert " waiting " in words_at(staff_client, url)

    delivery.deliver_due()
    assert " sent " in words_at(staff_client, url)

    delivery.came_back(Message.objects.get().sent_as, "Returned: 5.1.1")
    assert " failed " in words_at(staff_client, url)
    assert " sent " not in words_at(staff_client, url)


def test_overdue_survey_claims_no_reminders(staff_client):
    text = words_at(staff_client, overdue_survey(20))

    assert "No more reminders will be sent." in text
    assert "reminded" not in text


def test_overdue_survey_without_mail(staff_client, no_messages):
    text = words_at(staff_client, overdue_survey(20))

    assert NO_MAIL in text
    assert "no one can be reached" in text


def test_reason_for_a_firm_is_not_called_sent(staff_client, no_messages):
    person = build_firms.representative()
    change = changes.ask_change(firm=person.firm, by=person.user, values={"name": "Karun"}, reason="Renamed")
    url = reverse("admin:members_change_review", args=[change.pk])

    staff_client.post(url, {"act": "refuse", "message": "Attach the gazette"})

    assert "Message to the firm Attach the gazette" in words_at(staff_client, url)


def moved_course(client):
    """The People tab of a course whose place changed after somebody enrolled."""
    course = build_trainings.course(days=(7,))
    places.enrol(course=course, learner=build_trainings.learner(), door="public")
    submit_form(client, reverse("admin:trainings_course_change", args=[course.pk]), {"place": "Hall 2"}).accepted()
    return reverse("admin:trainings_course_desk", args=[course.pk])


def test_queued_change_has_reached_nobody(desk, audit_log):
    url = moved_course(desk)
    submit_form(desk, url, button="Notify them and send a new calendar entry").accepted()

    again = desk.post(url, {"act": "tell"}, follow=True)

    assert [str(text) for text in again.context["messages"]] == ["No new message was queued."]
    assert "notice of changes queued" in audit_log("trainings.course")


def test_change_without_mail_offers_no_message(desk, no_messages):
    text = words_at(desk, moved_course(desk))

    assert "1 person has not been notified" in text
    assert NO_MAIL in text
    assert "Notify them and send" not in text


def test_queued_offer_has_notified_nobody(desk):
    course = build_trainings.course(seats=1, days=(1,))
    placed = build_trainings.enrolment(course)
    build_trainings.enrolment(course, state="waiting")
    places.withdraw(enrolment=placed)

    text = words_at(desk, reverse("admin:trainings_course_desk", args=[course.pk]))

    assert "A place is open to everyone on the waiting list." in text
    assert "has been notified" not in text
