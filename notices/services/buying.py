"""Joint purchase services. A joint purchase is a notice with a unit, a deadline and an outcome."""

import datetime as dt
from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from filing.services import record_change
from members.models import Firm
from notices.domain.audience import buyers_on
from notices.models import Notice
from notices.notifications import letters, sending
from notices.services import AT_A_TIME, answer_notice, correct_notice, lock_notice, others_in, send_notice
from persian.jalali import today
from persian.text import normalise
from post.outcome import Outcome
from post.services import written
from post.tasks.failed_jobs import do_each

BOUGHT = "bought"  # state in the audit log
TOLD_WITHIN = dt.timedelta(days=7)  # after the last day, in case the scheduler was down
AWAITED_FOR = dt.timedelta(days=90)  # after the last day; later, nobody is told that a purchase is on hold


@transaction.atomic
def ask_to_buy(*, notice: Notice, amount: Decimal | None, by: User) -> Notice:
    """Send the call; ``amount``: what the asking firm needs itself. Raises ValidationError."""
    sent = send_notice(notice=notice, by=by)
    if sent.from_firm and amount:
        answer_notice(notice=sent, firm=sent.from_firm, is_coming=True, people=0, amount=amount, by=by)
    return sent


@transaction.atomic
def correct_call(*, notice: Notice, values: Mapping[str, Any], amount: Decimal | None, by: User) -> Outcome | None:
    """``correct_notice()``, and the asking firm's own amount, of which nobody is told."""
    outcome = correct_notice(notice=notice, values=values, by=by)
    if amount:
        own = notice.replies.filter(firm=notice.from_firm_id).exclude(amount=amount)
        own.update(amount=amount, is_coming=True, answered_at=timezone.now())
    return outcome


def is_over(notice: Notice) -> bool:
    """Whether the deadline has passed, after which the organiser sees the participants."""
    return notice.last_day is not None and notice.last_day < today()


@transaction.atomic
def note_and_tell(
    *, notice: Notice, bought: str, bought_on: dt.date, price: int | None, by: User
) -> tuple[Notice, Outcome]:
    """Record the purchase and its optional unit price, and notify the participants.

    Idempotent. Raises ValidationError, by field where possible.
    """
    found = Notice.objects.select_for_update(of=("self",)).get(pk=notice.pk)
    bought = normalise(bought)
    if (found.bought, found.bought_on, found.price) == (bought, bought_on, price):
        return found, Outcome()
    if found.bought_on or found.is_cancelled:
        raise ValidationError(_("The outcome has already been recorded. Reload the page to see it."), code="done")
    if not is_over(found):
        raise ValidationError(_("Members can still reply. Record the purchase after the deadline."), code="early")
    last_day: Any = found.last_day
    if not last_day <= bought_on <= today():
        raise ValidationError(
            {"bought_on": _("The purchase date must be after the deadline for replies and no later than today.")}
        )
    found.replies.exclude(firm__in=buyers_on(found, bought_on)).update(is_left_out=True)
    found.bought = bought
    found.bought_on = bought_on
    found.price = price
    found.changed_at = timezone.now()
    found.full_clean()
    found.save(update_fields=["bought", "bought_on", "price", "changed_at"])
    record_change(found, by=by, old=found.state, new=BOUGHT)
    return found, letters.tell_firms(letters.BOUGHT, found, others_in(found))


def tell_askers() -> None:
    """Scheduled job: after the deadline, tell the organiser that the participants are visible."""
    day = today()
    rows = Notice.objects.filter(last_day__lt=day, last_day__gte=day - TOLD_WITHIN, bought_on=None)
    rows = rows.exclude(unit="").filter(state=Notice.State.SENT, is_sample=False)
    do_each("calls to buy together", rows.select_related("by", "from_firm"), tell_asker)


def tell_asker(notice: Notice) -> int:
    """Once for each last day. The key without a day is that of an earlier release."""
    if not notice.corrected and written([letters.key_of(letters.CLOSED, notice, 0)]):
        return 0
    return letters.tell_asker(notice)


def follow_memberships() -> None:
    """Scheduled job: announce that a purchase is on hold while its firm is not active, and when it is back."""
    do_each("joint purchases of firms that left", to_pause_or_resume().only("pk"), pause_or_resume)


def to_pause_or_resume() -> Any:
    is_active = Q(from_firm__state=Firm.State.ACTIVE)
    rows = Notice.objects.filter(from_firm__isnull=False, state=Notice.State.SENT, bought_on=None)
    is_off = ~is_active & Q(is_paused=False, last_day__gte=today() - AWAITED_FOR)
    return rows.filter(is_off | is_active & Q(is_paused=True))


def pause_or_resume(notice: Notice) -> None:
    found = lock_notice(notice)
    if not to_pause_or_resume().filter(pk=found.pk).exists():
        return
    found.is_paused = not found.is_paused
    found.corrected = ""
    found.changed_at = timezone.now()
    found.row_version += 1
    found.save(update_fields=["is_paused", "corrected", "changed_at", "row_version"])
    sending.restart(found, AT_A_TIME)
