"""Views for announcing a tender and recording its winner."""

import uuid
from typing import Any

from django.contrib import messages
from django.core.exceptions import NON_FIELD_ERRORS
from django.db import transaction
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from council.models import Cluster, Institution
from filing.idempotency import claim_post
from market.importing.purchases import ABOUT, blank_purchases, purchases_importer
from market.models import Need
from market.models.need import POST
from market.services.purchases import ENDED, conclude_purchase, correct_tender, tell_purchase
from market.views.needs.explaining import is_too_often
from market.views.needs.mine.case_values import filer_of
from market.views.needs.mine.reading import works_in_admin
from market.views.needs.mine.views import buyers_of, for_buyers, own_need, refused_page, show
from market.views.needs.reporting import report_announcement, report_change
from market.views.purchases.forms import PurchaseForm, TenderCorrectionForm, WonForm, filled
from members.views.desk.views import branches
from spreadsheets.importing.blank_file import blank_file, sent_file
from spreadsheets.importing.wizard import import_steps


class BuyerRequest(HttpRequest):
    """The type of a request behind ``@for_buyers``. ``buyers`` holds up to three of the user's institutions."""

    buyers: list[Institution]


@read_or_write
@for_buyers
def purchase_new(request: BuyerRequest) -> HttpResponse:
    """Prefill a tender from a pasted notice, then announce it."""
    is_read_only = "read" in request.POST
    teller = who_tells(request)
    data = filled(request.POST) if request.method == "POST" else None
    if data is not None and teller and not data.get("institution"):
        data["institution"] = str(teller)
    form = PurchaseForm(data, institutions=buyers_of(request.user), initial={"institution": teller})
    if is_read_only:
        form.hold_back()
    elif data is not None and form.is_valid():
        with refusal_in(form, at_fields=True):
            need = tell_once(request, form)
            messages.success(request, _("The tender was announced."))
            report_announcement(request, need)
            return redirect("market:need_desk", need.number)
    context = {"form": form, "branches": branches(form), "key": uuid.uuid4().hex, "is_read": is_read_only}
    context["unread"] = form.mark_unread() if is_read_only else []
    return show(request, "purchase", status=REFUSED if data is not None and not is_read_only else 200, **context)


def who_tells(request: BuyerRequest) -> int | None:
    """The default announcer: the user's only or last used institution; for staff, the cluster's host."""
    if len(request.buyers) == 1:
        return request.buyers[0].pk
    told = Need.objects.filter(posted_by=signed_in_user(request), institution__in=buyers_of(request.user))
    if last := told.exclude(setad_number=None).order_by("-pk").values_list("institution", flat=True).first():
        return last
    host = Cluster.objects.values_list("host_institution", flat=True).first()
    return host if buyers_of(request.user).filter(pk=host).exists() else None


@transaction.atomic
def tell_once(request: HttpRequest, form: PurchaseForm) -> Need:
    """Idempotent: a repeated POST returns the existing tender. Raises ValidationError."""
    page = claim_post(request, "tell purchase")
    if not page.is_first:
        return Need.objects.get(number=page.result)
    need = tell_purchase(need=form.instance, capabilities=form.cleaned_data["capabilities"], by=signed_in_user(request))
    page.save_result(need.key)
    return need


@read_or_write
@for_buyers
def purchase_correct(request: HttpRequest, number: int) -> HttpResponse:
    """A tender follows its notice in Setad."""
    need = own_need(request, number)
    page = reverse("market:need_desk", args=[number])
    if not need.is_state_purchase:
        raise Http404
    form = TenderCorrectionForm(request.POST if request.method == "POST" else None, need=need)
    if not need.is_correctable:
        if form.is_bound:
            return closed_form(request, ENDED, back=page, form=form, status=REFUSED)
        messages.info(request, ENDED)
        return redirect(page)
    if form.is_bound and form.is_valid() and not is_too_often(request, form, "add", f"need-{need.pk}"):
        with refusal_in(form, at_fields=True):
            corrected = correct_tender(need=need, by=signed_in_user(request), **form.facts())
            messages.success(request, _("Saved."))
            report_change(request, corrected)
            return redirect(page)
        if form.has_error(NON_FIELD_ERRORS, "changed"):
            form.accept_version(own_need(request, number))
    return show(
        request, "correct", status=REFUSED if form.is_bound else 200, need=need, form=form, branches=branches(form)
    )


@read_or_write
@for_buyers
def purchase_import(request: BuyerRequest) -> HttpResponse:
    """The import wizard for tenders."""
    if request.method != "POST" and not request.GET and works_in_admin(request.user):
        return redirect("admin:market_need_import")
    tellers = who_may_tell(request)
    return import_steps(
        request,
        purchases_importer(
            signed_in_user(request), tellers, key=f"purchases-{tellers[0].pk}" if tellers else "purchases"
        ),
        done=lambda _checked: reverse("market:need_desk_list"),
        template="market/needs/mine/import.html",
        frame="market/needs/mine/base.html",
        about=ABOUT,
        room="market",
    )


def who_may_tell(request: BuyerRequest) -> list[Institution]:
    """The cluster's host for staff, as in the admin; otherwise the user's institutions, the default first."""
    buyers = buyers_of(request.user)
    if request.user.has_perm(POST):
        buyers = buyers.filter(pk__in=Cluster.objects.values("host_institution"))
    likely = who_tells(request)
    return sorted(buyers, key=lambda buyer: buyer.pk != likely)


@require_safe
@for_buyers
def purchase_blank(request: HttpRequest) -> FileResponse:
    """Download the import template."""
    return sent_file(blank_file([blank_purchases()]), "purchases")


@require_POST
@for_buyers
def purchase_won(request: HttpRequest, number: int) -> HttpResponse:
    """Record the winner, which closes the tender and creates a case. Input survives errors."""
    need = own_need(request, number)
    if not need.is_state_purchase:
        raise Http404
    form = WonForm(request.POST, request.FILES, by=request.user)
    if form.is_valid():
        facts: dict[str, Any] = form.facts()
        with refusal_in(form, at_fields=True):
            case = conclude_purchase(
                need=need, by=signed_in_user(request), institution=filer_of(need, signed_in_user(request)), **facts
            )
            messages.success(request, _("Case %(case)s was submitted and is awaiting staff review.") % {"case": case})
            return redirect("market:need_desk", need.number)
    return refused_page(request, own_need(request, number), "won", form)
