"""Applying for a buyer account. The secretariat gets a message with a link to the prefilled appointment form."""

import uuid
from typing import Any
from urllib.parse import urlencode

from django import forms
from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import translation
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from django.views.decorators.cache import never_cache

from accounts import door
from accounts.closed_forms import closed_form
from accounts.models import User
from core.admin.pages import REFUSED, read_or_write
from core.forms.layouts import Group, laid_out
from council.documents.addresses import absolute
from council.office.forms import WriteForm
from council.office.letters import readers, tell_office
from council.office.views import throttle
from market.needs.mine.views import buyers_of
from persian.forms import NormalisedCharField


class BuyerAccountForm(WriteForm):
    organisation = NormalisedCharField(
        label=gettext_lazy("Your organisation"),
        max_length=200,
        widget=forms.TextInput({"autocomplete": "organization"}),
    )
    position = NormalisedCharField(label=gettext_lazy("Your position"), max_length=80, required=False)
    text = NormalisedCharField(
        label=gettext_lazy("What do you plan to buy?"),
        max_length=2000,
        required=False,
        widget=forms.Textarea({"rows": 3}),
    )
    helper = laid_out(Group("organisation", "name", "position", "contact", "text", title=gettext_lazy("Your details")))


@never_cache
@read_or_write
def buyer_account(request: HttpRequest) -> HttpResponse:
    """Open to everybody. It grants nothing: staff check the applicant and appoint them."""
    if request.method == "GET" and buyers_of(request.user).exists():
        return redirect("market:need_desk_list")
    form, can_write = BuyerAccountForm(request.POST or None, initial=door.known(request)), bool(readers())
    if request.method == "POST" and not can_write:
        return closed_form(request, _("You cannot contact the secretariat from this page at the moment."), form=form)
    if form.is_valid():
        data = form.cleaned_data
        if throttle.may(request, "begin", key=data["contact"]):
            author = request.user if isinstance(request.user, User) else None
            key = request.POST.get("key") or uuid.uuid4().hex
            tell_office(name=data["name"], contact=data["contact"], text=application(data), key=key, author=author)
            messages.success(request, _("Your application was sent. You will get a message once it is approved."))
            return redirect("market:buyer_account")
        form.add_error(None, _("You have sent several messages in a short time. Wait a few minutes and try again."))
    context = {"room": "market", "form": form, "can_write": can_write, "key": uuid.uuid4().hex}
    return render(request, "market/needs/buyer_account.html", context, status=REFUSED if form.is_bound else 200)


def application(data: dict[str, Any]) -> str:
    prefilled = urlencode({"contact": data["contact"], "full_name": data["name"], "position": data["position"]})
    with translation.override(settings.LANGUAGE_CODE):
        lines = [
            _("Application for a buyer account for %(organisation)s") % data,
            data["position"],
            data["text"],
            _("Check with the organisation that this person represents it, then appoint them here:"),
            f"{absolute('admin:council_institutionagent_add')}?{prefilled}",
        ]
    return "\n\n".join(filter(None, lines))
