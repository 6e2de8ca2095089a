"""A firm names a colleague by an address: it learns nothing of them, and they take the place by their own letter."""

import datetime as dt
import re

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from persian.jalali import today
from post.models import Message
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings as make
from trainings.models import Enrolment, EnrolmentRequest, Learner
from trainings.services.learners import learner_of
from trainings.services.requests import forget_requests

pytestmark = pytest.mark.django_db
ADDRESS = "sara@example.org"


@pytest.fixture
def firm(client, firm_a):
    build.cluster()
    made = build_firms.firm("کارون داده")
    build_firms.representative(made, firm_a)
    client.force_login(firm_a)
    return made


def page_of(firm, course):
    return reverse("trainings:firm_course", args=[firm.tracking_code, course.slug])


def name(client, firm, course, contact=ADDRESS, full_name="سارا کریمی", key="k1"):
    data = {"key": key, "row-1-full_name": full_name, "row-1-contact": contact}
    return client.post(page_of(firm, course), data, follow=True)


def link_to(contact=ADDRESS):
    letter = Message.objects.filter(to=contact, key__startswith="enrolment-invitation/").latest("pk")
    return re.search(r"https://portal.example(/\S+)", letter.body)[1]


def test_the_firm_gets_one_answer_for_known_and_unknown_and_for_who_is_in_the_course(client, firm):
    answers = []
    for known in ("nobody", "by another name", "in the course"):
        course = make.course(title="شبکه")
        contact = f"{len(answers)}@example.org"
        if known != "nobody":
            learner = learner_of(full_name="نام پنهان", contact=contact)
        make.enrolment(course, learner if known == "in the course" else make.learner())  # equally many free places
        response = name(client, firm, course, contact)
        main = response.text.split("<main")[1].split("</main")[0]
        for own in (course.slug, contact, str(EnrolmentRequest.objects.get(contact=contact).pk)):
            main = main.replace(own, "")
        answers.append(re.sub(r'value="\w{32,}"', "", main))

    assert answers[0] == answers[1] == answers[2]
    assert "پنهان" not in answers[0]
    assert "پیامی برای سارا کریمی در حال ارسال است" in answers[0]
    assert Message.objects.filter(key__startswith="enrolment-invitation/").count() == 3


def test_a_colleague_s_mobile_stands_as_people_write_it(client, firm):
    asked = name(client, firm, make.course(), "0916 123 45 67")

    assert ("۰۹۱۶۱۲۳۴۵۶۷" in asked.text, "+98916" in asked.text) == (True, False)


def test_the_colleague_takes_the_place_by_the_letter(client, firm, firm_a):
    course = make.course(seats=1)
    name(client, firm, course)
    assert not Enrolment.objects.exists()
    reader = Client()
    assert reader.get(link_to()).status_code == 200
    assert not Enrolment.objects.exists()  # a mail program that looks into links enrols nobody

    done = reader.post(link_to(), follow=True)

    made = Enrolment.objects.get()
    assert (made.learner.email, made.state, made.firm, made.door, made.enrolled_by) == (
        ADDRESS, "confirmed", firm, "firm", firm_a,
    )  # fmt: skip
    assert "ثبت‌نام شما قطعی شد" in done.text
    assert reader.post(link_to(), follow=True).status_code == 200
    assert Enrolment.objects.count() == 1
    assert client.get(page_of(firm, course)).context["invited"] == []


def test_who_is_in_the_course_already_reads_it_alone(client, firm):
    course = make.course()
    make.enrolment(course, learner_of(full_name="نام پنهان", contact=ADDRESS))
    name(client, firm, course)

    refused = Client().post(link_to(), {"holder": "نام پنهان"})

    assert (refused.status_code, Enrolment.objects.count()) == (422, 1)
    assert "قبلاً به این دوره اضافه شده" in refused.text
    assert "پنهان" not in client.get(page_of(firm, course)).text


def test_sent_twice_is_one_letter_and_those_asked_count_in_the_quota(client, firm):
    course = make.course(firm_quota=1)
    for key in ("k1", "k1", "k2"):
        name(client, firm, course, key=key)
    assert Message.objects.count() == 1

    assert name(client, firm, course, "other@example.org", key="k3").status_code == 422


def test_taken_back_the_link_opens_nothing(client, firm, firm_b):
    course = make.course()
    name(client, firm, course)
    asked = EnrolmentRequest.objects.get()
    address = reverse("trainings:firm_take_back", args=[firm.tracking_code, course.slug, asked.pk])
    stranger = Client()
    stranger.force_login(firm_b)
    assert stranger.post(address).status_code == 404

    client.post(address)

    assert Client().post(link_to()).status_code == 404
    assert not Learner.objects.exists()


def test_the_letter_may_be_answered_until_registration_ends(client, firm):
    course = make.course()
    name(client, firm, course)
    with time_machine.travel(today() + dt.timedelta(days=5)):
        forget_requests()
        assert EnrolmentRequest.objects.exists()
    with time_machine.travel(today() + dt.timedelta(days=8)):
        forget_requests()
        assert not EnrolmentRequest.objects.exists()
