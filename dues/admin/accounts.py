"""The page of one member's dues or one learner's course fee, and the lists of course fees."""

from functools import partial
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.db.models import Count, OuterRef, Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from core.admin.actions import Action, Actions
from core.admin.pages import for_who_may, framed
from dues import services
from dues.admin.forms import ChangeFeeForm, EntryReasonForm, RefundForm, RetainForm, SplitForm, TransferForm, WaiverForm
from dues.domain.balances import OWES_COURSE_FEE, Account, Subject, account_of, accounts_of, fee_of
from dues.domain.liability import is_charged_by_default, is_suspended_throughout
from dues.domain.settlement import (
    breakdown,
    group_breakdown,
    net_changes,
    next_debts,
    offered_moves,
    outstanding,
    payer_accounts,
)
from dues.models import Charge, Payment, Receipt, sum_of
from dues.services.payments import may_waive
from dues.services.receipts import obstacle_to_confirming, question_about
from dues.services.surplus import moves_key, offered_splits
from filing.idempotency import claim_post, new_key
from persian.jalali import today
from trainings.models import Course, Enrolment

MAY_RECORD = "dues.add_payment"
MAY_SEE_COURSE_FEES = ("dues.view_payment", "trainings.view_enrolment")
frame = framed(Charge)


class AccountPage:
    """One account with its actions. The template places and labels their buttons."""

    def __init__(self, request: HttpRequest, subject: Subject) -> None:
        self.request = request
        self.account = account_of(subject)
        self.posted = request.POST.get("act", "")
        self.receipts = list(subject.receipts.select_related("file")) if isinstance(subject, Charge) else []
        self.names_learners = request.user.has_perm("trainings.view_enrolment")
        self.actions: list[Action] = []
        if request.user.has_perm(MAY_RECORD):
            self.add_actions(self.account)
        self.dispatcher = Actions(request, self.actions)

    def add_actions(self, account: Account) -> None:
        subject = account.subject
        amount = {"amount": account.outstanding or None}
        pay = partial(services.record_transfer, subject=subject)
        waive = partial(services.waive, subject=subject)
        user = signed_in_user(self.request)
        transfer_form = partial(TransferForm, account=account, user=user)
        self.add("pay", transfer_form, pay, _("The payment was recorded."), amount | {"paid_on": today()})
        self.add(
            "waive", WaiverForm, waive, _("The amount was waived."), {"amount": account.outstanding or account.waivable}
        )
        refund = partial(services.record_refund, subject=subject)
        due = {"amount": account.credit, "paid_on": today()}
        self.add("refund", RefundForm, refund, _("The refund was recorded."), due)
        use_credit = partial(services.use_credit, subject=subject, shown=self.request.POST.get("shown", ""))
        self.add("credit", forms.Form, use_credit, _("The credit was used."))
        for payment in account.payments:
            reverse = partial(services.reverse_payment, payment=payment)
            self.add(f"reverse{payment.pk}", EntryReasonForm, reverse, _("The entry was reversed."))
        for receipt in self.receipts:
            reject = partial(services.reject_receipt, receipt=receipt)
            self.add(f"reject{receipt.pk}", EntryReasonForm, reject, _("The receipt was rejected."))
            confirm = partial(services.confirm_receipt, receipt=receipt)
            for name, answer in (("confirm", None), ("attach", False), ("separate", True)):
                service = partial(confirm, is_separate=answer)
                self.add(f"{name}{receipt.pk}", forms.Form, service, _("The receipt was confirmed."))
            if receipt.state == Receipt.State.PENDING or self.posted == f"split{receipt.pk}":
                splits = offered_splits(account, amount=receipt.amount, paid_on=receipt.paid_on, user=user)
                form = partial(SplitForm, splits=splits, user=user)
                service = partial(confirm, is_separate=True)
                self.add(f"split{receipt.pk}", form, service, _("The receipt was confirmed."))
        if isinstance(subject, Charge):
            resize = partial(services.use_current_size, charge=subject)
            self.add("resize", forms.Form, resize, _("The fee was recalculated."))
            change = partial(services.change_charge, charge=subject)
            self.add("fee", ChangeFeeForm, change, _("The fee was changed."), {"amount": account.fee})
        else:
            retain = partial(services.retain_fee, enrolment=subject)
            retained = account.retained or account.paid
            self.add("retain", RetainForm, retain, _("The non-refundable amount was saved."), {"amount": retained})

    def add(self, name: str, form: Any, service: Any, done: str, initial: dict[str, Any] | None = None) -> None:
        form_class = partial(form, prefix=name, initial=initial)
        perform = partial(self.run_once, service, done)
        self.actions.append(Action(name, "", form_class=form_class, perform=perform))

    @transaction.atomic
    def run_once(self, service: Any, done: str, **data: Any) -> None:
        if claim_post(self.request, "dues account").is_first:
            service(by=self.request.user, **data)
            messages.success(self.request, done)
        else:
            messages.info(self.request, _("This has already been done."))

    def form(self, name: str, *, is_possible: bool) -> Any:
        """A form that was posted stays on the page with its errors, even if its action is no longer possible."""
        offered = self.dispatcher.offered.get(name)
        return offered.form if offered and (is_possible or name == self.posted) else None

    def is_open(self, receipt: Receipt) -> bool:
        """Whether it is pending, or somebody else decided it while its form was being filled in."""
        return receipt.state == Receipt.State.PENDING or self.posted in (f"reject{receipt.pk}", f"split{receipt.pk}")

    def receipt_row(self, receipt: Receipt) -> tuple[Receipt, Any, str, str, Payment | None, Any]:
        is_pending = receipt.state == Receipt.State.PENDING
        obstacle = obstacle_to_confirming(self.account, receipt) if is_pending else ""
        question, similar = question_about(self.account, receipt) if is_pending else ("", None)
        split = self.form(f"split{receipt.pk}", is_possible=bool(obstacle) and receipt.amount > self.account.payable)
        if split and split.fields["split"].initial:  # the rest pays other debts
            obstacle = ""
        return receipt, self.form(f"reject{receipt.pk}", is_possible=is_pending), obstacle, question, similar, split

    def payment_row(self, payment: Payment) -> tuple[Payment, Any, Any]:
        form = self.form(f"reverse{payment.pk}", is_possible=not payment.is_reversed)
        return payment, form, group_breakdown(payment, names_learners=self.names_learners)

    def payer_context(self) -> dict[str, Any]:
        """The payer's other debts, and the credit that can be used here."""
        accounts = payer_accounts(self.account.subject)
        debts = next_debts(self.account.subject, outstanding(accounts))
        moves = offered_moves(self.account, accounts)
        return {
            "other_debts": breakdown(list(debts.items()), names_learners=False),
            "credit": breakdown(net_changes(moves), names_learners=self.names_learners),
            "credit_key": moves_key(moves),
        }

    def respond(self, **context: Any) -> HttpResponse:
        if response := self.dispatcher.dispatch():
            return response
        if self.posted == "pay" and (form := self.form("pay", is_possible=True)).has_error("split", "unconfirmed"):
            context["pay_question"] = form.errors.pop("split")[0]  # nothing is wrong with the sum
        is_owed = self.account.waivable > 0
        can_waive = may_waive(self.account.subject, signed_in_user(self.request))
        context |= self.payer_context() | {
            "account": self.account,
            "may_record": bool(self.actions),
            "pay_form": self.form("pay", is_possible=self.account.is_recorded),
            "refund_form": self.form("refund", is_possible=self.account.credit > 0),
            "fee_form": self.form("fee", is_possible=can_waive),
            "retain_form": self.form("retain", is_possible=self.account.is_called_off and self.account.paid > 0),
            "once_key": new_key(),
            "waiver_form": self.form("waive", is_possible=is_owed and can_waive),
            "needs_other_to_waive": bool(self.actions) and is_owed and not can_waive,
            "payments": [self.payment_row(one) for one in self.account.payments],
            "pending": [self.receipt_row(one) for one in self.receipts if self.is_open(one)],
            "receipts": [one for one in self.receipts if not self.is_open(one)],
        }
        context = frame(self.request, problem=self.dispatcher.refusals, **context)
        return render(self.request, "admin/dues/account.html", context, status=self.dispatcher.status)


@for_who_may("dues.view_charge")
def charge_page(request: HttpRequest, object_id: str) -> HttpResponse:
    if not (object_id.isascii() and object_id.isdecimal()):
        raise Http404
    charge = get_object_or_404(Charge.objects.select_related("schedule", "firm"), pk=object_id)
    if charge.merged_into_id and request.method != "POST":
        return redirect("admin:dues_charge_change", charge.merged_into_id)
    charge = charge.merged_into or charge
    return AccountPage(request, charge).respond(
        title=charge.firm,
        charge=charge,
        is_deletable=not is_charged_by_default(charge.firm, charge.schedule),
        was_suspended=is_suspended_throughout(charge.firm, charge.schedule),
    )


@for_who_may(MAY_SEE_COURSE_FEES)
def enrolment_page(request: HttpRequest, pk: int) -> HttpResponse:
    enrolment = get_object_or_404(Enrolment.objects.select_related("course", "learner"), pk=pk)
    enrolment = enrolment.replaced_by or enrolment
    return AccountPage(request, enrolment).respond(title=enrolment.learner, enrolment=enrolment)


@require_safe
@permission_required(MAY_SEE_COURSE_FEES, raise_exception=True)
def course_list(request: HttpRequest) -> HttpResponse:
    received = Payment.objects.counting().filter(enrolment__course=OuterRef("pk"), is_waiver=False)
    has_money = Q(fee__gt=0) | Q(pk__in=Payment.objects.values("enrolment__course"))
    has_money |= Q(pk__in=Enrolment.objects.filter(agreed_fee__gt=0).values("course"))
    courses = Course.objects.filter(has_money).exclude(state=Course.State.DRAFT).order_by("-starts_on", "-pk")
    learners = Count("enrolments", filter=Q(enrolments__state__in=OWES_COURSE_FEE))
    courses = courses.annotate(learners=learners, received=sum_of(received))
    context = frame(request, title=_("Course fees"), courses=courses, is_sample=all(one.is_sample for one in courses))
    return render(request, "admin/dues/courses.html", context)


@for_who_may(MAY_SEE_COURSE_FEES)
def course_page(request: HttpRequest, pk: int) -> HttpResponse:
    course = get_object_or_404(Course, pk=pk)
    if request.method == "POST":
        if not request.user.has_perm(MAY_RECORD):
            raise PermissionDenied
        if (answer := request.POST.get("records_fees")) in ("yes", "no"):
            services.set_fee_recording(course=course, is_on=answer == "yes", by=signed_in_user(request))
            messages.success(request, _("Saved."))
        return redirect(request.path)
    enrolments = course.enrolments.filter(replaced_by=None).select_related("course", "learner").order_by("number")
    everyone = accounts_of(list(enrolments))
    accounts = [one for one in everyone if one.payments or (one.is_recorded and one.subject.fee)]
    at_stake = sum(fee_of(one.subject) for one in everyone if not one.counting)
    context = frame(request, title=course, course=course, accounts=accounts, at_stake=at_stake)
    return render(request, "admin/dues/course.html", context)
