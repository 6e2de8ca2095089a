"""A firm that left comes back under its old record, with its page, networks and surveys."""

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
from members.services.membership import close_gap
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
def rejoin_firm(*, firm: Firm, by: User, reason: str = "") -> FirmReview:
    """Staff readmit a former member from today. A producer is listed again only by a new consent. ValidationError."""
    firm = _lock_former_member(firm)
    review.refuse_own(firm, by)
    refuse_registered_again(firm)
    if firm.is_producer and firm.is_listed:
        firm.is_listed = False
        firm.save(update_fields=["is_listed"])
    return _readmit(firm, by=by, message=reason)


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
) -> FirmReview:
    """The application ``firm`` comes from the former member ``other``: approve it into the old record.

    The application's details replace the old ones, unless ``choices`` say otherwise. Raises as an approval does.
    """
    other, firm = lock_pair(other, firm)
    firm = review.hold_for_review(firm, by=by, seen=seen)
    review.refuse_second_judgement(firm, by)
    review.require_everything_checked(firm, checklist, same=other)
    return readmit_with(other, firm, by=by, message=message, note=note, checklist=checklist, choices=choices)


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
    return _readmit(former, by=by, message=message, note=note, checklist=checklist)


def last_suspension(firm: Firm) -> FirmReview | None:
    """For whoever decides on readmitting a former member."""
    steps = FirmReview.objects.filter(firm__in=firm.records, act=Act.SUSPENDED).order_by("at", "pk")
    return steps.last() if firm.active_since else None


def _lock_former_member(firm: Firm) -> Firm:
    locked: Firm = lock_firm(firm)
    if locked.state != State.LEFT:
        raise ValidationError(_("Only a former member can rejoin."), code="wrong_state")
    return locked


def _readmit(firm: Firm, **facts: Any) -> FirmReview:
    close_gap(firm)
    firm.active_since = firm.active_since or today()
    firm.confirmed_until = today() + CONFIRMED_FOR
    try:
        with transaction.atomic():
            rejoined: FirmReview = move_firm(firm, state=State.ACTIVE, act=Act.REJOINED, **facts)
    except IntegrityError as error:
        raise review.same_identifier() from error
    publish_firm(firm)
    review.told(rejoined)
    return rejoined
