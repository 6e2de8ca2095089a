"""Messages to members about their dues: receipts, reversals, rejections and at most three reminders."""

import datetime as dt
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from council.documents.addresses import absolute
from council.models import Cluster
from dues import message_kinds as kinds
from dues.balances import Subject, account_of
from dues.models import Charge, Payment, Receipt, Reversal
from members.models import Firm
from members.recipients import Recipient, Topic, audience_of
from persian.digits import localised
from persian.jalali import format_day, today
from persian.numbers import rial
from post.models import Message
from post.services import letter, send_missing
from post.tasks.failed_jobs import do_each

REMINDER_JOB = gettext_noop("dues reminders")
REMINDER_DAYS = (-14, 1, 30)  # counted from the due date
RECENT = dt.timedelta(days=60)  # entering older payments or fees sends nothing


@dataclass(frozen=True)
class Notice:
    """``sentence`` is called once for each recipient, in their language."""

    charge: Charge
    about: Any
    kind: Any
    sentence: Callable[[], str]
    suffix: str = ""

    def message_to(self, person: Recipient, balance: int, cluster: Cluster | None) -> Message:
        charge = self.charge
        with translation.override(person.language):
            context = {
                "person": person.name,
                "text": self.sentence(),
                "balance": rial(balance) if balance > 0 else "",
                "instructions": charge.schedule.shown_instructions if balance > 0 else "",
                "link": absolute("dues:firm", charge.firm.tracking_code) if person.user else "",
                "signature": cluster.signature if cluster else "",
            }
            message: Message = letter(
                person.address,
                "dues/email/notice",
                context,
                subject=f"{charge.schedule}: {charge.firm}",
                key=f"{self.kind.name}/{self.about.pk}{self.suffix}/{person.key}",
                kind=self.kind,
                about=self.about,
                owner=person.user,
                facts={"firm": charge.firm_id, "charge": charge.pk, "balance": balance},
            )
        return message


def send_notices(notices: Iterable[Notice | None], balances: Mapping[Subject, int] | None = None) -> None:
    """Write to each member's people. Without ``balances`` each notice costs a query."""
    wanted = [notice for notice in notices if notice]
    audience = audience_of([notice.charge.firm for notice in wanted], Topic.MEMBERSHIP)
    cluster = Cluster.objects.first() if audience.reached else None
    messages: list[Message] = []
    for notice in wanted:
        balance = balances[notice.charge] if balances else account_of(notice.charge).balance
        messages += [notice.message_to(person, balance, cluster) for person in audience.of(notice.charge.firm_id)]
    send_missing(messages)


def notify(charge: Charge, about: Any, kind: Any, sentence: Callable[[], str], suffix: str = "") -> None:
    send_notices([Notice(charge, about, kind, sentence, suffix)])


def payment_words(payment: Payment) -> dict[str, str]:
    amount = rial(payment.unsigned_amount)
    return {"amount": amount, "day": format_day(payment.paid_on), "number": localised(payment.pk)}


def announce_payment(payment: Payment) -> None:
    send_notices([payment_notice(payment, payment.subject)])


def payment_notice(payment: Payment, subject: Subject) -> Notice | None:
    def sentence() -> str:
        if payment.is_refund:
            return _("We refunded %(amount)s to you on %(day)s.") % payment_words(payment)
        if payment.is_waiver:
            return _("%(amount)s of your dues has been waived.") % payment_words(payment)
        return _("Receipt %(number)s: we received your payment of %(amount)s on %(day)s.") % payment_words(payment)

    if isinstance(subject, Charge) and not subject.schedule.is_sample and payment.paid_on >= today() - RECENT:
        return Notice(subject, payment, kinds.PAYMENT, sentence)
    return None


def announce_reversal(reversal: Reversal) -> None:
    send_notices([reversal_notice(reversal, reversal.payment.subject)])


def reversal_notice(reversal: Reversal, subject: Subject) -> Notice | None:
    def sentence() -> str:
        text = _("The entry of %(amount)s dated %(day)s has been reversed: %(reason)s")
        return text % (payment_words(reversal.payment) | {"reason": reversal.reason})

    if isinstance(subject, Charge) and not subject.schedule.is_sample:
        return Notice(subject, reversal.payment, kinds.REVERSAL, sentence)
    return None


def announce_rejection(receipt: Receipt) -> None:
    def sentence() -> str:
        text = _("Your bank receipt for %(amount)s was not accepted: %(reason)s")
        return text % {"amount": rial(receipt.amount), "reason": receipt.reason}

    notify(receipt.charge, receipt, kinds.REJECTION, sentence)


def reminder_stage(charge: Charge) -> int:
    """How many of the reminder dates have come. A scheduler that was down sends only the latest reminder."""
    return sum(charge.due_on + dt.timedelta(days=days) <= today() for days in REMINDER_DAYS)


def send_reminders() -> None:
    """A scheduled job. The stage only rises, so moving the due date never leads to a fourth reminder."""
    charges = Charge.objects.filter(
        reminder_stage__lt=len(REMINDER_DAYS),
        firm__state=Firm.State.ACTIVE,
        schedule__is_sample=False,
        schedule__due_on__lte=today() - dt.timedelta(days=REMINDER_DAYS[0]),
        schedule__ends_on__gte=today() - RECENT,
    )
    unpaid = charges.with_balance().filter(balance__gt=0, has_pending_receipt=False).select_related("schedule", "firm")
    due = [charge for charge in unpaid if reminder_stage(charge) > charge.reminder_stage]
    do_each(REMINDER_JOB, due, remind)


@transaction.atomic
def remind(charge: Charge) -> None:
    def sentence() -> str:
        text = _("Your dues were due on %(day)s.") if charge.due_on < today() else _("Your dues are due on %(day)s.")
        return text % {"day": format_day(charge.due_on)}

    stage = reminder_stage(charge)
    if Charge.objects.filter(pk=charge.pk, reminder_stage__lt=stage).update(reminder_stage=stage):
        notify(charge, charge, kinds.REMINDER, sentence, suffix=f"-{stage}")
