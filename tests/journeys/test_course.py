"""A course is announced, somebody enrols and attends, and gets a certificate that anybody can check."""

import pytest

from filing.models import StateChange
from persian.jalali import format_day
from post.models import Message
from tests.reports.shown import shown
from tests.support.forms import submit_form
from tests.support.outbox import code_in, last_message
from tests.trainings import build_trainings
from tests.trainings.attending import door, marks, running
from tests.trainings.certificate_pages import address, check_page, desk, verdict
from tests.trainings.certifying import certificate, ended_course, mixed_course
from tests.trainings.course_forms import day, page
from tests.trainings.enrolling import EMAIL, begin, confirm
from trainings.models import Certificate, CertificateJob, Course, Enrolment, SessionAttendance
from trainings.services.attendance import record_attendance
from trainings.services.certifying import jobs

pytestmark = pytest.mark.django_db
Place = Enrolment.State


def test_a_course_is_announced_once(client, facilitator):
    course = build_trainings.course(state=Course.State.DRAFT, opened_at=None)
    client.force_login(facilitator)
    client.get(page(course, "act/announce"))

    answers = [client.post(page(course, "act/announce"), follow=True) for _time in range(2)]

    assert [[str(message) for message in answer.context["messages"]] for answer in answers] == [
        ["دوره در وب‌سایت منتشر شد."],
        ["این کار قبلاً انجام شده است."],
    ]
    assert StateChange.objects.filter(model="trainings.course", new="open").count() == 1


def test_a_code_gives_the_place_and_leads_to_ones_own_courses(client):
    course = build_trainings.course(title="برنامه‌نویسی", seats=1)

    page = begin(client, course, " Learner@Example.org ")
    code = code_in(last_message())
    assert Enrolment.objects.count() == 0
    done = client.get(confirm(client, page, f"{code[:3]} {code[3:]}").headers["Location"])

    enrolment = Enrolment.objects.get()
    assert (enrolment.state, enrolment.door, enrolment.learner.email) == ("confirmed", "public", EMAIL)
    assert shown(done).one("h1").text == "ثبت‌نام شما قطعی شد"
    [link] = {to for _text, to in shown(done).one("main", id="main").links() if "/trainings/mine/" in to}
    assert "برنامه‌نویسی" in client.get(link).text


@pytest.mark.parametrize(("rest", "mark"), [("present", True), ("absent", False)])
def test_one_button_marks_all_who_are_not_marked(client, facilitator, rest, mark):
    course, (one, two, three) = running(people=3)
    session = course.sessions.first()
    record_attendance(session=session, marks={one.pk: not mark}, by=facilitator)
    client.force_login(facilitator)

    submit_form(client, f"/en{door(course, session)}", button=f"Mark the rest {rest} (2)")

    assert marks(session) == {one.pk: not mark, two.pk: mark, three.pk: mark}


def test_ending_shows_the_results_and_names_the_lists_that_are_not_complete(client, facilitator):
    course = build_trainings.course(days=(-3, -2), state=Course.State.RUNNING)
    came, never = build_trainings.enrolment(course), build_trainings.enrolment(course)
    first, second = course.sessions.all()
    for row, was_there in ((came, True), (never, False)):
        SessionAttendance.objects.create(session=first, enrolment=row, is_present=was_there)
    client.force_login(facilitator)

    early = client.post(page(course, "act/end"))
    for row, was_there in ((came, True), (never, False)):
        SessionAttendance.objects.create(session=second, enrolment=row, is_present=was_there)
    shown = client.get(page(course, "act/end"))
    client.post(page(course, "act/end"), {"hours": course.hours})

    text = f"حضور و غیاب این جلسات ناقص است: {format_day(day(-2))}."
    assert early.context["refusals"][0][0].startswith(text)
    assert [count for _label, count in shown.context["forecast"]["results"]] == [1, 0, 1]
    assert [Enrolment.objects.get(pk=row.pk).state for row in (came, never)] == [Place.COMPLETED, Place.NO_SHOW]


def test_the_button_asks_the_worker_who_issues_them_all(client, facilitator):
    course = mixed_course()
    client.force_login(facilitator)
    client.post(address(course))
    waiting = desk(client, course)
    assert waiting.headers["Refresh"] == "2"
    assert "<progress" in waiting.text
    assert not Certificate.objects.exists()

    assert jobs.run_waiting() == 1
    assert jobs.run_waiting() == 0

    job = CertificateJob.objects.get()
    assert (job.state, job.done, job.total, job.issued, job.by) == (CertificateJob.State.DONE, 2, 2, 2, facilitator)
    done = desk(client, course)
    assert "Refresh" not in done.headers
    assert done.context["counts"] == {"completed": 2, "issued": 2, "missing": 0}
    assert {row.enrolment.learner.full_name for row in Certificate.objects.all()} == {"زهرا کریمی", "حسین نوری"}
    assert Message.objects.filter(key__startswith="certificate/").count() == 2
    assert StateChange.objects.filter(model="trainings.certificate", new="issued").count() == 2


@pytest.mark.usefixtures("empty_cache")
def test_a_stranger_reads_every_printed_field_in_english(client):
    course = ended_course()
    made = certificate(course)
    response = check_page(client, made.code)

    assert (response.status_code, verdict(response)) == (200, "valid")
    for words in [
        "زهرا کریمی", "Programming in Python", "information and communication technology", "16 hours",
        "Test training centre", "4 of 4 sessions", "Test cluster", "portal.example", made.code, made.sha256,
    ]:  # fmt: skip
        assert words in response.text, words
    assert '<meta name="robots" content="noindex">' in response.text
    assert "no-store" in response.headers["Cache-Control"]
    assert f"/en/certificates/{made.code}/certificate.pdf" in response.text
