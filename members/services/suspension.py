"""Suspending a member and lifting that, on the day that it happened, and correcting those days."""

import datetime as dt

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from members.domain.past_standing import Suspension, list_suspensions
from members.models import Firm, FirmReview
from members.registries.membership_changes import Change, follow_dates
from members.services.directory import publish_firm
from members.services.membership import require_between
from members.services.review import refuse_own, require_reason, told_unless_past
from members.services.states import lock_firm, log_step, move_firm
from persian.jalali import today

Act = FirmReview.Act
State = Firm.State


@transaction.atomic
def suspend_firm(*, firm: Firm, by: User, reason: str, suspended_on: dt.date | None = None) -> FirmReview:
    """Out of the directory until it is resumed; the firm reads the reason. Raises ValidationError."""
    firm = _lock(firm, by, reason)
    if suspended_on:
        first = _find_earliest_day(firm, list_suspensions(firm), today())
        require_between("suspended_on", suspended_on, first=first, last=today())
    return _move(firm, State.SUSPENDED, Act.SUSPENDED, by, reason, suspended_on or today())


@transaction.atomic
def resume_firm(*, firm: Firm, by: User, reason: str, lifted_on: dt.date | None = None) -> FirmReview:
    """A suspended firm is active again from ``lifted_on`` or today. Raises ValidationError."""
    firm = _lock(firm, by, reason)
    if firm.state != State.SUSPENDED:
        text = _("The firm’s status is “%(state)s”.") % {"state": firm.get_state_display()}
        raise ValidationError(text, code="wrong_state")
    if lifted_on:
        last = find_last_suspension(firm)
        require_between("lifted_on", lifted_on, first=last.start.day if last else None, last=today())
    return _move(firm, State.ACTIVE, Act.RESUMED, by, reason, lifted_on or today())


def find_last_suspension(firm: Firm) -> Suspension | None:
    """None also for one that came with a merged record: it has no date of its own to correct."""
    suspensions = [] if firm.is_erased else list_suspensions(firm)
    return suspensions[-1] if suspensions and suspensions[-1].start.act == Act.SUSPENDED else None


@transaction.atomic
def correct_suspension_dates(
    *, firm: Firm, suspended_on: dt.date, by: User, why: str, lifted_on: dt.date | None = None
) -> list[str]:
    """Move the last suspension and its lifting, without a message. Returns what else that changed."""
    firm = _lock(firm, by, why)
    if find_last_suspension(firm) is None:
        raise ValidationError(_("This is not possible for this member now."), code="wrong_state")
    *earlier, last = list_suspensions(firm)
    days = {last.start: suspended_on}
    if last.lifting and lifted_on:
        require_between("lifted_on", lifted_on, first=suspended_on, last=today())
        days[last.lifting] = lifted_on
    end = days.get(last.end, last.end.day) if last.end else today()
    require_between("suspended_on", suspended_on, first=_find_earliest_day(firm, earlier, last.start.day), last=end)
    moved = {step: day for step, day in days.items() if day != step.day}
    if not moved:
        raise ValidationError({"suspended_on": _("This is the date already on record.")})
    for step, day in moved.items():
        log_step(firm, by=by, new="suspension date corrected", fact=f"{step.day} → {day}", reason=why)
        FirmReview.objects.filter(pk=step.pk).redate(day)
    return [
        effect for step, day in moved.items() for effect in follow_dates(Change.SUSPENSION, firm, by, step.day, day)
    ]


def _lock(firm: Firm, by: User, reason: str) -> Firm:
    locked: Firm = lock_firm(firm)
    refuse_own(locked, by)
    require_reason(reason)
    return locked


def _find_earliest_day(firm: Firm, earlier: list[Suspension], day: dt.date) -> dt.date | None:
    """Return when the firm last became active before ``day``. A suspension cannot begin before that."""
    returns = firm.gaps.filter(rejoined_on__lte=day).values_list("rejoined_on", flat=True)
    days = [firm.active_since, *returns, *(one.end.day for one in earlier if one.end)]
    return max(filter(None, days), default=None)


def _move(firm: Firm, state: str, act: str, by: User, reason: str, day: dt.date) -> FirmReview:
    step: FirmReview = move_firm(firm, state=state, act=act, by=by, message=reason, effective_on=day)
    publish_firm(firm)
    if day < today():
        log_step(firm, by=by, new="suspension date corrected", fact=f"{today()} → {day}", reason="")
        step.effects = follow_dates(Change.SUSPENSION, firm, by, day, today())
    told_unless_past(step)
    return step
