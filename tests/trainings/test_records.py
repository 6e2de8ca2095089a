"""The record pages of a vacancy and a learner."""

import datetime as dt

import pytest
from django.urls import reverse

from core.admin.record_parts import admin_url
from tests.support.forms import submit_form
from tests.trainings import build_jobs, build_trainings
from trainings.models import Learner, Vacancy

pytestmark = pytest.mark.usefixtures("english", "cluster")


def job_url(vacancy):
    return reverse("trainings:job_desk", args=[vacancy.number])


def test_staff_see_no_applicants(staff_client):
    vacancy = build_jobs.vacancy(text="Three days a week")
    build_jobs.application(vacancy, full_name="Sara Karimi")

    page = staff_client.get(job_url(vacancy)).text

    assert "Three days a week" in page
    assert "Sara Karimi" not in page
    assert admin_url(vacancy, "mistake") not in page


def test_staff_read_their_own_applicants(staff_client, staff):
    vacancy = build_jobs.vacancy(build_jobs.offering_firm(staff))
    build_jobs.application(vacancy, full_name="Sara Karimi")

    assert "Sara Karimi" in staff_client.get(job_url(vacancy)).text


def test_staff_extend_a_vacancy(staff_client):
    vacancy = build_jobs.vacancy()

    submit_form(staff_client, job_url(vacancy), button="Extend by 30 days").accepted()

    assert Vacancy.objects.get().last_day == vacancy.last_day + dt.timedelta(days=30)


def test_reader_cannot_extend(client, supervisor):
    client.force_login(supervisor)

    assert client.post(admin_url(build_jobs.vacancy()), {"act": "prolong"}).status_code == 403


def test_learner_edit_returns_to_record(client, facilitator):
    enrolment = build_trainings.enrolment(build_trainings.course(title="Welding"))
    client.force_login(facilitator)

    page = submit_form(client, f"{admin_url(enrolment.learner)}?edit", {"full_name": "Sara Karimi"})

    assert Learner.objects.get().full_name == "Sara Karimi"
    assert page.url == admin_url(enrolment.learner)
    assert "Welding" in page.text
