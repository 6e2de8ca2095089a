"""Who asked to be told of jobs hears of those that fit a course that they completed: once, until they stop it."""

import datetime as dt

import pytest
from django.core.management import call_command
from django.urls import reverse

from persian.jalali import today
from post.models import Message
from tests.members import build_firms
from tests.trainings import build_jobs, certifying
from trainings.domain.links import learner_token
from trainings.models import Learner, Vacancy
from trainings.notifications.places import certificate_letter
from trainings.services import vacancies
from trainings.services.vacancies import ask_outcomes, write_letters

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster")]


@pytest.fixture
def web(db):
    return build_firms.capability("web", "وب", build_firms.capability("software", "نرم‌افزار"))


def told():
    return set(Message.objects.filter(key__startswith="vacancy/").values_list("to", flat=True))


def test_a_course_fits_by_what_one_can_do_afterwards_and_one_that_says_nothing_fits_everything(web):
    build_jobs.graduate([web], email="web@example.org")
    build_jobs.graduate([web.parent], email="branch@example.org")
    build_jobs.graduate(email="any@example.org")
    build_jobs.graduate([build_firms.capability("nets", "شبکه")], email="nets@example.org")
    build_jobs.graduate([web], wants_jobs=False, email="silent@example.org")
    build_jobs.vacancy(capability=web)

    call_command("worker", "--once")

    assert told() == {"web@example.org", "branch@example.org", "any@example.org"}


def test_nobody_is_told_twice_whatever_is_run_again_and_all_are_told_in_steps(web, monkeypatch):
    monkeypatch.setattr(vacancies, "AT_A_TIME", 2)
    for _number in range(3):
        build_jobs.graduate([web])
    vacancy = build_jobs.vacancy(capability=web)
    assert [write_letters() for _step in range(3)] == [2, 1, 0]

    Vacancy.objects.filter(pk=vacancy.pk).update(told_at=None, told_up_to=0)
    write_letters()

    assert Message.objects.filter(key__startswith="vacancy/").count() == 3


def test_what_is_over_is_told_to_nobody(web):
    build_jobs.graduate([web])
    build_jobs.vacancy(capability=web, ends_in=-1)

    assert write_letters() == 0


def test_each_letter_has_the_link_and_the_header_that_stop_it(client, web):
    build_jobs.graduate([web])
    build_jobs.vacancy(capability=web)
    write_letters()
    letter = Message.objects.get()
    stop = letter.stop_url.removeprefix("https://portal.example")
    assert letter.stop_url in letter.body

    assert client.get(stop).status_code == 200  # mail programs open links by themselves
    assert Learner.objects.get().wants_jobs
    client.post(stop, {"List-Unsubscribe": "One-Click"})

    assert not Learner.objects.get().wants_jobs
    assert Learner.objects.get().wants_letters


@pytest.mark.usefixtures("stopped_clock")
def test_the_question_stands_in_the_letter_of_the_certificate_and_on_the_page_of_own_courses(client):
    certificate = certifying.certificate()
    learner = certificate.enrolment.learner
    start = reverse("trainings:jobs_start", args=[learner_token(learner)])
    assert start in Message.objects.get(key__startswith="certificate/").body
    mine = reverse("trainings:mine_open", args=[learner_token(learner)])
    assert 'value="jobs"' in client.get(mine).content.decode()

    client.post(start)
    assert Learner.objects.get(pk=learner.pk).wants_jobs
    client.post(mine, {"do": "no-jobs"})
    assert not Learner.objects.get(pk=learner.pk).wants_jobs


def test_the_day_after_the_last_one_its_people_are_asked_once_what_came_of_it():
    vacancy = build_jobs.vacancy(ends_in=0)
    ask_outcomes()
    assert not Message.objects.exists()

    Vacancy.objects.filter(pk=vacancy.pk).update(last_day=today() - dt.timedelta(days=1))
    ask_outcomes()
    ask_outcomes()

    letter = Message.objects.get()
    assert reverse("trainings:job_desk", args=[vacancy.number]) in letter.body


def test_unsubscribe_link_has_readers_language(web):
    build_jobs.graduate([web], language="en")
    build_jobs.vacancy(capability=web)
    write_letters()

    assert "/en/" in Message.objects.get().stop_url


def test_certificate_email_is_signed():
    certificate = certifying.certificate()

    assert certificate_letter(certificate).body.endswith(certificate.payload["cluster"]["name"])
