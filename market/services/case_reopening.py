"""Undo the review of a reported purchase, until its amount is part of published totals."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from core.refusals import require_reason
from filing.models import StateChange
from filing.services import move_row, record_change, require_step
from market.models import Need, ProcurementCase
from market.notifications.letters import tell_filer
from market.services import cases
from persian import clock

State = ProcurementCase.State
UNREVIEWED = dict.fromkeys(["able_members", "checked_by", "checked_at", "decided_by", "decided_at"]) | {
    "checked_supply": "",
    "rejected_because": "",
}


def reopening_permission(case: ProcurementCase) -> str:
    """That of the step which is undone."""
    return cases.CHECK if case.is_open else cases.DECIDE


def require_reopenable(case: ProcurementCase, by: User) -> None:
    require_step(case, State.SUBMITTED)
    if case.batch is not None:
        text = _("Case %(case)s is part of published totals, which cannot be changed.")
        raise ValidationError(text % {"case": case}, code="published")
    if not by.has_perm(reopening_permission(case)):
        text = _("Case %(case)s must be reopened by the staff who count purchases.")
        raise ValidationError(text % {"case": case}, code="role")
    cases.refuse_own(case, by, reopening_permission(case))
    reported = StateChange.objects.filter(model=Need._meta.label_lower, why=f"case {case.code}")
    if not Need.objects.filter(case=case).exists() and reported.exists():
        text = _("The request of this case has since been reopened or reported again. Continue on the request’s page.")
        raise ValidationError(text, code="replaced")


@transaction.atomic
def reopen_case(*, case: ProcurementCase, by: User, why: str) -> ProcurementCase:
    """Return the case to “submitted”, where its reporter can correct it. Raises ValidationError."""
    case = cases.lock_case(case)
    why = require_reason(why)
    require_reopenable(case, by)
    was_decided = not case.is_open
    _hide_names(case, by, why)
    move_row(case, State.SUBMITTED, by=by, why=why, **UNREVIEWED)
    if was_decided:
        tell_filer(case)
    return case


def discard_case(case: ProcurementCase, *, by: User, why: str) -> None:
    """Reject a locked case, because the outcome that it reports was undone."""
    was_counted = case.state == State.COUNTED
    now = clock.now()
    _hide_names(case, by, why)
    review = {} if case.checked_at else {"checked_at": now, "checked_by": by, "checked_supply": case.Supply.UNKNOWN}
    move_row(case, State.REJECTED, by=by, why=why, rejected_because=why, decided_by=by, decided_at=now, **review)
    if was_counted:
        tell_filer(case)


def _hide_names(case: ProcurementCase, by: User, why: str) -> None:
    if case.is_released:
        old = cases.release_words(case)
        case.names_buyer = case.names_firm = False
        case.save(update_fields=["names_buyer", "names_firm"])
        record_change(case, by=by, old=old, new=cases.release_words(case), why=why)
