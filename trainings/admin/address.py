"""The page on which staff correct the address of a participant."""

from functools import partial

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from accounts.forms.sign_in_fields import AnyAddressField
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from persian.templatetags.persian import contact
from post.outcome import if_all_sent
from trainings.models import Learner
from trainings.services.addresses import correct_address


class CorrectForm(forms.Form):
    error_fields = {NON_FIELD_ERRORS: "contact"}

    contact = AnyAddressField(
        label=gettext_lazy("Correct email address or mobile number"),
        help_text=gettext_lazy("This replaces the existing email address or mobile number, whichever you enter."),
        widget=forms.TextInput({"dir": "ltr", "autocomplete": "off"}),
    )


def address_title(learner: Learner) -> str:
    return _("Correct contact details") if learner.email or learner.mobile else _("Add contact details")


@for_who_may("trainings.change_learner")
def learner_address(request: HttpRequest, pk: int) -> HttpResponse:
    """Explain the effects and correct the address. Input survives errors."""
    learner = get_object_or_404(Learner.objects.visible_to(request.user), pk=pk)
    kept = _("Course places and waiting list positions are not affected.")
    told = _(
        "Course places and waiting list positions are not affected. The old email or mobile number is told that it "
        "will get no more messages, and the new one receives the person’s enrolment status."
    )
    done = _("The contact details were corrected. Both the old and new contacts will be notified.")
    if not (learner.email or learner.mobile):
        told = kept
        done = _("Saved.")
    return confirm_step(
        request,
        model=Learner,
        title=address_title(learner),
        subject=learner,
        consequences=[*(contact(one) for one in (learner.email, learner.mobile) if one), if_all_sent(told, kept)],
        form_class=CorrectForm,
        perform=partial(correct_address, learner=learner, by=signed_in_user(request)),
        back=reverse("admin:trainings_learner_change", args=[pk]),
        done=if_all_sent(done, _("Saved.")),
    )
