"""The admin page of pending applications for a buyer account, and its task on the dashboard."""

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db.models import F
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.admin.invitation_page import warn_if_locked_out
from accounts.domain.current_user import signed_in_user
from accounts.domain.identity import FIELD, Answer
from accounts.forms.same_person import SamePersonForm
from accounts.models import User
from accounts.registries.waiting import Kind, WaitingItem
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, framed
from core.forms.errors import refusal_told
from council.models import Institution
from market.models import BuyerApplication, Need
from market.models.buyer_application import APPOINT
from market.services import buyer_applications as services
from persian.direction import contact
from post.outcome import can_reach

PAGE = "admin:market_buyer_applications"
SHOWN = 50
PENDING_FIRST = (F("declined_at").desc(nulls_first=True), "applied_at", "pk")


class DecisionForm(forms.Form):
    application = forms.ModelChoiceField(BuyerApplication.objects.all())
    institution = forms.ModelChoiceField(Institution.objects.all(), required=False)


class ApprovalForm(SamePersonForm):
    """Repeats the choices of a valid ``DecisionForm``."""

    application = forms.CharField(widget=forms.HiddenInput)
    institution = forms.CharField(widget=forms.HiddenInput)


@for_who_may(APPOINT)
def buyer_applications(request: HttpRequest) -> HttpResponse:
    if request.method == "POST":
        with refusal_told(request):
            return decide(request)
        return redirect(PAGE)
    context = framed(Need)(
        request,
        title=_("Buyer applications"),
        applications=BuyerApplication.objects.visible_to(request.user).order_by(*PENDING_FIRST)[:SHOWN],
        institutions=Institution.objects.all(),
    )
    return render(request, "admin/market/buyer_applications.html", context)


def decide(request: HttpRequest) -> HttpResponse:
    form = DecisionForm(request.POST)
    action = request.POST.get("act")
    if "application" in form.errors:
        raise ValidationError(_("This application has already been dealt with."))
    application = form.cleaned_data["application"]
    if action == "decline":
        services.decline_application(application=application, by=signed_in_user(request))
        if can_reach(application.contact):
            messages.success(request, _("The application was declined. The applicant will be notified."))
        else:
            messages.success(request, _("The application was declined."))
    elif action == "remove":
        services.remove_application(application=application)
        messages.success(request, _("The application was removed."))
    elif institution := form.cleaned_data.get("institution"):
        return approve(request, application, institution)
    else:
        raise ValidationError(_("Choose the institution that the applicant represents."))
    return redirect(PAGE)


def approve(request: HttpRequest, application: BuyerApplication, institution: Institution) -> HttpResponse:
    """Approves at once, unless there is a question about the account with the applicant's address."""
    if request.POST.get(FIELD, "").startswith(Answer.WRONG_ADDRESS):
        text = _("Nothing was changed. To discard the application, open it and choose “Remove without a reply”.")
        messages.warning(request, text)
        return redirect(PAGE)

    def save(form: ApprovalForm) -> User:
        services.approve_application(
            application=application,
            institution=institution,
            by=signed_in_user(request),
            same_person=form.cleaned_data[FIELD],
        )
        user: User = User.objects.find(application.contact)
        warn_if_locked_out(request, user)
        return user

    unverified = _("%(address)s is not verified: anyone can type it into an application.")
    done = _("%(person)s can now post requests for %(institution)s.")
    return confirm_step(
        request,
        model=Need,
        title=_("Buyer applications"),
        subject=f"{application.name} · {institution}",
        consequences=[unverified % {"address": contact(application.contact)}],
        form_class=ApprovalForm,
        save=save,
        button=_("Continue"),
        done=lambda user: done % {"person": user, "institution": institution},
        back=reverse(PAGE),
    )


def waiting_items(user: User) -> list[WaitingItem]:
    """One query, for those who may appoint."""
    if not user.has_perm(APPOINT):
        return []
    hint = _("Check with the organisation that the applicant represents it.")
    count = BuyerApplication.objects.filter(declined_at=None).count()
    return [WaitingItem(count, _("Buyer applications"), reverse(PAGE), hint, kind=Kind.PERSON)]
