"""Messages to members about their dues: receipts, reversals, rejections and at most three reminders."""

import datetime as dt
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

from django.db import transaction
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from council.domain.addresses import absolute
from council.models import Cluster
from dues.domain.balances import account_of
from dues.domain.settlement import covered_by_credit
from dues.models import Charge, Payment, Receipt
from dues.notifications import message_kinds as kinds
from members.domain.recipients import Recipient, Topic, audience_of
from members.models import Firm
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
    """``sentence`` is called once for each recipient, in their language. ``balance``: what to ask for, if anything."""

    charge: Charge
    about: Any
    kind: Any
    sentence: Callable[[], str]
    suffix: str = ""
    balance: int = 0

    def message_to(self, person: Recipient, cluster: Cluster | None) -> Message:
        charge = self.charge
        balance = self.balance
        with translation.override(person.language):
            context = {
                "text": self.sentence(),
                "year": localised(charge.schedule.year),
                "balance": rial(balance) if balance > 0 else "",
                "instructions": charge.schedule.shown_instructions if balance > 0 else "",
                "link": absolute("dues:firm", charge.firm.tracking_code) if person.user else "",
                "cluster": cluster,
            }
            message: Message = letter(
                person,
                "dues/email/notice",
                context,
                subject=f"{charge.schedule}: {charge.firm}",
                key=f"{self.kind.name}/{self.about.pk}{self.suffix}/{person.key}",
                kind=self.kind,
                about=self.about,
                facts={"firm": charge.firm_id, "charge": charge.pk, "balance": balance},
            )
        return message


def send_notices(notices: Iterable[Notice]) -> None:
    """Write to each member's people."""
    wanted = list(notices)
    audience = audience_of([notice.charge.firm for notice in wanted], Topic.MEMBERSHIP)
    cluster = Cluster.objects.first() if audience.reached else None
    send_missing([one.message_to(person, cluster) for one in wanted for person in audience.of(one.charge.firm_id)])


def notify(charge: Charge, about: Any, kind: Any, sentence: Callable[[], str], suffix: str = "") -> None:
    send_notices([Notice(charge, about, kind, sentence, suffix, account_of(charge).balance)])


def whole_sums(payments: list[Payment]) -> Iterator[tuple[Payment, int]]:
    """Each sum that concerns real dues, with its last part for dues, which the message is about."""
    sums = defaultdict(list)
    for payment in sorted(payments, key=lambda one: one.pk):
        sums[payment.group or payment.pk].append(payment)
    for parts in sums.values():
        if dues := [part for part in parts if part.charge_id and not part.subject.schedule.is_sample]:
            part = next((one for one in reversed(dues) if one.amount > 0), dues[0])
            yield part, sum(one.amount for one in parts if one.amount > 0) or part.unsigned_amount


def payment_sentence(payment: Payment, total: int) -> str:
    words = {"amount": rial(total), "day": format_day(payment.paid_on), "number": localised(payment.pk)}
    if payment.is_credit_transfer:
        return _("We used %(amount)s of your credit to pay what you owed.") % words
    if payment.is_refund:
        return _("We refunded %(amount)s to you on %(day)s.") % words
    if payment.is_waiver:
        return _("%(amount)s of your dues has been waived.") % words
    return _("Receipt %(number)s: we received your payment of %(amount)s on %(day)s.") % words


def announce_payments(payments: list[Payment]) -> None:
    notices = (
        Notice(part.subject, part, kinds.PAYMENT, partial(payment_sentence, part, total))
        for part, total in whole_sums(payments)
        if part.paid_on >= today() - RECENT
    )
    send_notices(notices)


def announce_reversals(payments: list[Payment], reason: str) -> None:
    def sentence(day: dt.date, total: int) -> str:
        text = _("The entry of %(amount)s dated %(day)s has been reversed: %(reason)s")
        return text % {"amount": rial(total), "day": format_day(day), "reason": reason}

    notices = (
        Notice(part.subject, part, kinds.REVERSAL, partial(sentence, part.paid_on, total))
        for part, total in whole_sums(payments)
    )
    send_notices(notices)


def announce_rejection(receipt: Receipt) -> None:
    def sentence() -> str:
        text = _("Your bank receipt for %(amount)s was not accepted: %(reason)s")
        return text % {"amount": rial(receipt.amount), "reason": receipt.reason}

    notify(receipt.charge, receipt, kinds.REJECTION, sentence, suffix=f"-{receipt.row_version}")


def announce_reopening(receipt: Receipt) -> None:
    def sentence() -> str:
        return _("We are reviewing your bank receipt for %(amount)s again.") % {"amount": rial(receipt.amount)}

    notify(receipt.charge, receipt, kinds.REOPENING, sentence, suffix=f"-{receipt.row_version}")


def announce_deletion(charges: list[Charge]) -> None:
    def sentence() -> str:
        return _("These dues were charged by mistake and have been cancelled.")

    notices = (Notice(charge, charge.firm, kinds.DELETION, sentence, f"-{charge.pk}") for charge in charges)
    send_notices(notices)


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
    covered = covered_by_credit([charge.firm_id for charge in due])
    uncovered = [charge for charge in due if charge.balance > covered[charge]]
    do_each(REMINDER_JOB, uncovered, lambda charge: remind(charge, covered[charge]))


@transaction.atomic
def remind(charge: Charge, credit: int = 0) -> None:
    def sentence() -> str:
        text = _("Your dues were due on %(day)s.") if charge.due_on < today() else _("Your dues are due on %(day)s.")
        deducted = _("Your credit of %(amount)s has been deducted.") % {"amount": rial(credit)} if credit else ""
        return f"{text % {'day': format_day(charge.due_on)}} {deducted}".strip()

    stage = reminder_stage(charge)
    if Charge.objects.filter(pk=charge.pk, reminder_stage__lt=stage).update(reminder_stage=stage):
        notice = Notice(charge, charge, kinds.REMINDER, sentence, f"-{stage}", account_of(charge).balance - credit)
        send_notices([notice])
