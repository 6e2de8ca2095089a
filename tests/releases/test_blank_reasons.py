"""The error for a blank reason serves callers of 0.6.0, who read ``code``, and of 0.7.0, who read the field."""

import pytest
from django.core.exceptions import ValidationError

from council import services as council
from filing.models import ImportBatch
from market.services import findings
from persian.jalali import today
from spreadsheets.importing.undo import undo_import
from tests.market import build_findings
from tests.support import build
from tests.trainings import build_jobs, build_trainings
from tests.trainings.certifying import certificate, ended_course, taught
from trainings.services.certificates import reinstate_certificate, revoke_certificate
from trainings.services.courses import cancel_course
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


# For each service: the code that 0.6.0 gave, and the arguments besides ``by`` and the reason.
SERVICES = {
    cancel_course: ("required", lambda by: {"course": build_trainings.course()}),
    reopen_course: ("required", lambda by: {"course": ended_course()}),
    correct_result: ("required", lambda by: {"enrolment": taught(ended_course()), "attended": set()}),
    revoke_certificate: ("required", lambda by: {"certificate": certificate()}),
    reinstate_certificate: ("required", lambda by: {"certificate": revoked_certificate(by)}),
    decide_fee: ("required", lambda by: {"enrolment": enrolment(), "stands": True}),
    demote: ("required", lambda by: {"enrolment": enrolment()}),
    reopen_vacancy: ("required", lambda by: {"vacancy": closed_vacancy()}),
    findings.reject_finding: ("required", lambda by: {"finding": build_findings.finding()}),
    findings.reopen_finding: ("required", lambda by: {"finding": build_findings.closed()[0]}),
    council.settle_decision: ("why", lambda by: {"decision": build.decision(state="rejected"), "state": "proposed"}),
    council.move_meeting: (None, lambda by: {"meeting": build.meeting(state="called"), "state": "cancelled"}),
    council.reopen_action_item: (None, lambda by: {"item": build.action_item()}),
    undo_import: (None, lambda by: {"undo": None, "batch": ImportBatch()}),
}


@pytest.mark.parametrize("service", SERVICES, ids=lambda service: service.__name__)
def test_a_blank_reason_is_a_field_error_with_its_released_code(service, staff, english):
    code, arguments = SERVICES[service]
    field = "reason" if service is undo_import else "why"
    given = arguments(staff) | {"by": staff, field: " "}

    with pytest.raises(ValidationError) as caught:
        service(**given)

    error = caught.value
    assert "a reason" in error.message
    assert (error.code, [one.code for one in error.error_list]) == (code, [code])
    assert error.message_dict == {field: [error.message]}
    assert error.error_dict[field][0].code == "reason"
    assert error in {error}  # an error that has a message is hashed with its parameters
