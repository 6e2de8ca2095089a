"""Who hears that a job has changed, closed or lost its firm."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from members.models import Representative
from persian.jalali import format_day, today
from post.delivery import deliver_due
from post.models import Message
from tests.market.people import set_state
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_jobs
from trainings.services import vacancies
from trainings.services.applications import send_application

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cluster")]


@pytest.fixture
def sent(mailoutbox):
    """Runs the background jobs and returns the (mailbox, subject) of each email that left since the last call."""

    def run():
        mailoutbox.clear()
        vacancies.follow_memberships()
        vacancies.write_letters()
        deliver_due(channels=["mail"])
        return sorted((mail.to[0].partition("@")[0], mail.subject) for mail in mailoutbox)

    return run


@pytest.fixture
def boss():
    return build.user(email="boss@example.org", language="en")


@pytest.fixture
def firm(boss):
    return build_jobs.offering_firm(boss)


@pytest.fixture
def job(firm, sent):
    """A vacancy with an applicant, a learner who was told of it, and one whose message has not left yet."""
    made = build_jobs.vacancy(firm, title="Intern")
    build_jobs.application(made, "applicant@example.org", language="en")
    for name in ("told", "unsent"):
        build_jobs.graduate(email=f"{name}@example.org", language="en")
    vacancies.write_letters()
    Message.objects.filter(to="told@example.org").update(state="sent", sent_at=timezone.now())
    return made


def job_page(name, job):
    return reverse(f"trainings:{name}", args=[job.number])


def test_applicants_and_those_told_hear_once_that_a_job_has_closed(client, job, boss, sent):
    client.force_login(boss)

    for taken_on in (1, 2):
        client.post(job_page("job_close", job), {"taken_on": taken_on})

    assert sent() == [("applicant", "No longer available: Intern"), ("told", "No longer available: Intern")]


def test_who_was_taken_on_is_told_that_instead(client, job, boss, sent):
    client.force_login(boss)
    hired = build_jobs.application(job, "told@example.org", language="en", shows_courses=True)

    client.post(job_page("job_close", job), {"taken_on": 1, "people": [hired.pk]})

    assert sent() == [("applicant", "No longer available: Intern"), ("told", "You have been hired: Intern")]


def job_form(job, **changes):
    job.refresh_from_db()
    values = {name: getattr(job, name) for name in ("kind", "title", "city", "places", "text", "row_version")}
    return values | {"capability": job.capability_id, "last_day": format_day(job.last_day, "numeric")} | changes


def test_a_changed_job_is_told_once_and_an_unsent_message_is_replaced(client, job, boss, sent):
    client.force_login(boss)

    client.post(job_page("job_edit", job), job_form(job, title="Trainee"))
    assert sent() == [
        ("applicant", "Changed: Trainee"),
        ("told", "Changed: Trainee"),
        ("unsent", "Internship: Trainee"),
    ]

    client.post(job_page("job_edit", job), job_form(job, capability=build_firms.capability("other", "دیگر").pk))
    assert sent() == []


def test_the_job_of_a_suspended_firm_is_announced_as_off_and_as_back(job, firm, sent):
    set_state(firm, "suspended")
    assert sent() == [("applicant", "No longer available: Intern"), ("told", "No longer available: Intern")]
    assert sent() == []

    set_state(firm, "active")
    assert sent() == [("applicant", "Changed: Intern"), ("told", "Changed: Intern"), ("unsent", "Internship: Intern")]


def test_a_suspended_firm_is_not_asked_for_the_outcome(firm, sent):
    build_jobs.vacancy(firm, ends_in=-1)
    vacancies.ask_outcomes()

    set_state(firm, "suspended")

    assert sent() == []


def test_a_queued_application_does_not_reach_a_colleague_who_has_left(firm, boss, sent):
    build_firms.representative(firm, build.user(email="stays@example.org"))
    send_application(application=build_jobs.application(build_jobs.vacancy(firm), sent_at=None))

    Representative.objects.filter(user=boss).update(left_at=timezone.now())

    assert [name for name, _subject in sent()] == ["sara", "stays"]


def test_an_edit_of_a_job_that_a_colleague_has_closed_shows_what_was_typed(client, job, boss):
    client.force_login(boss)
    vacancies.close_and_tell(vacancy=job, taken_on=0, from_course=0, by=boss)

    response = client.post(job_page("job_edit", job), job_form(job, text="Typed words"))

    assert (response.status_code, "Typed words" in response.text) == (409, True)


def test_applicants_hear_once_that_the_last_day_has_passed_and_later_the_outcome(client, job, boss, sent, mailoutbox):
    sent()
    type(job).objects.update(last_day=today() - dt.timedelta(days=1))

    vacancies.ask_outcomes()
    vacancies.ask_outcome(job)

    assert sent() == [("applicant", "Applications have closed: Intern"), ("boss", "Did you hire anyone? Intern")]
    text = next(mail.body for mail in mailoutbox if mail.to == ["applicant@example.org"])
    assert ("Your application is still active." in text, "do not wait" in text) == (True, False)
    client.force_login(boss)
    client.post(job_page("job_close", job), {"taken_on": 0})
    assert sent() == [("applicant", "No longer available: Intern")]


def test_applicants_who_heard_that_a_job_is_off_hear_nothing_of_its_last_day(job, firm, sent):
    set_state(firm, "suspended")
    sent()
    type(job).objects.update(last_day=today() - dt.timedelta(days=1))

    vacancies.ask_outcomes()

    assert sent() == []


@pytest.mark.parametrize(
    ("days_ago", "state", "is_told"), [(1, "active", True), (31, "suspended", True), (1, "suspended", False)]
)
def test_closing_an_expired_job_that_was_paused_tells_applicants_who_may_be_waiting(
    job, firm, boss, sent, days_ago, state, is_told
):
    sent()
    type(job).objects.update(last_day=today() - dt.timedelta(days=days_ago))
    set_state(firm, "suspended")
    sent()
    set_state(firm, state)

    vacancies.close_and_tell(vacancy=job, taken_on=0, from_course=0, by=boss)

    assert sent() == [("applicant", "No longer available: Intern")] * is_told
