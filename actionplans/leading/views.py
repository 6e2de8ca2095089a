"""The page on which a lead institution reports to the facilitator. Works without JavaScript."""

import uuid
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache

from accounts.closed_forms import closed_form
from accounts.current_user import signed_in_user
from actionplans import services
from actionplans.desks.attachments import keep_files, kept_token
from actionplans.leading.forms import LeadForm
from actionplans.leading.reading import led_plans
from actionplans.models import Activity, LeadReport, institutions_of
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_told
from filing.idempotency import claim
from persian.numbers import number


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
    lines = [line for plan in plans for line in plan.lines()]
    forms = filled_forms(request, lines) if request.method == "POST" else []
    if has_text_for_closed_rows(request, lines):
        failed = send(request, forms)
        reason = _(
            "One of the activities no longer accepts reports: it is complete, its plan was stopped or its year was "
            "closed. Your update on that activity was not sent."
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
        plans, forms = led_plans(institutions, signed_in_user(request)), failed
    elif request.method == "POST":
        messages.info(request, _("Nothing was entered, so nothing was sent."))
        return redirect(request.get_full_path())
    return show(request, institutions, plans, forms)


def has_text_for_closed_rows(request: HttpRequest, lines: list[Any]) -> bool:
    """Whether something was typed for an activity that the page no longer lists."""
    listed = {LeadForm(line=line).add_prefix("text") for line in lines} if request.POST else set()
    return any(
        name.endswith("-text") and name not in listed and str(text).strip() for name, text in request.POST.items()
    )


def filled_forms(request: HttpRequest, lines: list[Any]) -> list[LeadForm]:
    """The forms of non-empty rows, with their uploads stored."""
    forms = []
    for line in lines:
        form = LeadForm(request.POST, line=line)
        uploads = request.FILES.getlist(form.add_prefix("file"))
        if form.is_filled(uploads):
            keep_files(form, uploads, by=request.user)
            forms.append(form)
    return forms


def send(request: HttpRequest, forms: list[LeadForm]) -> list[LeadForm]:
    """Submit each valid row idempotently and return the rejected forms."""
    failed = [form for form in forms if not (form.is_valid() and send_row(request, form))]
    if count := len(forms) - len(failed):
        text = ngettext(
            "Your update on %(count)s activity was sent to the facilitator.",
            "Your updates on %(count)s activities were sent to the facilitator.",
            count,
        )
        messages.success(request, text % {"count": number(count)})
    return failed


def send_row(request: HttpRequest, form: LeadForm) -> bool:
    key = form.fingerprint(key=request.POST.get("key", ""), by=signed_in_user(request))
    facts = {name: form.cleaned_data[name] for name in ("text", "percent")}
    try:
        with transaction.atomic():
            is_first = claim("lead_report", key, user=request.user).is_first
            if is_first:
                activity = Activity.objects.select_related("plan").get(pk=form.line.pk)
                services.send_lead_report(activity=activity, by=signed_in_user(request), file=form.kept_file, **facts)
    except ValidationError as refusal:
        form.take(refusal)
        return False
    return True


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


def show(request: HttpRequest, institutions: list[Any], plans: list[Any], refused: list[LeadForm]) -> HttpResponse:
    """``refused``: bound forms to show again at their activities."""
    typed = {form.line.pk: form for form in refused}
    for plan in plans:
        for line in plan.lines():
            line.form = typed.get(line.pk) or LeadForm(line=line)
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
