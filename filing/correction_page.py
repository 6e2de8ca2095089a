"""The shared page for correcting published values."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db import models, transaction
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from core.admin.admin import JalaliModelAdmin
from core.admin.pages import REFUSED, frame, read_or_write
from core.forms.errors import refusal_in
from core.forms.reasons import reason_field
from filing.corrections import Correctable, as_text, correct_with_consequences, corrections_of, find


@read_or_write
def correct_row(request: HttpRequest, label: str, pk: int) -> HttpResponse:
    """Show the current values and save the changed ones as corrections.

    A correction that has consequences is saved only by the button under its own preview.
    """
    kind = find(label)
    if kind is None:
        raise Http404
    if not request.user.has_perm(kind.permission):
        raise PermissionDenied
    row = get_object_or_404(kind.model, pk=pk)
    if kind.editor:
        return redirect(kind.editor(row))
    form = form_of(kind)(request.POST or None, initial={name: getattr(row, name) for name in kind.fields})
    preview: list[str] = []
    previewed = ""
    if form.is_valid():
        values = {name: form.cleaned_data[name] for name in kind.fields}
        previewed = "|".join(map(as_text, values.values()))
        with refusal_in(form, at_fields=True), transaction.atomic():
            reason = form.cleaned_data["reason"]
            corrected, preview = correct_with_consequences(row=row, values=values, reason=reason, by=request.user)
            if not preview or request.POST.get("confirm") == previewed:
                messages.success(request, _("The value has been corrected, and the correction is shown next to it."))
                return redirect(kind.page(corrected))
            transaction.set_rollback(True)
    context = frame(request, kind.model) | {
        "title": pgettext("filing", "Make a correction"),
        "summary": row,
        "help_page": "slips",
        "button": _("Save correction"),
        "back": kind.page(row),
        "form": form,
        "preview": preview,
        "previewed": previewed,
        "corrections": corrections_of(row),
    }
    return render(request, "admin/filing/correct.html", context, status=REFUSED if form.errors else 200)


def form_of(kind: Correctable) -> type[forms.Form]:
    """A form with the correctable fields and the reason."""
    boxes: dict[str, Any] = {name: box(kind.model._meta.get_field(name)) for name in kind.fields}
    reason = reason_field(_("Reason for the correction (public)"))
    return type("CorrectForm", (forms.Form,), boxes | {"reason": reason})


def box(column: Any) -> Any:
    for one in type(column).__mro__:
        if one in JalaliModelAdmin.formfield_overrides:
            return column.formfield(**JalaliModelAdmin.formfield_overrides[one])
    rows = {"widget": forms.Textarea({"rows": 3})} if isinstance(column, models.TextField) else {}
    return column.formfield(**rows)
