"""Undo a request's outcome or withdrawal, and correct a deadline that was set too late."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from core.refusals import require_reason
from filing.services import move_row, record_changes
from market.models import AnswerPartner, Need, NeedAddendum, NeedAnswer, ProcurementCase
from market.notifications.needs import tell_reopened, tell_restored
from market.services.case_reopening import discard_case, require_reopenable
from market.services.cases import lock_case
from market.services.need_cases import has_case
from market.services.needs import lock_need, publish_addendum, refuse_interested, standing_answers
from market.services.purchases import require_new_number
from persian.jalali import format_moment

State = Need.State
BidState = NeedAnswer.State
MIN_NOTICE = dt.timedelta(days=3)
NO_OUTCOME = {"outcome": "", "decided_on": None, "amount": None, "supplier_place": "", "case": None}


def require_outcome_undoable(need: Need, by: User) -> None:
    if need.state != State.DECIDED:
        raise ValidationError(_("This request has no outcome to undo."), code="wrong_state")
    refuse_interested(by, need.answers.standing())
    if need.case and need.case.state == ProcurementCase.State.COUNTED:
        require_reopenable(need.case, by)


@transaction.atomic
def reopen_need(*, need: Need, by: User, why: str) -> Need:
    """Await the outcome again. The deadline stays, so no bid can be made or changed. Raises ValidationError."""
    why = require_reason(why)
    if case := ProcurementCase.objects.filter(need=need).first():
        lock_case(case)  # before the request, as a correction of the case does
    need = lock_need(need)
    require_outcome_undoable(need, by)
    if has_case(need):
        discard_case(lock_case(need.case), by=by, why=why)
    bids = standing_answers(need)
    was_cancelled = need.outcome == Need.Outcome.CANCELLED
    _move_back(need, State.CLOSED, by, why, **NO_OUTCOME)
    for old in (BidState.CHOSEN, BidState.NOT_CHOSEN):
        record_changes([bid for bid in bids if bid.state == old], by=by, old=old, new=BidState.SUBMITTED)
    need.answers.standing().update(state=BidState.SUBMITTED, former_member=False)
    AnswerPartner.objects.filter(answer__need=need).update(former_member=False)
    need.delivery = tell_restored(need) if need.is_state_purchase and was_cancelled else tell_reopened(need, bids, why)
    return need


def needs_new_deadline(need: Need) -> bool:
    """Bidders were promised that their bids stay sealed, so they get time to withdraw them."""
    return bool(need.opened_at) and not need.is_state_purchase and need.deadline <= timezone.now()


def require_restorable(need: Need) -> None:
    if need.state != State.WITHDRAWN:
        raise ValidationError(_("This request is not withdrawn."), code="wrong_state")
    if need.is_state_purchase:
        require_new_number(need)


@transaction.atomic
def restore_need(*, need: Need, by: User, why: str, deadline: dt.datetime | None = None) -> Need:
    """Undo a withdrawal. ``deadline`` replaces one that has passed since. Raises ValidationError."""
    need = lock_need(need)
    why = require_reason(why)
    require_restorable(need)
    if need.opened_at is None:
        _move_back(need, State.DRAFT, by, why)
        return need
    if needs_new_deadline(need):
        need.deadline = deadline or need.deadline
        _require_notice(need.deadline)
        NeedAddendum.objects.create(need=need, deadline=need.deadline, written_by=by)
    state = State.OPEN if need.deadline > timezone.now() else State.CLOSED
    _move_back(need, state, by, why, deadline=need.deadline)
    need.delivery = tell_restored(need, was_withdrawn=True)
    return need


def require_open(need: Need) -> None:
    if not need.is_open:
        raise ValidationError(_("This request is not open for bids."), code="wrong_state")


@transaction.atomic
def correct_deadline(*, need: Need, by: User, why: str, deadline: dt.datetime) -> Need:
    """Publish the reason and the deadline as an addendum. Raises ValidationError."""
    need = lock_need(need)
    why = require_reason(why)
    require_open(need)
    if deadline == need.deadline:
        raise ValidationError({"deadline": _("This is already the deadline.")})
    if deadline < need.deadline:
        _require_notice(deadline)
    if need.questions_until:
        need.questions_until = min(need.questions_until, timezone.localdate(deadline))
    publish_addendum(need, NeedAddendum(text=why, deadline=deadline, written_by=by))
    return need


def _require_notice(deadline: dt.datetime) -> None:
    if deadline < (earliest := timezone.now() + MIN_NOTICE):
        text = _("Firms need at least three days’ notice. Choose a time after %(moment)s.")
        raise ValidationError({"deadline": text % {"moment": format_moment(earliest)}})


def _move_back(need: Need, state: str, by: User, reason: str, **fields: object) -> None:
    move_row(need, state, by=by, why=reason, changed_at=timezone.now(), **fields)
    need.why = ""
    need.save(update_fields=["why"])
