"""Uploading and removing a member's logo."""

from typing import Any

from django import forms
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.current_user import signed_in_user
from core.admin.pages import REFUSED, read_or_write
from core.forms.errors import refusal_in
from filing.public_images import image_field
from members.desk.views import own_firm, show
from members.models import Firm
from members.services.logos import set_logo
from members.services.profile import CLOSED


class LogoForm(forms.Form):
    upload = image_field(
        gettext_lazy("New logo"), gettext_lazy("A PNG or JPEG. It is public only while the member is listed.")
    )
    remove = forms.BooleanField(label=gettext_lazy("Remove the logo"), required=False)

    def __init__(self, data: Any, files: Any, *, firm: Firm) -> None:
        super().__init__(data, files)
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
    is_sent = request.method == "POST"
    form = LogoForm(request.POST if is_sent else None, request.FILES if is_sent else None, firm=firm)
    if form.is_valid():
        with refusal_in(form):
            set_logo(firm=firm, upload=form.cleaned_data["upload"], by=signed_in_user(request))
            messages.success(request, _("Saved."))
            return redirect("members:desk_logo", firm.tracking_code)
    context = {"form": form, "may_edit": firm.state not in CLOSED, "is_listed": hasattr(firm, "entry")}
    response: HttpResponse = show(request, firm, "logo", status=REFUSED if is_sent else 200, **context)
    return response
