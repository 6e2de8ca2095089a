"""A certificate that staff revoked is replaced only by a step that says so."""

import io
import zipfile

import pytest
from django.core.exceptions import PermissionDenied, ValidationError
from django.core.files.storage import default_storage

from post.models import Message
from tests.support import build
from tests.support.forms import submit_form
from tests.trainings import build_trainings
from tests.trainings.certificate_pages import address, english
from tests.trainings.certifying import certificate, ended_course, taught
from trainings.hooks.queues import certificates_owed
from trainings.models import Certificate, CertificateJob, Enrolment, Learner
from trainings.notifications import message_kinds
from trainings.services.certificates import reinstate_certificate, replace_certificate, revoke_certificate
from trainings.services.certifying import jobs
from trainings.services.learners import erase_learner

pytestmark = pytest.mark.usefixtures("db", "english")
REASON = "Cheated in the test"


@pytest.fixture
def course():
    return ended_course()


@pytest.fixture
def revoked(course, staff):
    return revoke_certificate(certificate=certificate(course), by=staff, why=REASON)


def issue_all(course, by):
    jobs.begin_issue(course=course, by=by)
    jobs.run_waiting()


def bundled_names(course):
    job = course.certificate_jobs.get(file__isnull=False)
    with default_storage.open(job.file.path) as file:
        return [name[5:-4] for name in zipfile.ZipFile(io.BytesIO(file.read())).namelist()]


def subjects():
    return [subject.partition(":")[0] for subject in Message.objects.order_by("pk").values_list("subject", flat=True)]


def test_revoked_certificate_is_no_task(desk, revoked):
    assert not certificates_owed().exists()
    assert "certificates to issue" not in desk.get("/en/admin/").text


def test_erased_learner_is_no_task(course, staff):
    learner = taught(course).learner
    assert certificates_owed().exists()

    erase_learner(learner=learner, by=staff)

    assert not certificates_owed().exists()


def test_bulk_issue_skips_it(desk, course, revoked):
    taught(course, name="حسین نوری")

    submit_form(desk, address(course), {}, button="Issue 1 certificate")
    jobs.run_waiting()

    assert [row.payload["person"] for row in Certificate.objects.valid()] == ["حسین نوری"]
    assert bundled_names(course) == ["حسین نوری"]


def test_enrolling_again_does_not_lift_it(course, revoked, facilitator):
    Enrolment.objects.update(state="withdrawn")
    taught(course, learner=revoked.enrolment.learner)

    issue_all(course, facilitator)

    assert not Certificate.objects.valid().exists()
    assert not certificates_owed().exists()


def test_row_gives_the_reason(desk, course, revoked):
    text = desk.get(address(course)).text

    assert f"Reason: {REASON}" in text
    assert "will get one" not in text
    assert "Issue a new certificate" not in text


def test_misspelt_certificate_is_replaced(staff_client, course, revoked):
    Learner.objects.update(full_name="زهرا کریمیان")
    url = english("admin:trainings_certificate_replace", revoked.pk)
    assert url in staff_client.get(address(course)).text

    submit_form(staff_client, url, {}, button="Issue a new certificate", twice=True)

    assert Certificate.objects.valid().get().payload["person"] == "زهرا کریمیان"
    assert Certificate.objects.count() == 2


def test_only_those_who_revoke_replace(revoked, facilitator):
    with pytest.raises(PermissionDenied):
        replace_certificate(certificate=revoked, by=facilitator)


def test_old_page_does_not_lift_a_later_revocation(revoked, staff):
    revoke_certificate(certificate=replace_certificate(certificate=revoked, by=staff), by=staff, why=REASON)

    with pytest.raises(ValidationError, match="already been replaced"):
        replace_certificate(certificate=revoked, by=staff)


def test_bundle_follows_each_step(course, staff):
    taught(course, name="زهرا کریمی")
    taught(course, name="حسین نوری")
    issue_all(course, staff)
    first = Certificate.objects.get(payload__person="زهرا کریمی")

    revoke_certificate(certificate=first, by=staff, why=REASON)
    assert not course.certificate_jobs.filter(file__isnull=False).exists()
    jobs.run_waiting()
    assert bundled_names(course) == ["حسین نوری"]

    reinstate_certificate(certificate=first, by=staff, why="A mistake")
    jobs.run_waiting()
    assert bundled_names(course) == ["زهرا کریمی", "حسین نوری"]


def test_revoking_issues_nobodys_certificate(course, staff):
    taught(course)
    issue_all(course, staff)
    taught(course, name="حسین نوری")

    revoke_certificate(certificate=Certificate.objects.get(), by=staff, why=REASON)
    jobs.run_waiting()

    assert not Certificate.objects.valid().exists()


@pytest.mark.parametrize(("step", "names"), [("revoke", 1), ("reinstate", 3)])
def test_step_during_a_job_reaches_the_bundle(course, revoked, staff, monkeypatch, step, names):
    taught(course, name="حسین نوری")
    taught(course, name="مینا صالحی")
    fill = jobs.fill

    def fill_and_change(job, out):
        monkeypatch.undo()
        packed = fill(job, out)
        if step == "revoke":
            revoke_certificate(certificate=Certificate.objects.get(pk=packed[0]), by=staff, why=REASON)
        else:
            reinstate_certificate(certificate=revoked, by=staff, why="A mistake")
        return packed

    monkeypatch.setattr(jobs, "fill", fill_and_change)
    issue_all(course, staff)
    jobs.run_waiting()

    assert len(bundled_names(course)) == names
    assert not CertificateJob.objects.filter(state="waiting").exists()


def test_learner_is_told(course, staff):
    issued = certificate(course, language="en")

    revoke_certificate(certificate=issued, by=staff, why=REASON)
    notice = Message.objects.latest("pk")
    assert REASON in notice.body
    assert message_kinds.is_still_revoked(notice)

    reinstate_certificate(certificate=issued, by=staff, why="A mistake")
    assert subjects() == ["Your certificate", "Your certificate was revoked", "Your certificate is valid again"]
    assert not message_kinds.is_still_revoked(notice)


def test_learner_sees_it_in_my_courses(client, course, staff):
    user = build.user()
    issued = certificate(course, learner=build_trainings.learner(user=user))
    revoke_certificate(certificate=issued, by=staff, why=REASON)
    client.force_login(user)

    text = client.get(english("trainings:mine")).text

    assert f"Reason: {REASON}" in text
    assert "Your certificate" not in text
