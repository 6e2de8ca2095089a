"""The admin pages that withhold and restore."""

from collections.abc import Callable
from functools import partial
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404

from core import modules
from core.admin.confirmation import confirm_step
from core.admin.pages import read_or_write
from core.governance import gettext as _
from core.governance import gettext_lazy
from filing.frozen import reports_naming
from filing.withholding import services
from filing.withholding.registry import Content, contents
from persian.forms import NormalisedCharField
from persian.numbers import number

COPIES_NAMED = 10


class PublicReasonForm(forms.Form):
    reason = NormalisedCharField(
        label=gettext_lazy("Reason (public)"), max_length=1000, widget=forms.Textarea({"rows": 2, "dir": "auto"})
    )


class WithholdingForm(PublicReasonForm):
    hides_optional = True

    def __init__(self, *, copies: int, is_restoring: bool, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        if is_restoring:
            self.fields["reason"].label = _("Reason (saved in the audit log)")
        if copies:
            label = _("Also in the other records with the same content (%(count)s)") % {"count": number(copies)}
            self.fields["with_copies"] = forms.BooleanField(label=label, initial=not is_restoring, required=False)


def find(request: HttpRequest, name: str, pk: int) -> tuple[Content, Any]:
    content = contents().get(name)
    if content is None or not modules.allows("code", content.model.__module__):
        raise Http404
    if not content.allows(request.user):
        raise PermissionDenied
    return content, get_object_or_404(content.rows(), pk=pk)


def confirm(
    request: HttpRequest, content: Content, row: Any, service: Callable[..., None], lines: list[str], **texts: Any
) -> HttpResponse:
    is_restoring = service is services.restore
    found = services.copies(content, row, request.user)
    copies = [(kind, one) for kind, one in found if bool(kind.withholding(one)) == is_restoring]
    names = [
        _("The same content is in: %(record)s") % {"record": kind.record(one)} for kind, one in copies[:COPIES_NAMED]
    ]
    return confirm_step(
        request,
        model=content.model,
        subject=content.record(row),
        consequences=[_("“%(title)s”") % {"title": content.excerpt(row)}, *lines, *names],
        form_class=partial(WithholdingForm, copies=len(copies), is_restoring=is_restoring),
        perform=partial(service, content=content, row=row, by=request.user),
        back=content.page(content.record(row)),
        **texts,
    )


@read_or_write
def withhold(request: HttpRequest, content_name: str, pk: int) -> HttpResponse:
    content, row = find(request, content_name, pk)
    lines = [
        _("The public will see your role, today’s date and your reason instead. Leave private details out of it."),
        _("Council members, the supervisor and staff can still read it. You can restore it."),
        _("Figures, checksums and documents that are already final do not change."),
    ]
    if content.file:
        lines.append(_("Other uploads of it, such as a news picture, stay public unless you withhold them too."))
    if content.texts:
        text = _("“%(report)s” is final, and keeps any of these words that it contains.")
        lines += [text % {"report": title} for title in reports_naming(content.record(row))]
    title = _("Withhold from the public")
    done = _("It is now withheld from the public.")
    return confirm(request, content, row, services.withhold, lines, title=title, done=done)


@read_or_write
def restore(request: HttpRequest, content_name: str, pk: int) -> HttpResponse:
    content, row = find(request, content_name, pk)
    lines = [_("The public will see it again as before.")]
    title = _("Restore for the public")
    done = _("It is no longer withheld.")
    return confirm(request, content, row, services.restore, lines, title=title, done=done)
