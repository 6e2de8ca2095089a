"""The public totals, and a member's own balance, receipts and payments."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from accounts.domain.current_user import signed_in_user
from accounts.domain.links import OpenedLink
from accounts.views.guards.link_pages import link_view
from core.admin.pages import REFUSED, read_or_write
from core.cache.caching import public_page
from core.forms.errors import refusal_in, refusal_told
from dues import services
from dues.domain.account import by_course
from dues.domain.balances import Account, account_of, accounts_of_firms, course_accounts_of_firms, public_totals
from dues.domain.settlement import group_breakdown
from dues.forms import ReceiptForm
from dues.models import Payment, Receipt
from members.domain.surveys.batching import LEAST_CHANGED
from members.models import Firm
from members.views.desk.views import own_firm
from persian.jalali import today
from trainings.domain.links import OWN_COURSES


@require_safe
@public_page
def totals(request: HttpRequest) -> HttpResponse:
    return render(request, "dues/totals.html", {"room": "members", "years": public_totals(), "fewest": LEAST_CHANGED})


def receipt_form(request: HttpRequest, account: Account, pending: int) -> ReceiptForm | None:
    """The form of one year: bound if it is the one that was posted, and absent if nothing is left to pay."""
    prefix = f"year{account.subject.schedule.year}"
    if request.method == "POST" and request.POST.get("form") == prefix:
        return ReceiptForm(request.POST, request.FILES, prefix=prefix)
    left = account.balance - pending
    return ReceiptForm(prefix=prefix, initial={"amount": left, "paid_on": today()}) if left > 0 else None


@read_or_write
@own_firm
def firm_dues(request: HttpRequest, firm: Firm) -> HttpResponse:
    receipts = list(Receipt.objects.filter(charge__firm=firm).exclude(state=Receipt.State.WITHDRAWN))
    years = []
    dues = accounts_of_firms([firm])
    for account in dues:
        own = [receipt for receipt in receipts if receipt.charge_id == account.subject.pk]
        form = receipt_form(request, account, sum(one.amount for one in own if one.state == Receipt.State.PENDING))
        if form is not None and form.is_valid():
            with refusal_in(form, at_fields=True):
                services.send_receipt(charge=account.subject, by=signed_in_user(request), **form.cleaned_data)
                messages.success(request, _("Your receipt was sent. It will count once the treasurer confirms it."))
                return redirect("dues:firm", firm.tracking_code)
        if form or account.outstanding or account.credit or any(one.state == Receipt.State.PENDING for one in own):
            years.append({"account": account, "receipts": own, "form": form})
    fees = course_accounts_of_firms([firm])
    payments = [(payment, account.subject) for account in (*dues, *fees) for payment in account.payments]
    context = {
        "room": "members",
        "firm": firm,
        "here": "dues",
        "years": years,
        "courses": by_course([account for account in fees if account.outstanding or account.credit]),
        "payments": sorted(payments, key=lambda pair: (pair[0].paid_on, pair[0].pk), reverse=True),
    }
    return render(request, "dues/firm.html", context, status=REFUSED if request.method == "POST" else 200)


@require_POST
@own_firm
def withdraw_receipt(request: HttpRequest, firm: Firm, pk: int) -> HttpResponse:
    receipt = get_object_or_404(Receipt, pk=pk, charge__firm=firm)
    with refusal_told(request):
        services.withdraw_receipt(receipt=receipt, by=signed_in_user(request))
        messages.success(request, _("The receipt was withdrawn."))
    return redirect("dues:firm", firm.tracking_code)


@require_safe
@never_cache
@login_required
def payment_receipt(request: HttpRequest, pk: int) -> HttpResponse:
    """The printable receipt. A reversed payment keeps its page, which says so."""
    payments: Any = Payment.objects.visible_to(request.user).filter(is_waiver=False)
    return receipt_page(request, get_object_or_404(payments, pk=pk))


@require_safe
@link_view(OWN_COURSES)
def learner_receipt(request: HttpRequest, link: OpenedLink, pk: int) -> HttpResponse:
    """The same for a learner without an account."""
    return receipt_page(request, get_object_or_404(Payment, pk=pk, enrolment__learner=link.subject, is_waiver=False))


def receipt_page(request: HttpRequest, payment: Any) -> HttpResponse:
    contact = "" if payment.subject.firm else payment.subject.learner.address
    context = {"room": "members", "payment": payment, "payer_contact": contact}
    user = request.user
    firm = payment.subject.firm_id
    is_payer = payment.group and (firm is None or Firm.objects.of(user).filter(pk=firm).exists())
    if is_payer or user.has_perm("dues.view_payment"):  # a firm's learner sees only their own part
        context["whole"] = group_breakdown(
            payment, names_learners=is_payer or user.has_perm("trainings.view_enrolment")
        )
    if payment.amount > 0 and not payment.is_reversed:
        account = account_of(payment.subject)
        later = [one for one in account.counting if one.pk > payment.pk or one.paid_on > payment.paid_on]
        context |= {"refunds": [one for one in later if one.is_refund], "credit": account.credit}
        context["transfers"] = [one for one in later if one.is_credit_transfer and one.amount < 0]
    return render(request, "dues/receipt.html", context)
