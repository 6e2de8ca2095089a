"""The admin page on which the governing body and the verifier get other names from a date."""

import datetime as dt
from typing import cast

from django import forms
from django.contrib import messages
from django.core.validators import RegexValidator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from accounts.models import User
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.admin.record_parts import admin_url
from council.models import Cluster
from council.services.governance_names import set_names
from persian.forms import JalaliDateField, NormalisedCharField
from persian.jalali import today

SUGGESTED = {"body": "هیئت‌مدیره", "body_en": "board", "verifier": "بازرس", "verifier_en": "inspector"}


class NameField(NormalisedCharField):
    """A name becomes part of format strings and HTML, so it must not contain their special characters."""

    default_validators = [
        RegexValidator(r"\A[\w \u200c\u064b-\u0654’-]+\Z", _("Use only letters, digits, spaces and hyphens."))
    ]

    def to_python(self, value: object) -> str:
        return str(super().to_python(value)).replace("'", "’")


class NamesForm(forms.Form):
    since = JalaliDateField(label=_("Effective from"))
    body = NameField(label=pgettext_lazy("name", "Governing body"), max_length=40)
    body_en = NameField(
        label=_("Governing body in English"),
        max_length=40,
        help_text=_("As it is written in the middle of a sentence, without “the”."),
    )
    verifier = NameField(label=_("Who verifies progress"), max_length=40)
    verifier_en = NameField(label=_("Who verifies progress, in English"), max_length=40)


@for_who_may("council.change_cluster")
def governance_names(request: HttpRequest) -> HttpResponse:
    cluster = get_object_or_404(Cluster)
    user = cast("User", request.user)
    periods = {dt.date.fromisoformat(day): names for day, names in sorted((cluster.governance_names or {}).items())}
    if "remove" in request.POST:
        for day in periods:
            if day.isoformat() == request.POST["remove"]:
                set_names(since=day, names=None, by=user)
                messages.success(request, _("The names were removed."))
        return redirect("admin:council_names")
    first = cluster.handed_over_on + dt.timedelta(days=1) if cluster.handed_over_on else today()
    since = max(periods, default=first)
    return confirm_step(
        request,
        model=Cluster,
        title=_("Governing body and verifier"),
        form_class=NamesForm,
        initial={"since": since, **periods.get(since, SUGGESTED)},
        perform=lambda since, **names: set_names(since=since, names=names, by=user),
        done=_("The names were saved."),
        success_url=request.path,
        back=admin_url(cluster),
        button=_("Save"),
        context={"periods": periods},
        template="admin/council/names.html",
    )
