"""The fee that each learner agreed to. The caller has locked the course."""

from django.db.models import QuerySet

from accounts.models import User
from filing.services import record_change
from trainings.models import Course, Enrolment
from trainings.registries.payments import withdrawals


def affected_by_fee(course: Course) -> QuerySet[Enrolment]:
    return course.enrolments.exclude(state__in=Enrolment.OVER)


def apply_new_fee(*, course: Course, former: int, to_everyone: bool, by: User | None) -> None:
    """Call it when a course was saved with another fee. People who enrol from now on pay that in any case."""
    course.enrolments.filter(agreed_fee=None).update(agreed_fee=former)
    if to_everyone and affected_by_fee(course).update(agreed_fee=course.fee):
        record_change(course, by=by, old="", new="fee recalculated")


def carry_payments_over(course: Course, enrolments: list[Enrolment]) -> None:
    """Whoever withdraws and enrols again does not pay twice. One payer's money never settles another's debt."""
    if not course.fee:
        return
    latest = {(row.learner_id, row.firm_id): row for row in enrolments}
    ended = course.enrolments.filter(state__in=Enrolment.OVER)
    earlier = [row for row in ended if (row.learner_id, row.firm_id) in latest]
    for row in earlier:
        row.replaced_by = latest[row.learner_id, row.firm_id]
        row.replaced_by.fee_stands |= row.fee_stands and not row.is_fee_undecided
    Enrolment.objects.bulk_update(earlier, ["replaced_by"])
    Enrolment.objects.bulk_update([row for row in enrolments if row.fee_stands], ["fee_stands"])


def let_fee_stand(enrolment: Enrolment, answer: bool | None = None) -> None:
    """Call it at a withdrawal. It is stored, so that withdrawals under the earlier rule keep their balance.

    ``answer``: what staff decided, where attendance is missing. Without one the fee stands until they decide.
    """
    if not enrolment.fee:
        return
    if enrolment.attendances.filter(is_present=True).exists():
        enrolment.fee_stands = True
    elif withdrawals([enrolment])[enrolment.pk].is_undecided:
        enrolment.fee_stands = answer is not False
        enrolment.is_fee_undecided = answer is None
    enrolment.save(update_fields=["fee_stands", "is_fee_undecided"])
