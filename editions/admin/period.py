"""Where the form for a period's report leads: to a file, to the picture with its caption, or back to the form."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core.admin.pages import REFUSED, frame
from council.models import ProgramYear
from editions.admin.period_form import PeriodForm
from editions.domain.labels import names_of
from editions.domain.period_addresses import Scope
from editions.views.interim import read_document

CAPTION = "editions.documents.interim.caption.caption"  # slow to import, like the files
FILES = {"pdf": "editions:state_pdf", "word": "editions:state_word", "slides": "editions:state_slides"}
PICTURE = "picture"


@require_safe
def period_report(request: HttpRequest) -> HttpResponse:
    """Open to all staff, like the files themselves."""
    form = PeriodForm(request.GET if "period" in request.GET else None, years=ProgramYear.objects.order_by("-year"))
    if not form.years:
        return redirect("admin:reports_overview")
    if not form.is_valid():
        context = frame(request, title=_("Report for a period"), period_form=form)
        return render(request, "admin/editions/period.html", context, status=REFUSED if form.is_bound else 200)
    scope = form.cleaned_data["scope"]
    kind = request.GET.get("file", "")
    if kind == PICTURE:
        return picture_page(request, scope)
    return redirect(scope.url(FILES.get(kind, FILES["pdf"])))


def picture_page(request: HttpRequest, scope: Scope) -> HttpResponse:
    """It has no form, so the caption is never shown beside a period other than its own."""
    document = read_document(scope)
    with names_of(document):
        caption = import_string(CAPTION)(document)
    context = frame(
        request, title=_("Picture for a messenger"), picture=scope.url("editions:state_picture"), caption=caption
    )
    return render(request, "admin/editions/period_picture.html", context)
