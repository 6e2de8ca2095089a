"""Staff report a purchase for the office, and correct it until it is reviewed."""

from functools import partial

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.models import User
from core.admin.confirmation import confirm_step
from core.admin.pages import REFUSED, for_who_may, frame
from core.admin.record_parts import admin_url
from filing.idempotency import new_key
from market.domain.cases import reading
from market.models import ProcurementCase
from market.views.cases.firm_views import correction, send
from market.views.cases.forms import CaseForm

FILE = "market.file_case"


def is_correctable(case: ProcurementCase, user: User) -> bool:
    return not case.filer and case.state == ProcurementCase.State.SUBMITTED and user.has_perm(FILE)


@for_who_may(FILE)
def office_case_new(request: HttpRequest) -> HttpResponse:
    return confirm_step(
        request,
        model=ProcurementCase,
        title=_("Report a purchase on behalf of the secretariat"),
        consequences=[_("Someone else will check your report.")],
        form_class=partial(CaseForm, by=request.user),
        initial={"key": new_key()},
        button=_("Submit the report"),
        save=partial(send, request),
        success_url=admin_url,
        back=reverse("admin:market_procurementcase_changelist"),
        context={"help_page": "market"},
    )


@for_who_may(FILE)
def office_case_edit(request: HttpRequest, pk: int) -> HttpResponse:
    own = ProcurementCase.objects.visible_to(request.user).filter(firm=None, institution=None)
    case = get_object_or_404(reading.whole(own), pk=pk)
    form = correction(request, case)
    if form is None:
        return redirect("admin:market_procurementcase_change", case.pk)
    context = frame(request, ProcurementCase, title=_("Correct the report"), form=form, back=admin_url(case))
    context |= {"summary": case, "button": _("Save the correction"), "help_page": "market"}
    return render(request, "admin/change_form.html", context, status=REFUSED if form.errors else 200)
