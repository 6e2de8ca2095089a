"""The page on which a lead institution reports to the facilitator. Works without JavaScript."""

import re
import uuid
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from actionplans import services
from actionplans.forms.desks.attachments import keep_files, kept_token
from actionplans.models import LeadReport, institutions_of
from actionplans.views.leading.forms import AnyLeadForm, form_for, prefix_of
from actionplans.views.leading.reading import led_plans
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in, refusal_told
from filing.idempotency import claim
from persian.numbers import number

TYPED_FIELD = re.compile(r"([ai]\d+)-(?:text|percent|value)")


@read_or_write
@never_cache
@login_required
def own_plans(request: HttpRequest) -> HttpResponse:
    """GET lists what is due, of one plan with ``?plan=``; POST sends the filled rows, or withdraws a report."""
    institutions = list(institutions_of(request.user).order_by("sort_text", "pk"))
    if not institutions:
        text = _(
            "Only representatives of a plan’s lead institution can report here. They are appointed by the secretariat."
        )
        raise PermissionDenied(text)
    plans = led_plans(institutions, signed_in_user(request))
    lines = [line for plan in plans for line in plan.open_rows()]
    forms = filled_forms(request, lines) if request.method == "POST" else []
    if has_text_for_closed_rows(request, lines):
        failed = send(request, forms)
        reason = _(
            "An activity or indicator no longer accepts reports: it is complete or was removed, its plan was stopped "
            "or its year was closed. Your update on it was not sent."
        )
        if failed:
            reason = f"{reason} {_('Some of the other rows were incomplete and were not sent either.')}"
        return closed_form(request, reason, back=reverse("actionplans:own"))
    if "withdraw" in request.POST:
        withdraw(request)
        if not forms:
            return redirect(request.get_full_path())
        plans = led_plans(institutions, signed_in_user(request))
        for form in forms:
            form.is_checked = False
    elif forms:
        failed = send(request, forms)
        if not failed:
            return redirect(request.get_full_path())
        plans = led_plans(institutions, signed_in_user(request))
        forms = failed
    elif request.method == "POST":
        messages.info(request, _("Nothing was entered, so nothing was sent."))
        return redirect(request.get_full_path())
    return show(request, institutions, plans, forms)


def has_text_for_closed_rows(request: HttpRequest, lines: list[Any]) -> bool:
    """Whether something was typed in a row that the page no longer lists."""
    names = [name for name, text in request.POST.items() if str(text).strip()]
    filled = {found[1] for name in names if (found := TYPED_FIELD.fullmatch(name))}
    return bool(filled - {prefix_of(line) for line in lines})


def filled_forms(request: HttpRequest, lines: list[Any]) -> list[AnyLeadForm]:
    """The forms of non-empty rows, with their uploads stored."""
    forms = []
    for line in lines:
        form = form_for(line, request.POST)
        uploads = request.FILES.getlist(form.add_prefix("file"))
        if form.is_filled(uploads):
            keep_files(form, uploads, by=request.user)
            forms.append(form)
    return forms


def send(request: HttpRequest, forms: list[AnyLeadForm]) -> list[AnyLeadForm]:
    """Submit each valid row idempotently and return the rejected forms."""
    failed = [form for form in forms if not (form.is_valid() and send_row(request, form))]
    if count := len(forms) - len(failed):
        text = ngettext(
            "%(count)s update was sent to the facilitator.",
            "%(count)s updates were sent to the facilitator.",
            count,
        )
        messages.success(request, text % {"count": number(count)})
    return failed


def send_row(request: HttpRequest, form: AnyLeadForm) -> bool:
    key = form.fingerprint(key=request.POST.get("key", ""), by=signed_in_user(request))
    with refusal_in(form, at_fields=True), transaction.atomic():
        if claim("lead_report", key, user=request.user).is_first:
            form.send(signed_in_user(request))
    return not form.errors


def withdraw(request: HttpRequest) -> None:
    """Withdraw an unanswered report of one of the user's institutions."""
    own = LeadReport.objects.filter(institution__in=institutions_of(request.user).values("pk"))
    key = request.POST["withdraw"]
    report = own.filter(pk=int(key)).first() if key.isascii() and key.isdecimal() and len(key) < 19 else None
    if report is None:
        messages.error(request, _("This no longer exists."))
        return
    with refusal_told(request):
        services.withdraw_lead_report(report=report, by=signed_in_user(request))
        messages.success(request, _("Your report was withdrawn. The facilitator can no longer see it."))


def show(request: HttpRequest, institutions: list[Any], plans: list[Any], refused: list[AnyLeadForm]) -> HttpResponse:
    """``refused``: bound forms to show again in their rows."""
    typed = {form.prefix: form for form in refused}
    for plan in plans:
        for line in plan.open_rows():
            line.form = typed.get(prefix_of(line)) or form_for(line)
            line.kept = [(kept_token(file), file) for file in line.form.kept]
    chosen = [plan for plan in plans if str(plan.plan.pk) == request.GET.get("plan")]
    context = {
        "all_plans": plans,
        "institutions": institutions,
        "plans": chosen or plans,
        "refused": refused,
        "sample": any(plan.plan.is_sample for plan in plans),
        "key": uuid.uuid4().hex,
    }
    status = REFUSED if any(form.is_checked and form.errors for form in refused) else 200
    return render(request, "actionplans/own.html", context, status=status)
