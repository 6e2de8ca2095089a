"""Ways back for courses, places, certificates and vacancies."""

import datetime as dt

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.utils import translation

from accounts.registries.mistakes import delete_mistake
from filing.models import StateChange
from persian.jalali import today
from post.models import Message
from tests.dues.pages import open_page
from tests.support import build
from tests.trainings import build_jobs, certifying
from tests.trainings import build_trainings as make
from trainings.domain.feedback_period import is_closed
from trainings.domain.links import learner_token
from trainings.models import Certificate, Course, CourseFeedback, PublishedHires, Vacancy
from trainings.notifications.asking import due_after
from trainings.notifications.message_kinds import DELETION
from trainings.services import certificates, courses, places, undo, vacancies
from trainings.services.feedback import publish_due_feedback
from trainings.services.mistakes import delete_course
from trainings.services.withdrawals import demote

pytestmark = pytest.mark.usefixtures("db", "english")
WHY = {"why": "A mistake"}


def confirm(user, name, *args, **values):
    return open_page(user, name, *args).form("why").submit(WHY | values).accepted()


def states(course):
    return list(course.enrolments.values_list("state", flat=True))


def test_ended_course_is_reopened(facilitator):
    course = certifying.certificate().enrolment.course
    failed = certifying.taught(course, attended=1, state="failed")
    make.enrolment(course, state="no_place")

    confirm(facilitator, "admin:trainings_course_reopen", course.pk)

    assert states(course) == ["confirmed", "confirmed", "waiting"]
    assert Message.objects.about(failed).get().facts == {"occasion": "reopened"}
    assert (
        Certificate.objects.valid().get().code
        in open_page(facilitator, "admin:trainings_course_certificates", course.pk).text
    )
    assert open_page(facilitator, "admin:trainings_course_change", course.pk).find_form("attendance_share")
    with pytest.raises(ValidationError, match="has ended"):
        undo.reopen_course(course=course, by=facilitator, **WHY)

    courses.close_course(course=course, by=facilitator)
    assert states(course) == ["completed", "failed", "no_place"]


def test_certificate_keeps_its_result(staff):
    row = certifying.certificate().enrolment
    undo.reopen_course(course=row.course, by=staff, **WHY)
    with pytest.raises(ValidationError, match="valid certificate"):
        places.withdraw(enrolment=row)
    with pytest.raises(ValidationError, match="valid certificate"):
        courses.cancel_and_tell(course=row.course, by=staff, **WHY)
    row.attendances.update(is_present=False)
    with pytest.raises(ValidationError, match="valid certificate"):
        demote(enrolment=row, by=staff, **WHY)

    courses.close_course(course=row.course, by=staff)

    assert states(row.course) == ["completed"]


def test_reopening_publishes_no_feedback(staff):
    row = certifying.taught(certifying.ended_course(days=(-60,)))
    CourseFeedback.objects.create(
        enrolment=row, kind="after", is_withheld=True, **dict.fromkeys(CourseFeedback.QUESTIONS, 3)
    )
    undo.reopen_course(course=row.course, by=staff, **WHY)

    publish_due_feedback()

    assert not CourseFeedback.objects.published().exists()


@pytest.mark.parametrize("is_published", [True, False])
def test_published_feedback_stays_closed(staff, is_published):
    course = certifying.ended_course(days=(-60,))
    row, _silent = certifying.taught(course), certifying.taught(course)
    answers = dict.fromkeys(CourseFeedback.QUESTIONS, 3)
    CourseFeedback.objects.create(enrolment=row, kind="after", is_withheld=not is_published, **answers)
    undo.reopen_course(course=course, by=staff, **WHY)

    course = courses.close_course(course=course, by=staff)

    assert is_closed(course, "after") == is_published
    assert due_after(today() + dt.timedelta(days=1)).exists() != is_published
    assert not is_closed(course, CourseFeedback.Kind.FOLLOW_UP)


def test_certified_learner_cannot_withdraw(staff):
    row = certifying.certificate().enrolment
    undo.reopen_course(course=row.course, by=staff, **WHY)
    Course.objects.update(ends_on=today())
    page = open_page(None, "trainings:mine_open", learner_token(row.learner), withdraw=row.pk)

    refused = page.form("enrolment").submit({"do": "withdraw"})

    assert "The office must revoke it first" in refused.text


def test_restoring_logs_the_reason(staff):
    row = places.withdraw(enrolment=places.enrol(course=make.course(), learner=make.learner(), door="staff"))

    confirm(staff, "admin:trainings_course_desk", row.course_id, act="restore")

    assert StateChange.objects.get(old="withdrawn", new="confirmed").why == WHY["why"]


def test_course_is_deleted(facilitator):
    course = make.course("running", days=(-1, 2), teacher_contact="teacher@example.org")
    course.slug = courses.slug_for(course)
    course.save()
    certifying.taught(course, state="confirmed", email="sara@example.org")

    confirm(facilitator, "admin:trainings_course_mistake", course.pk)

    assert not Course.objects.exists()
    assert {one.to for one in Message.objects.filter(kind_name=DELETION.name)} == {
        "teacher@example.org",
        "sara@example.org",
    }
    assert courses.slug_for(course) != course.slug


def test_certificate_refuses_deletion(staff):
    certificate = certifying.certificate()

    with pytest.raises(ValidationError, match=certificate.code):
        delete_course(course=certificate.enrolment.course, by=staff, **WHY)


def test_promotion_is_undone(staff):
    course = make.course(seats=1)
    first, _second, last = (places.enrol(course=course, learner=make.learner(), door="staff") for _number in range(3))
    places.promote(enrolment=last, by=staff, adds_place=True)

    confirm(staff, "admin:trainings_course_demote", course.pk, last.number, removes_place="on")

    assert states(course) == ["confirmed", "waiting", "waiting"]
    with pytest.raises(ValidationError, match="has a place"):
        demote(enrolment=last, by=staff, **WHY)
    with pytest.raises(ValidationError, match="at least one place"):
        demote(enrolment=first, by=staff, removes_place=True, **WHY)


def test_attendee_keeps_the_place(staff):
    row = certifying.taught(make.course("running", days=(-1,)), state="confirmed")

    with pytest.raises(ValidationError, match="has not attended"):
        demote(enrolment=row, by=staff, **WHY)


@pytest.mark.engines
def test_certificate_is_reinstated(staff, facilitator):
    certificate = certificates.revoke_certificate(certificate=certifying.certificate(), by=staff, **WHY)
    with pytest.raises(PermissionDenied):
        certificates.reinstate_certificate(certificate=certificate, by=facilitator, **WHY)

    confirm(staff, "admin:trainings_certificate_reinstate", certificate.pk)

    assert Certificate.objects.valid().get().code == certificate.code


def test_outdated_certificate_stays_revoked(staff, case):
    certificate = certificates.revoke_certificate(certificate=certifying.certificate(), by=staff, **WHY)
    row = certificate.enrolment
    changes = {
        "already has": lambda: certificates.issue_certificate(enrolment=row, by=staff),
        "has changed": lambda: row.attendances.first().delete(),
        "is required": lambda: row.attendances.update(is_present=False),
    }
    for refusal, change in changes.items():
        with case(refusal=refusal), translation.override("en"):
            change()
            with pytest.raises(ValidationError, match=refusal):
                certificates.reinstate_certificate(certificate=certificate, by=staff, **WHY)


@pytest.mark.parametrize("ends_in", [20, -2])
def test_vacancy_is_reopened(firm_a, ends_in):
    vacancy = build_jobs.vacancy(build_jobs.offering_firm(firm_a), ends_in=ends_in)
    application = build_jobs.application(vacancy, language="en")
    vacancies.close_and_tell(vacancy=vacancy, taken_on=1, from_course=1, people={application.pk}, by=firm_a)

    confirm(firm_a, "trainings:job_reopen", vacancy.number)

    assert Vacancy.objects.get().state == "open"
    assert "still active" in Message.objects.about(application).latest("created_at").body
    with pytest.raises(ValidationError, match="already open"):
        vacancies.reopen_vacancy(vacancy=vacancy, by=firm_a, **WHY)


def test_published_hires_are_final(staff):
    vacancy, _outcome = vacancies.close_and_tell(vacancy=build_jobs.vacancy(), taken_on=1, from_course=0, by=staff)
    PublishedHires.objects.create(vacancy=vacancy, offers=1, taken_on=1, from_course=0, counted_on=today())

    with pytest.raises(ValidationError, match="published total"):
        vacancies.reopen_vacancy(vacancy=vacancy, by=staff, **WHY)
    with pytest.raises(ValidationError, match="cannot be deleted"):
        delete_mistake(vacancy, by=staff, **WHY)


def test_only_unanswered_vacancy_is_deleted(staff):
    application = build_jobs.application(build_jobs.vacancy())

    confirm(staff, "admin:trainings_vacancy_mistake", build_jobs.vacancy().pk)
    refused = open_page(staff, "admin:trainings_vacancy_mistake", Vacancy.objects.get().pk).text

    assert "cannot be deleted" in refused
    assert application.full_name not in refused


@pytest.mark.parametrize("with_firm", [False, True])
def test_deleted_number_is_not_reused(staff, with_firm):
    deleted = build_jobs.vacancy(build_jobs.offering_firm(build.user()))
    delete_mistake(deleted.firm if with_firm else deleted, by=staff, **WHY)
    retired, deleted.pk, deleted.firm = deleted.number, None, build_jobs.offering_firm(build.user())

    assert vacancies.post_vacancy(vacancy=deleted, by=staff).number == retired + 1
