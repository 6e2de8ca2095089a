"""A firm that left comes back under its old record, with its page, networks and surveys."""

import datetime as dt
from collections.abc import Mapping, Sequence
from typing import Any

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from members.models import Firm, FirmReview
from members.models.firm import CONFIRMED_FOR
from members.services import review
from members.services.directory import publish_firm
from members.services.leaving import refuse_registered_again
from members.services.membership import as_rejoining_day, close_gap
from members.services.merging import lock_pair, merge_records
from members.services.states import lock_firm, move_firm
from persian.jalali import today

Act = FirmReview.Act
State = Firm.State


@transaction.atomic
def ask_to_rejoin(*, firm: Firm, by: User, message: str = "") -> FirmReview:
    """A representative applies with the stored details; the application goes to the reviewers. ValidationError."""
    firm = _lock_former_member(firm)
    firm.round += 1
    firm.applied_at = timezone.now()
    asked: FirmReview = move_firm(firm, state=State.APPLIED, act=Act.REJOIN_ASKED, by=by, message=message)
    return asked


@transaction.atomic
def rejoin_firm(*, firm: Firm, by: User, reason: str = "", joined_on: dt.date | None = None) -> FirmReview:
    """Staff readmit a former member from ``joined_on`` or today. Raises ValidationError.

    A producer is listed again only by a new consent. A past date sends no message.
    """
    firm = _lock_former_member(firm)
    review.refuse_own(firm, by)
    refuse_registered_again(firm)
    if firm.is_producer and firm.is_listed:
        firm.is_listed = False
        firm.save(update_fields=["is_listed"])
    rejoined = _readmit(firm, joined_on, by=by, message=reason)
    review.told_unless_past(rejoined)
    return rejoined


@transaction.atomic
def rejoin_by_application(
    *,
    firm: Firm,
    other: Firm,
    by: User,
    seen: int | None,
    message: str = "",
    note: str = "",
    checklist: Any = (),
    choices: Mapping[str, str] | None = None,
    joined_on: dt.date | None = None,
) -> FirmReview:
    """The application ``firm`` comes from the former member ``other``: approve it into the old record.

    The application's details replace the old ones, unless ``choices`` say otherwise. Raises as an approval does.
    """
    other, firm = lock_pair(other, firm)
    firm = review.hold_for_review(firm, by=by, seen=seen)
    review.refuse_second_judgement(firm, by)
    review.require_everything_checked(firm, checklist, same=other)
    if joined_on == firm.active_since:  # the form suggests the date of an imported row
        joined_on = as_rejoining_day(other, joined_on)
    facts = {"message": message, "note": note}
    return readmit_with(other, firm, by=by, checklist=checklist, choices=choices, joined_on=joined_on, **facts)


@transaction.atomic
def readmit_with(
    former: Firm,
    application: Firm,
    *,
    by: User,
    message: str = "",
    note: str = "",
    checklist: Sequence[Any] = (),
    choices: Mapping[str, str] | None = None,
    joined_on: dt.date | None = None,
) -> FirmReview:
    """Merge a checked application into the record of the former member, and readmit that. Raises ValidationError."""
    former, application = lock_pair(former, application)
    _lock_former_member(former)
    if application.state != State.APPLIED:
        raise review.AlreadyDecided(application)
    application.is_sample = application.is_sample or former.is_sample  # it is removed with the record that it joins
    merge_records(former, application, by=by, choices=choices or {}, prefers_duplicate=True)
    former.round += 1
    refuse_registered_again(former)
    rejoined = _readmit(former, joined_on, by=by, message=message, note=note, checklist=checklist)
    review.told(rejoined)
    return rejoined


def last_suspension(firm: Firm) -> FirmReview | None:
    """For whoever decides on readmitting a former member."""
    steps = FirmReview.objects.filter(firm__in=firm.records, act=Act.SUSPENDED).order_by("at", "pk")
    return steps.last() if firm.active_since else None


def _lock_former_member(firm: Firm) -> Firm:
    locked: Firm = lock_firm(firm)
    if locked.state != State.LEFT:
        raise ValidationError(_("Only a former member can rejoin."), code="wrong_state")
    return locked


def _readmit(firm: Firm, joined_on: dt.date | None, **facts: Any) -> FirmReview:
    if close_gap(firm, joined_on):
        facts["effective_on"] = firm.rejoined_on
    firm.active_since = firm.active_since or today()
    firm.confirmed_until = today() + CONFIRMED_FOR
    try:
        with transaction.atomic():
            rejoined: FirmReview = move_firm(firm, state=State.ACTIVE, act=Act.REJOINED, **facts)
    except IntegrityError as error:
        raise review.same_identifier() from error
    publish_firm(firm)
    review.follow_rejoining(rejoined)
    return rejoined
