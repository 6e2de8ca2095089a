"""The teacher takes attendance by a personal link."""

import pytest
from django.test import Client

from post.models import Message
from tests.council.pdf_text import text_of
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings as make
from tests.trainings.course_forms import page
from trainings.domain.links import teacher_token
from trainings.models import Course, SessionAttendance
from trainings.notifications.message_kinds import is_teacher

CONTACT = "teacher@example.org"


@pytest.fixture
def course(db):
    build.cluster()
    course = make.course("running", days=(0,), teacher_contact=CONTACT)
    make.enrolment(course, make.learner("علی فرهادی", email="ali@example.org"), firm=build_firms.firm(name_en="Acme"))
    return course


@pytest.fixture
def link(course):
    return f"/en/trainings/teacher/{teacher_token(course)}/{course.sessions.get().pk}/"


def test_teacher_marks_and_sees_names_only(client, link):
    submit_form(client, link, button="Mark the rest present (1)")
    shown = client.get(link).text + text_of(client.get(f"{link}list.pdf").content)

    assert SessionAttendance.objects.get().by_teacher
    assert "علی فرهادی" in shown
    assert "Acme" not in shown
    assert "ali@" not in shown


def test_link_opens_no_other_course(client, course):
    other = make.course("running", days=(0,), teacher_contact=CONTACT).sessions.get()

    assert client.get(f"/trainings/teacher/{teacher_token(course)}/{other.pk}/").status_code == 404


@pytest.mark.parametrize("state", ["closed", "cancelled"])
def test_link_ends_with_course(client, link, state):
    Course.objects.update(state=state, cancelled_because="No venue")

    assert client.get(link).status_code == 403


@pytest.mark.parametrize(("tab", "button"), [("attendance", "Change contact"), ("change", "_save")])
def test_new_contact_revokes_link_for_good(client, facilitator, course, link, tab, button):
    client.force_login(facilitator)
    submit_form(client, f"/en{page(course, 'attendance')}", button="Send by email")
    assert is_teacher(Message.objects.get(to=CONTACT))

    for contact in ("other@example.org", CONTACT):
        submit_form(client, f"/en{page(course, tab)}", {"teacher_contact": contact}, button=button)

    assert Course.objects.get().teacher_contact == CONTACT
    assert Client().post(link, {"rest": "present"}).status_code == 403
    assert not is_teacher(Message.objects.get(to=CONTACT))


def test_sms_is_offered_only_with_a_gateway(client, facilitator, course, settings):
    Course.objects.update(teacher_contact="+989161234567")
    client.force_login(facilitator)
    url = f"/en{page(course, 'attendance')}"
    assert "Send by SMS" in client.get(url).text

    settings.SMS_GATEWAY = ""

    assert "Send by SMS" not in client.get(url).text
    assert "No message was sent." in client.post(url, {"act": "send"}, follow=True).text


def test_english_names_and_topics(client, facilitator, course, link, settings):
    settings.DEMO = True
    course.sessions.update(subject="مقدمه", subject_en="First steps")
    client.force_login(facilitator)

    assert "Ali Farhadi" in client.get(link).text
    assert "First steps" in client.get(f"/en/trainings/{course.slug}/").text
    assert "ali@example.org" in client.get("/en/admin/trainings/learner/?q=farhadi").text


def test_teacher_cannot_mark_another_courses_learner(client, link):
    other = make.enrolment(make.course("running", days=(0,)))

    answer = client.post(link, {f"m-{other.pk}": "p"}, headers={"Accept": "application/json"}).json()

    assert other.learner.full_name not in answer["refused"][str(other.pk)]
    assert not SessionAttendance.objects.exists()
