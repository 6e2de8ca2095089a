"""The Budget screen and its payment page."""

from functools import partial

from django.contrib.auth.decorators import permission_required
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import pgettext
from django.views.decorators.http import require_safe

from accounts.domain.current_user import signed_in_user
from actionplans.admin.budget.forms import LinePaymentForm
from actionplans.admin.budget.rows import Totals, year_budget
from actionplans.admin.desks.money import pay
from actionplans.admin.desks.progress import chosen_year
from actionplans.models import Funding
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may, framed
from core.sample_marks import sample_context
from council.models import ProgramYear

frame = framed(Funding)


@permission_required("actionplans.view_funding", raise_exception=True)
@require_safe
def budget(request: HttpRequest) -> HttpResponse:
    year = chosen_year(request)
    rows = year_budget(year, signed_in_user(request)) if year else []
    totals = Totals.of([line for row in rows for line in row.lines])
    context = frame(
        request,
        title=pgettext("menu", "Budget"),
        year=year,
        years=ProgramYear.objects.order_by("-year"),
        rows=rows,
        totals=totals,
        # An approved plan can be paid before its year is approved, and payments are never hidden.
        is_planning=year and year.state == ProgramYear.State.PLANNING and not totals.paid,
        **sample_context(row.plan for row in rows),
    )
    return render(request, "admin/actionplans/budget/page.html", context)


@for_who_may(["actionplans.view_funding", "actionplans.add_payment"])
def record_payment(request: HttpRequest) -> HttpResponse:
    year = chosen_year(request)
    user = signed_in_user(request)
    plans = year_budget(year, user) if year else []
    payable = [line for row in plans for line in row.lines if line.outstanding]
    hints = [LinePaymentForm.hint]
    if any(len(line.rows) > 1 for line in payable):
        hints.append(LinePaymentForm.spread_hint)

    def check() -> None:  # a submitted line gets its own refusal
        if request.method != "POST" and not payable:
            raise ValidationError(_("No approved budget line has anything left to pay."))

    return confirm_step(
        request,
        model=Funding,
        title=_("Record a payment"),
        subject=year and _("Year %(year)s") % {"year": year},
        consequences=hints,
        check=check,
        form_class=partial(LinePaymentForm, plans=plans, by=user),
        button=_("Record the payment"),
        save=lambda form: pay(request, form.lines[form.cleaned_data["line"]], form),
        back=reverse("admin:actionplans_budget", query={"year": year.year} if year else None),
        context={"help_page": "money"},
    )
