"""A plan's verified reports and readings, which the supervisor can return."""

from itertools import groupby
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.db.models import Prefetch, QuerySet
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.domain.current_user import signed_in_user
from actionplans.domain.amendments.change_lines import share
from actionplans.domain.replacing import find_uncovered
from actionplans.forms.earlier_field import add_earlier_field
from actionplans.models import ActionPlan, IndicatorReading, ProgressEntry, Verification
from actionplans.services.returns import return_verified, returnable_plans
from core.admin.pages import REFUSED, for_who_may, framed
from core.forms.errors import refusal_in
from core.forms.reasons import reason_field
from persian.numbers import number
from persian.pairs import in_language


class ReturnForm(forms.Form):
    reason = reason_field(gettext_lazy("Reason for returning (public)"))

    def __init__(self, data: QueryDict | None, rows: dict[str, Any]) -> None:
        super().__init__(data)
        self.rows = rows
        self.ticked = set(data.getlist("row") if data else ())
        add_earlier_field(self, find_uncovered(self.chosen))

    def clean(self) -> None:
        if not self.ticked:
            self.add_error(None, _("No rows are selected."))
        elif self.ticked - self.rows.keys():
            self.add_error(None, _("A selected row is no longer verified. Check the list and submit it again."))

    @property
    def chosen(self) -> list[Any]:
        return [row for key, row in self.rows.items() if key in self.ticked]


def verified_rows(plan: ActionPlan) -> dict[str, Any]:
    """By checkbox value, each with its ``subject`` and verified ``figure``. Four queries."""
    verdicts = Prefetch("verifications", Verification.objects.order_by("-pk"), to_attr="verdicts")
    kinds: dict[str, QuerySet[Any]] = {
        "activity": ProgressEntry.objects.verified().filter(activity__plan=plan),
        "indicator": IndicatorReading.objects.verified().filter(indicator__plan=plan),
    }
    found = {}
    for name, rows in kinds.items():
        for row in rows.select_related(name).prefetch_related(verdicts).order_by(f"{name}__number", "-as_of", "-pk"):
            row.subject = getattr(row, name)
            row.choice = f"{name}-{row.pk}"
            verdict = row.verdicts[0]
            if verdict.value is None:
                row.figure = share(verdict.percent)
            else:
                row.figure = f"{number(verdict.value)} {in_language(row.subject.unit, row.subject.unit_en)}"
            found[row.choice] = row
    return found


def groups(form: ReturnForm, asked: QueryDict) -> list[dict[str, Any]]:
    """One for each activity and indicator. ``?activity=2`` or ``?indicator=1`` opens that one."""
    found = []
    for subject, own in groupby(form.rows.values(), lambda row: row.subject):
        rows = list(own)
        is_asked = asked.get(subject._meta.model_name) == str(subject.number)
        is_open = is_asked or any(row.choice in form.ticked for row in rows)
        found.append({"kind": subject._meta.verbose_name, "subject": subject, "rows": rows, "is_open": is_open})
    return found


@for_who_may("actionplans.view_progressentry")
def plan_verified(request: HttpRequest, pk: int) -> HttpResponse:
    plan = get_object_or_404(ActionPlan.objects.select_related("year"), pk=pk)
    if request.method == "POST" and not request.user.has_perm("actionplans.verify_progress"):
        raise PermissionDenied
    form = ReturnForm(request.POST if request.method == "POST" else None, verified_rows(plan))
    if form.is_valid():
        with refusal_in(form):
            return_verified(rows=form.chosen, by=signed_in_user(request), **form.cleaned_data)
            messages.success(request, _("Returned. The figures no longer count, and your reason is public."))
            return redirect(request.get_full_path())
    context = framed(ActionPlan)(
        request, title=_("Verified reports and readings"), plan=plan, form=form, groups=groups(form, request.GET)
    )
    context["can_return"] = returnable_plans(signed_in_user(request)).contains(plan)
    return render(request, "admin/actionplans/plan/verified.html", context, status=REFUSED if form.errors else 200)
