"""Uploading and removing a member's logo."""

from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from core.admin.pages import read_or_write
from filing.public_images import image_field
from members.models import Firm
from members.services.logos import set_logo
from members.services.profile import CLOSED
from members.views.desk.views import form_step, own_firm


class LogoForm(forms.Form):
    upload = image_field(
        gettext_lazy("New logo"), gettext_lazy("A PNG or JPEG. It is public only while the member is listed.")
    )
    remove = forms.BooleanField(label=gettext_lazy("Remove the logo"), required=False)

    def __init__(self, *args: Any, firm: Firm, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not firm.logo_id:
            self.fields["remove"].widget = forms.HiddenInput()

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if not self.errors and not data["upload"] and not data["remove"]:
            self.add_error("upload", _("Upload a PNG or JPEG image."))
        return data


@read_or_write
@own_firm
def desk_logo(request: HttpRequest, firm: Firm) -> HttpResponse:
    response: HttpResponse = form_step(
        request,
        firm,
        "logo",
        {"may_edit": firm.state not in CLOSED, "is_listed": hasattr(firm, "entry")},
        form_class=partial(LogoForm, firm=firm),
        save=lambda form: set_logo(firm=firm, upload=form.cleaned_data["upload"], by=signed_in_user(request)),
        done=_("Saved."),
    )
    return response
