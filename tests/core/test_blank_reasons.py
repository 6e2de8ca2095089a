"""A service refuses a blank reason at the reason's field."""

import pytest
from django.core.exceptions import ValidationError

from council import services as council
from market.services import findings
from persian.jalali import today
from tests.market import build_findings
from tests.support import build
from tests.trainings import build_jobs, build_trainings
from tests.trainings.certifying import certificate, ended_course, taught
from trainings.services.certificates import reinstate_certificate, revoke_certificate
from trainings.services.courses import cancel_and_tell
from trainings.services.results import correct_result
from trainings.services.undo import reopen_course
from trainings.services.vacancies import reopen_vacancy
from trainings.services.withdrawals import decide_fee, demote


def revoked_certificate(by):
    return revoke_certificate(certificate=certificate(), by=by, why="Issued by mistake")


def closed_vacancy():
    return build_jobs.vacancy(state="closed", taken_on=0, from_course=0, closed_on=today())


def enrolment():
    return build_trainings.enrolment(build_trainings.course())


# For each service: the arguments besides ``by`` and the reason.
SERVICES = {
    cancel_and_tell: lambda by: {"course": build_trainings.course()},
    reopen_course: lambda by: {"course": ended_course()},
    correct_result: lambda by: {"enrolment": taught(ended_course()), "attended": set()},
    revoke_certificate: lambda by: {"certificate": certificate()},
    reinstate_certificate: lambda by: {"certificate": revoked_certificate(by)},
    decide_fee: lambda by: {"enrolment": enrolment(), "stands": True},
    demote: lambda by: {"enrolment": enrolment()},
    reopen_vacancy: lambda by: {"vacancy": closed_vacancy()},
    findings.reject_finding: lambda by: {"finding": build_findings.finding()},
    findings.reopen_finding: lambda by: {"finding": build_findings.closed()[0]},
    council.settle_decision: lambda by: {"decision": build.decision(state="rejected"), "state": "proposed"},
    council.move_meeting: lambda by: {"meeting": build.meeting(state="called"), "state": "cancelled"},
    council.reopen_action_item: lambda by: {"item": build.action_item()},
}


@pytest.mark.parametrize("service", SERVICES, ids=lambda service: service.__name__)
def test_blank_reason_is_a_field_error(service, staff, english):
    with pytest.raises(ValidationError) as caught:
        service(**SERVICES[service](staff), by=staff, why=" ")

    [error] = caught.value.error_dict["why"]
    assert error.code == "reason"
    assert "a reason" in error.message
