"""Downloads of the action-plan document: the approved edition for everybody, the draft for those who see drafts."""

from django.contrib.auth.decorators import login_required, permission_required
from django.http import HttpRequest, HttpResponse
from django.utils.module_loading import import_string
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from actionplans.domain.progress.figures import default_day
from core.cache.caching import public_page
from documents.responses import pdf_response, word_response
from editions.documents.plans.reading import read_approved, read_draft
from editions.documents.plans.values import PlanDocument
from reports.domain.days import DayRefusedError, asked_day
from reports.views.public.views import day_refused, find_year

FILES = "editions.documents.plans.files"  # slow to import: it writes Word files
RESPONSES = {"pdf": pdf_response, "word": word_response}


@require_safe
@public_page
def approved(request: HttpRequest, year: int, kind: str) -> HttpResponse:
    """Takes ``?as_of=`` like a plan's page."""
    _years, programme_year = find_year(request, year)
    try:
        day = asked_day(programme_year, request.GET.get("as_of")) or default_day(programme_year)
    except DayRefusedError as refusal:
        page: HttpResponse = day_refused(request, programme_year, refusal)
        return page
    return _download(read_approved(programme_year, day), kind)


@require_safe
@never_cache
@login_required
@permission_required("actionplans.view_actionplan", raise_exception=True)
def draft(request: HttpRequest, year: int, kind: str) -> HttpResponse:
    _years, programme_year = find_year(request, year)
    return _download(read_draft(programme_year, request.user), kind)


def _download(document: PlanDocument, kind: str) -> HttpResponse:
    content = import_string(f"{FILES}.plans_{kind}")(document)
    return RESPONSES[kind](content, document.file_name)
