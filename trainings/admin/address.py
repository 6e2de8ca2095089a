"""The page on which staff correct the address of a participant."""

from typing import cast

from django import forms
from django.contrib import admin, messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from accounts.sign_in_fields import AddressField
from core.admin.pages import REFUSED, for_who_may
from post.outcome import if_sent
from trainings.models import Learner
from trainings.services.addresses import correct_address


class CorrectForm(forms.Form):
    use_required_attribute = False

    contact = AddressField(
        label=gettext_lazy("Correct email address or mobile number"),
        help_text=gettext_lazy("This replaces the existing email address or mobile number, whichever you enter."),
        widget=forms.TextInput({"dir": "ltr", "autocomplete": "off"}),
    )


@for_who_may("trainings.change_learner")
def learner_address(request: HttpRequest, pk: int) -> HttpResponse:
    """Explain the effects and correct the address. Input survives errors."""
    learner = get_object_or_404(Learner.objects.visible_to(request.user), pk=pk)
    form = CorrectForm(request.POST if request.method == "POST" else None)
    if request.method == "POST" and form.is_valid():
        try:
            by = cast(User, request.user)  # nobody else has the permission
            correct_address(learner=learner, contact=form.cleaned_data["contact"], by=by)
        except ValidationError as refusal:
            form.add_error("contact", refusal.messages)
        else:
            messages.success(
                request,
                if_sent(
                    _("The contact details were corrected. Both the old and new contacts will be notified."),
                    _("Saved."),
                ),
            )
            return redirect("admin:trainings_learner_change", learner.pk)
    context = admin.site.each_context(request) | {
        "opts": Learner._meta,
        "title": _("Correct contact details"),
        "learner": learner,
        "form": form,
    }
    return render(request, "admin/trainings/address.html", context, status=REFUSED if form.errors else 200)
