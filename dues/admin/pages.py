"""Admin pages for adding and deleting charges, reopening a receipt, refunds due, and exports."""

from functools import partial

from django.contrib import messages
from django.contrib.auth.decorators import permission_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from accounts.registries.mistakes import confirm_deletion
from core.admin.actions import Action, Actions
from core.admin.confirmation import confirm_step
from core.admin.pages import REFUSED, for_who_may
from core.admin.record_parts import admin_url
from dues import services
from dues.admin.accounts import MAY_RECORD, frame
from dues.admin.forms import ChargeForm, ExportForm
from dues.domain.balances import accounts_of, course_accounts, hides_course_fees, overpaid_charges, overpaid_enrolments
from dues.importing.exports import export_response
from dues.models import Charge, FeeSchedule, Receipt
from dues.services.charges import missing_charges
from dues.services.mistakes import check_deletion, delete_dues
from dues.services.receipts import check_reopening
from persian.digits import sent_number
from persian.jalali import today
from persian.numbers import number, rial
from trainings.models import Enrolment

MAY_SEE = ("dues.view_charge", "dues.view_payment")


@for_who_may("dues.change_feeschedule")
def add_charges(request: HttpRequest) -> HttpResponse:
    """For the year in ``?year=``, or the latest that has begun: a preview of missing charges, and a form for one."""
    schedules = list(FeeSchedule.objects.filter(starts_on__lte=today()))
    schedule = next((one for one in schedules if request.GET.get("year", one.key) == one.key), None)
    if schedule is None:
        messages.info(request, _("Members can be charged once the year has begun and its fee is set."))
        return redirect("admin:dues_feeschedule_changelist")
    missing = missing_charges(schedule)
    single = Action(
        "single",
        _("Add a single charge"),
        form_class=partial(ChargeForm, prefix="single"),
        perform=partial(services.add_charge, schedule=schedule, by=signed_in_user(request)),
        done=_("The member was charged."),
        success_url=admin_url,
        is_primary=not missing,
    )
    selected = Action("missing", "", perform=partial(charge_selected, request, schedule), in_menu=False)
    actions = Actions(request, [single, selected], default="single")
    if response := actions.dispatch():
        return response
    context = frame(request, title=_("Add charges"), schedule=schedule, schedules=schedules, missing=missing)
    context |= {
        "total": sum(charge.amount or 0 for charge in missing),
        "shown": " ".join(f"{charge.firm_id}:{charge.amount}" for charge in missing),
        "unticked": read_shown(request).keys() - read_ticked(request),
    }
    return render(request, "admin/dues/add_charges.html", context | {"page_actions": actions}, status=actions.status)


def read_ticked(request: HttpRequest) -> set[int]:
    return {sent_number(value) or 0 for value in request.POST.getlist("firm")}


def read_shown(request: HttpRequest) -> dict[int, int | None]:
    """By firm, the amounts on the page that was sent."""
    pairs = (text.partition(":") for text in request.POST.get("shown", "").split())
    return {sent_number(firm) or 0: sent_number(amount) for firm, _colon, amount in pairs}


def charge_selected(request: HttpRequest, schedule: FeeSchedule) -> None:
    amounts = read_shown(request)
    shown = {firm: amounts.get(firm) for firm in read_ticked(request)}
    if charges := services.add_missing_charges(schedule=schedule, shown=shown, by=signed_in_user(request)):
        facts = {"count": number(len(charges)), "amount": rial(sum(charge.amount or 0 for charge in charges))}
        messages.success(request, _("Members charged: %(count)s, for %(amount)s in total.") % facts)
    else:
        messages.info(request, _("Nobody was charged. Select members who have no charge yet."))


@require_safe
@permission_required(MAY_SEE, raise_exception=True)
def refunds_due(request: HttpRequest) -> HttpResponse:
    accounts = accounts_of(list(overpaid_charges().select_related("schedule", "firm")))
    if request.user.has_perm("trainings.view_enrolment"):
        accounts += course_accounts(overpaid_enrolments())
    context = frame(request, title=_("Refunds due"), accounts=accounts, total=sum(one.credit for one in accounts))
    if request.user.has_perm("trainings.enrol_learner"):
        context["undecided"] = Enrolment.objects.awaiting_fee_decision().select_related("course", "learner")
    return render(request, "admin/dues/refunds.html", context | {"is_partial": hides_course_fees(request.user)})


@require_safe
@permission_required(MAY_SEE, raise_exception=True)
def export(request: HttpRequest) -> HttpResponse:
    form = ExportForm(request.GET if "kind" in request.GET else None, initial={"kind": "payments"})
    if form.is_valid():
        return export_response(signed_in_user(request), **form.cleaned_data)
    context = frame(
        request, title=_("Export for the accountant"), form=form, is_partial=hides_course_fees(request.user)
    )
    return render(request, "admin/dues/export.html", context, status=REFUSED if form.is_bound else 200)


@for_who_may(MAY_RECORD)
def reopen_receipt(request: HttpRequest, pk: int) -> HttpResponse:
    receipt = get_object_or_404(Receipt.objects.visible_to(request.user), pk=pk)
    consequences = [_("The receipt awaits confirmation again, and the member sees that.")]
    if receipt.payment and not receipt.payment.is_reversed:
        consequences.append(_("Its payment stays. If the money did not arrive, reverse that entry too."))
    return confirm_step(
        request,
        model=Receipt,
        title=_("Reopen this receipt"),
        subject=receipt,
        consequences=consequences,
        check=partial(check_reopening, receipt),
        perform=partial(services.reopen_receipt, receipt=receipt, by=signed_in_user(request)),
        back=reverse("admin:dues_charge_change", args=[receipt.charge_id]),
        done=_("The receipt was reopened."),
    )


@for_who_may("dues.add_feeschedule")
def delete_schedule(request: HttpRequest, pk: int) -> HttpResponse:
    listing = reverse("admin:dues_feeschedule_changelist")
    return deletion_page(request, get_object_or_404(FeeSchedule, pk=pk), back=listing, success_url=listing)


@for_who_may("dues.change_feeschedule")
def delete_charge(request: HttpRequest, pk: int) -> HttpResponse:
    back = reverse("admin:dues_charge_change", args=[pk])
    listing = reverse("admin:dues_charge_changelist")
    return deletion_page(request, get_object_or_404(Charge, pk=pk, merged_into=None), back=back, success_url=listing)


def deletion_page(request: HttpRequest, row: FeeSchedule | Charge, *, back: str, success_url: str) -> HttpResponse:
    user = signed_in_user(request)
    check = partial(check_deletion, row, user)
    perform = partial(delete_dues, row=row, by=user)
    return confirm_deletion(request, row, back=back, success_url=success_url, check=check, perform=perform)
