"""The earlier imports on an importer's page, and the form that undoes one."""

from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.models import ImportBatch
from spreadsheets.importing.undo import Undo, obstacles_to, undo_import

PAGE_SIZE = 10


class UndoForm(forms.Form):
    reason = forms.CharField(
        label=gettext_lazy("Reason for undoing"),
        help_text=gettext_lazy("This is recorded in the audit log and may be shown to the people concerned."),
        max_length=500,
        widget=forms.Textarea({"rows": 3}),
    )


def history_context(request: HttpRequest, undo: Undo) -> dict[str, Any]:
    batches = Paginator(undo.batches(request.user), PAGE_SIZE).get_page(request.GET.get("page"))
    return {"batches": batches, "may_undo": undo.is_allowed(request.user)}


def with_undo_link(message: str, request: HttpRequest, undo: Undo, batch: ImportBatch | None) -> str:
    """The message after an import, for a request to the importer's page."""
    if batch is None or not undo.is_allowed(request.user):
        return message
    return format_html('{} <a href="{}?undo={}">{}</a>', message, request.path, batch.pk, _("Undo this import…"))


def requested_batch(request: HttpRequest, undo: Undo) -> ImportBatch:
    """The one in ``?undo=``. Raises Http404 for an import that is not on this person's list."""
    number = request.GET["undo"]
    is_number = number.isascii() and number.isdecimal() and len(number) < 18
    batch = undo.batches(request.user).filter(pk=number).first() if is_number else None
    if batch is None:
        raise Http404
    return batch


def undo_step(request: HttpRequest, undo: Undo, batch: ImportBatch) -> dict[str, Any] | None:
    """The context of ``import_undo.html``; None once the import is undone."""
    form = UndoForm(request.POST if request.method == "POST" else None)
    obstacles: list[str] = []
    if form.is_valid():
        try:
            undo_import(undo=undo, batch=batch, by=request.user, reason=form.cleaned_data["reason"])
        except ValidationError as refusal:
            obstacles = refusal.messages
        else:
            messages.success(request, _("The import of “%(name)s” was undone.") % {"name": batch.file_name})
            return None
    obstacles = obstacles or obstacles_to(undo, batch, request.user)
    return {"batch": batch, "undo_form": form, "obstacles": obstacles, "effect": undo.effect}
