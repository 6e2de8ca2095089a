"""The response to a form whose subject closed while somebody was typing: the reason, and what they typed."""

import re
from dataclasses import dataclass
from functools import cache

from django.apps import apps
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.cache import add_never_cache_headers
from django.utils.functional import Promise

from accounts.views.kept.forms import LONGEST, OF_THE_PAGE, SECRET
from core.admin.pages import admin_layout

# Hidden inputs and buttons, which nobody typed.
TECHNICAL_NAME = re.compile(
    r"^_|^(seen|shown|was)-|^(base|previewed|reviewed|votes)$"
    r"|(^|[-_])(key|seen|shown|version|digests|next|action|act|step|once|kept|link|FORMS)$"
)
# Ticks, row numbers and generated keys.
TECHNICAL_VALUE = re.compile(r"on|true|false|yes|no|[0-9]{1,3}|[0-9a-f-]{32,64}", re.IGNORECASE)


@dataclass(frozen=True)
class TypedValue:
    text: str
    label: str = ""


def closed_form(
    request: HttpRequest, reason: str | Promise, *, back: str = "", form: BaseForm | None = None, status: int = 409
) -> HttpResponse:
    """Say why the form can no longer be sent, and show the typed text so that it can be copied.

    ``back`` is the URL of the subject's page. With ``form``, bound or not, each value is shown under its label.
    """
    context = {"reason": reason, "back": back, "typed_form": form}
    if request.resolver_match and request.resolver_match.app_name == "admin":
        context |= admin_layout(request)
    response = render(request, "accounts/closed_form.html", context, status=status)
    add_never_cache_headers(response)
    return response


def typed_values(request: HttpRequest, form: BaseForm | None = None) -> list[TypedValue]:
    """What the person typed into the posted form, without passwords, codes and hidden values."""
    if request.method != "POST":
        return []
    if form:
        boxes = [box for box in form.visible_fields() if not hasattr(box.field, "choices")]
        labels = {box.html_name: str(box.label) for box in boxes if box.widget_type != "checkbox"}
        left_out = {box.html_name for box in form} - set(labels)
    else:
        labels = {}
        left_out = set()
    found = [
        TypedValue(text, labels.get(name, ""))
        for name, texts in request.POST.lists()
        if name not in OF_THE_PAGE | left_out and not SECRET.search(name)
        for text in texts
        if text.strip() and (name in labels or not is_technical(name, text))
    ]
    return found if sum(len(value.text) for value in found) <= LONGEST else []


def is_technical(name: str, text: str) -> bool:
    """For a value whose form is not known."""
    is_choice = (name.rpartition("-")[2], text) in stored_choices()
    return bool(is_choice or TECHNICAL_NAME.search(name) or TECHNICAL_VALUE.fullmatch(text))


@cache
def stored_choices() -> set[tuple[str, str]]:
    """What list boxes send, such as ``("legal_kind", "company")``."""
    fields = (field for model in apps.get_models() for field in model._meta.fields)
    return {(field.name, str(value)) for field in fields for value, _label in field.flatchoices}
