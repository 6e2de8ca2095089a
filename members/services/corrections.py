"""Undoing and correcting what staff did to an application or a membership."""

import datetime as dt
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone, translation
from django.utils.translation import gettext as _

from accounts.models import User
from filing.models import StateChange, StoredFile
from members.domain.superseded import refuse_superseded
from members.models import Firm, FirmChange, FirmReview
from members.notifications.corrections import tell_of_withdrawn_invitation
from members.registries import membership_changes
from members.services.changes import decide
from members.services.directory import publish_firm
from members.services.membership import left_day, periods_of, require_between, require_leaving_day, require_past
from members.services.review import refuse_own, require_reason, told
from members.services.states import lock_firm, log_step, move_firm
from persian.digits import localised
from persian.jalali import format_day, today
from post.models import Message
from post.outcome import Outcome

Act = FirmReview.Act
State = Firm.State
ADMISSIONS = (Act.APPROVED, Act.REJOINED)
MEMBERSHIP_DATES = ("active_since", "rejoined_on", "confirmed_until")


def is_reopenable(firm: Firm) -> bool:
    """Earlier releases also marked an application as rejected when it joined another record."""
    if firm.state == State.REJECTED:
        return not firm.is_erased and not firm.reviews.filter(round=firm.round, act=Act.JOINED).exists()
    return firm.state == State.MORE_INFORMATION


@transaction.atomic
def reopen_application(*, firm: Firm, by: User, reason: str) -> FirmReview:
    """Undo a rejection or a request for information. The application regains its place in the queue."""
    seen = firm.state
    firm = _lock(firm, by, reason)
    _require(is_reopenable(firm) and firm.state == seen)
    refuse_superseded(firm)
    return _undo(firm, State.APPLIED, Act.REOPENED, by, reason, undone=(Act.ASKED, Act.REJECTED))


def last_admission(firm: Firm) -> FirmReview | None:
    """The approval or readmission of an active member, unless it has since left or been merged."""
    if firm.state != State.ACTIVE:
        return None
    last = firm.reviews.filter(act__in=[*ADMISSIONS, Act.ADMISSION_UNDONE, Act.LEFT, Act.MERGED]).last()
    return last if last and last.act in ADMISSIONS else None


def require_no_responses(firm: Firm) -> None:
    """Refuse if the firm has answered a survey as a member under its latest admission."""
    _refuse_responses(firm.returns.filter(year__end__gte=firm.rejoined_on or firm.active_since))


@transaction.atomic
def undo_admission(*, firm: Firm, by: User, reason: str) -> FirmReview:
    """The firm is an applicant or a former member again, as if it had not been admitted."""
    firm = _lock(firm, by, reason)
    _require(last_admission(firm))
    require_no_responses(firm)
    before = firm.history.filter(state__in=[State.APPLIED, State.LEFT]).order_by("history_id").last()
    if gap := firm.gaps.last():
        gap.delete()
    joined_on = firm.active_since
    for name in MEMBERSHIP_DATES:
        setattr(firm, name, getattr(before, name, None))
    if gap:
        firm.active_since = joined_on  # it may have been corrected since
        firm.left_on = gap.left_on
    for change in firm.changes.filter(state=FirmChange.State.PENDING):
        decide(change, by=by, state=FirmChange.State.WITHDRAWN)
    step = _undo(firm, before.state if before else State.APPLIED, Act.ADMISSION_UNDONE, by, reason, undone=ADMISSIONS)
    membership_changes.follow(firm, by)
    publish_firm(firm)
    return step


def has_joined(firm: Firm) -> bool:
    return firm.active_since is not None and firm.state in (*Firm.MEMBER_STATES, State.LEFT) and not firm.is_erased


@transaction.atomic
def correct_joining_date(*, firm: Firm, joined_on: dt.date, by: User, reason: str) -> FirmReview:
    firm = _lock(firm, by, reason)
    _require(has_joined(firm))
    require_past(joined_on)
    if joined_on == firm.active_since:
        raise ValidationError({"joined_on": _("This is the date already on record.")})
    first_gap = firm.gaps.first()
    if (left_on := first_gap.left_on if first_gap else left_day(firm)) and joined_on > left_on:
        text = _("The firm left on %(day)s, so it cannot have joined later.")
        raise ValidationError({"joined_on": text % {"day": format_day(left_on)}})
    first, last = sorted([firm.active_since or joined_on, joined_on])
    _refuse_responses(firm.returns.filter(year__end__gte=first, year__end__lt=last))
    log_step(firm, by=by, new="joining date corrected", fact=f"{firm.active_since} → {joined_on}", reason=reason)
    _save(firm, active_since=joined_on)
    membership_changes.follow(firm, by)
    with translation.override(firm.language):
        message = _("Member since %(day)s.") % {"day": format_day(joined_on)}
    step = firm.reviews.create(round=firm.round, act=Act.REDATED, by=by, message=f"{message}\n{reason}")
    told(step)
    return step


def last_departure(firm: Firm) -> dt.date | None:
    """The day on which the firm last left, even if it has rejoined."""
    if firm.is_erased:
        return None
    gap = firm.gaps.last() if firm.rejoined_on else None
    return left_day(firm) or (gap.left_on if gap else None)


@transaction.atomic
def correct_leaving_date(*, firm: Firm, left_on: dt.date, by: User, why: str) -> list[str]:
    """Move the last departure, without a message. Returns what else that changed."""
    firm = _lock(firm, by, why)
    _require(last_departure(firm))
    gap = None if left_day(firm) else firm.gaps.last()
    joined_on, old = periods_of(firm)[-2 if gap else -1]
    if left_on == old:
        raise ValidationError({"left_on": _("This is the date already on record.")})
    require_leaving_day(left_on, first=joined_on, last=gap.rejoined_on if gap else today())
    log_step(firm, by=by, new="leaving date corrected", fact=f"{old} → {left_on}", reason=why)
    if gap:
        gap.left_on = left_on
        gap.save(update_fields=["left_on"])
    else:
        _save(firm, left_on=left_on)
    return membership_changes.follow_dates(membership_changes.Change.LEAVING, firm, by, old, left_on)


def has_rejoined(firm: Firm) -> bool:
    return firm.rejoined_on is not None and has_joined(firm)


@transaction.atomic
def correct_rejoining_date(*, firm: Firm, rejoined_on: dt.date, by: User, why: str) -> list[str]:
    """Move the last return, without a message. Returns what else that changed."""
    firm = _lock(firm, by, why)
    _require(has_rejoined(firm) and firm.gaps.exists())
    gap = firm.gaps.latest("left_on", "pk")
    old = gap.rejoined_on
    if rejoined_on == old:
        raise ValidationError({"rejoined_on": _("This is the date already on record.")})
    require_between("rejoined_on", rejoined_on, first=gap.left_on, last=left_day(firm) or today())
    _refuse_responses(firm.returns.filter(year__end__gte=old, year__end__lt=rejoined_on))
    log_step(firm, by=by, new="rejoining date corrected", fact=f"{old} → {rejoined_on}", reason=why)
    if step := firm.reviews.with_day().filter(act=Act.REJOINED, happened_on=old).last():
        firm.reviews.filter(pk=step.pk).redate(rejoined_on)
    gap.rejoined_on = rejoined_on
    gap.save(update_fields=["rejoined_on"])
    _save(firm, rejoined_on=rejoined_on)
    return membership_changes.follow_dates(membership_changes.Change.REJOINING, firm, by, old, rejoined_on)


def term_before_confirmation(firm: Firm) -> dt.date | None:
    """When the profile would expire without its latest confirmation; None unless staff recorded that."""
    if firm.state != State.ACTIVE:
        return None
    entries = StateChange.objects.filter(model="members.firm", object_key=firm.key, new="confirmed")
    why, is_by_staff = entries.values_list("why", "by__is_staff").first() or ("", False)
    old, _arrow, new = why.partition(" → ")
    return dt.date.fromisoformat(old) if is_by_staff and new == str(firm.confirmed_until) and old != "-" else None


@transaction.atomic
def undo_confirmation(*, firm: Firm, by: User, why: str) -> None:
    firm = _lock(firm, by, why)
    _require(term := term_before_confirmation(firm))
    log_step(firm, by=by, new="confirmation undone", reason=why)
    _save(firm, confirmed_until=term)


def previous_logo(firm: Firm) -> StoredFile | None:
    if firm.state not in Firm.MEMBER_STATES:
        return None
    versions = firm.history.exclude(logo=None).exclude(logo=firm.logo_id).order_by("-history_id")
    return StoredFile.objects.filter(pk__in=versions.values("logo_id")[:1]).first()


@transaction.atomic
def restore_logo(*, firm: Firm, by: User, why: str) -> None:
    firm = _lock(firm, by, why)
    _require(logo := previous_logo(firm))
    log_step(firm, by=by, new="logo restored", reason=why)
    _save(firm, logo=logo)


def staff_invitations(firm: Firm) -> Any:
    """The open invitations that the firm's own people did not send."""
    return firm.invitations.open().exclude(invited_by__in=firm.representatives.values("user"))


@transaction.atomic
def withdraw_staff_invitations(*, firm: Firm, by: User, why: str) -> Outcome:
    firm = _lock(firm, by, why)
    _require(invitations := list(staff_invitations(firm)))
    firm.invitations.filter(pk__in=[one.pk for one in invitations]).update(expires_at=timezone.now())
    log_step(firm, by=by, new="invitation withdrawn", reason=why)
    return sum(map(tell_of_withdrawn_invitation, invitations), Outcome())


def _lock(firm: Firm, by: User, reason: str) -> Firm:
    locked: Firm = lock_firm(firm)
    refuse_own(locked, by)
    require_reason(reason)
    return locked


def _require(is_possible: object) -> None:
    if not is_possible:
        raise ValidationError(_("This is not possible for this member now."), code="wrong_state")


def _refuse_responses(responses: Any) -> None:
    if year := responses.values_list("year__year", flat=True).last():
        text = _("The firm answered the %(year)s survey, so its membership in that year cannot be changed.")
        raise ValidationError(text % {"year": localised(year)}, code="responded")


def _save(firm: Firm, **values: Any) -> None:
    for name, value in values.items():
        setattr(firm, name, value)
    firm.row_version += 1
    firm.save(update_fields=["row_version", *values])
    publish_firm(firm)


def _undo(firm: Firm, state: str, act: str, by: User, reason: str, *, undone: tuple[str, ...]) -> FirmReview:
    """Unsent messages about the undone step are cancelled. The firm may have seen it in its account, so it is told."""
    if mistake := firm.reviews.filter(act__in=undone).last():
        Message.objects.about(mistake).drop(Message.DropReason.SUPERSEDED)
    step: FirmReview = move_firm(firm, state=state, act=act, by=by, message=reason, why=reason)
    if firm.representatives.current().exists() or (mistake and Message.objects.about(mistake).exists()):
        told(step)
    return step
