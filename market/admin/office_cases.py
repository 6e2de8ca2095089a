"""Let staff correct cases that the office reported, until they are verified."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _

from accounts.models import User
from core.admin.pages import REFUSED, for_who_may, framed
from market.cases import reading
from market.cases.firm_views import correction
from market.models import ProcurementCase

FILE = "market.file_case"


def is_correctable(case: ProcurementCase, user: User) -> bool:
    return not case.filer and case.state == ProcurementCase.State.SUBMITTED and user.has_perm(FILE)


@for_who_may(FILE)
def office_case_edit(request: HttpRequest, pk: int) -> HttpResponse:
    own = ProcurementCase.objects.visible_to(request.user).filter(firm=None, institution=None)
    case = get_object_or_404(reading.whole(own), pk=pk)
    form = correction(request, case)
    if form is None:
        return redirect("admin:market_procurementcase_change", case.pk)
    context = framed(ProcurementCase)(request, title=_("Correct the report"), form=form, case=case)
    return render(request, "admin/market/case_new.html", context, status=REFUSED if form.errors else 200)
