"""Downloading the closing report: public once it is published, and a draft for staff before that."""

from django.contrib.auth.models import AnonymousUser
from django.http import Http404, HttpRequest, HttpResponse
from django.utils.module_loading import import_string
from django.utils.translation import get_language
from django.views.decorators.http import require_safe

from core.cache.caching import public_page
from documents.responses import word_response
from editions.models import ClosingReport, YearEdition

FILES = "editions.closing.files"  # slow to import: it writes Word files


def is_published() -> bool:
    """Whether the public can download it. One query, two if it is marked as published."""
    return ClosingReport.objects.visible_to(AnonymousUser()).exists() and YearEdition.objects.published().exists()


@require_safe
@public_page
def closing_pdf(request: HttpRequest) -> HttpResponse:
    response = HttpResponse(import_string(f"{FILES}.closing_pdf")(*_find(request)), content_type="application/pdf")
    response.headers["Content-Disposition"] = f'inline; filename="closing-report-{get_language()}.pdf"'
    return response


@require_safe
@public_page
def closing_word(request: HttpRequest) -> HttpResponse:
    return word_response(import_string(f"{FILES}.closing_word")(*_find(request)), f"closing-report-{get_language()}")


def _find(request: HttpRequest) -> tuple[ClosingReport, list[YearEdition]]:
    """Staff can read the figures before any judgement is written."""
    report = ClosingReport.objects.visible_to(request.user).first()
    if report is None and not request.user.has_perm("editions.view_closingreport"):
        raise Http404
    published = YearEdition.objects.filter(state=YearEdition.State.PUBLISHED).select_related("decision")
    editions = list(published.order_by("year__year"))
    if not editions:
        raise Http404
    return report or ClosingReport(), editions
