"""Downloading the closing report: public once it is published, and a draft for staff before that."""

import re

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.utils.module_loading import import_string
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from core import governance
from core.cache.caching import public_page
from documents.responses import pdf_response, word_response
from editions.domain.closing.document import closing_document, downloadable_report
from editions.models import ClosingReport, ClosingVersion
from persian.digits import to_latin

FILES = "editions.documents.closing.files"  # slow to import: it writes Word files


def is_published() -> bool:
    """Whether the public can download it."""
    return downloadable_report().exists()


@require_safe
@public_page
def closing_pdf(request: HttpRequest) -> HttpResponse:
    return pdf_response(_render(request, "closing_pdf"), f"closing-report-{get_language()}")


@require_safe
@public_page
def closing_word(request: HttpRequest) -> HttpResponse:
    return word_response(_render(request, "closing_word"), f"closing-report-{get_language()}")


def _render(request: HttpRequest, writer: str) -> bytes:
    version, is_draft = _find(request)
    with governance.using(governance.PROGRAMME):
        content: bytes = import_string(f"{FILES}.{writer}")(version, is_draft=is_draft)
    return content


def _find(request: HttpRequest) -> tuple[ClosingVersion, bool]:
    """The version, and whether it is a draft. ``?version=`` takes a number, or ``draft`` for staff.

    A draft, and a report that release 0.3.0 published, have no stored version and are built from today's records.
    """
    report = ClosingReport.objects.visible_to(request.user).first()
    asked = to_latin(request.GET.get("version", ""))
    versions = ClosingVersion.objects.visible_to(request.user)
    if asked not in ("", "draft"):
        if not re.fullmatch("[0-9]{1,4}", asked):
            raise Http404
        return get_object_or_404(versions, number=asked), False
    is_draft = bool(asked) or report is None or not report.is_published
    if is_draft and not request.user.has_perm("editions.view_closingreport"):
        raise Http404
    if not is_draft and (latest := versions.first()):
        return latest, False
    document = closing_document(report or ClosingReport())
    if document is None:
        raise Http404
    return ClosingVersion(document=document), is_draft
