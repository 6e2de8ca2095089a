"""Pages that undo or correct a step on reports, readings, verdicts, imports and visits."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from accounts.domain.current_user import signed_in_user
from actionplans.domain.replacing import find_uncovered, show_figure
from actionplans.forms.desks.forms import figure_box
from actionplans.forms.earlier_field import add_earlier_field
from actionplans.models import LeadReport, ProgressEntry, SupervisionVisit, Verification
from actionplans.services import leading, returns, visits
from core.admin.actions import Action
from core.admin.confirmation import confirm_step
from core.admin.pages import for_who_may
from core.admin.record_parts import admin_url
from core.governance import gettext as _
from core.governance import gettext_lazy
from filing.models import ImportBatch
from filing.withholding.views import PublicReasonForm
from persian.figure_fields import FigureField
from persian.numbers import number


class ReturnImportForm(PublicReasonForm):
    def __init__(self, *, rows: list[Any], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        add_earlier_field(self, find_uncovered(rows))


class VerdictForm(PublicReasonForm):
    field_order = ["verdict", "figure"]
    hides_optional = True

    verdict = forms.ChoiceField(
        label=gettext_lazy("verification result"), choices=Verification.Verdict.choices, widget=forms.RadioSelect
    )
    figure = FigureField(label=gettext_lazy("Figure, if verified"), widget=figure_box(24), required=False)

    def __init__(self, *, row: Any, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        add_earlier_field(
            self, find_uncovered([row]), required=self.data.get("verdict") == Verification.Verdict.RETURNED
        )

    def clean_figure(self) -> Any:
        if self.cleaned_data.get("verdict") != Verification.Verdict.VERIFIED:
            return None
        if self.cleaned_data["figure"] is None:
            raise forms.ValidationError(self.fields["figure"].error_messages["required"], code="required")
        return self.cleaned_data["figure"]


def reported_figure(row: Any) -> str:
    return str(number(row.percent if isinstance(row, ProgressEntry) else row.value))


@for_who_may("actionplans.record_progress")
def withdraw_report(request: HttpRequest, object_id: int, model: Any) -> HttpResponse:
    row = get_object_or_404(model, pk=object_id)
    comes_back = _("The earlier figure for this date, %(figure)s, will count again.")
    return confirm_step(
        request,
        model=model,
        title=_("Withdraw: entered by mistake"),
        subject=f"{row}: {reported_figure(row)}",
        consequences=[
            _("It will count nowhere and await no correction. You can record it again."),
            *(comes_back % {"figure": show_figure(old)} for old in find_uncovered([row])[-1:]),
            _("Its figure and date stay in the public history with your reason, but not its texts and files."),
            _("Final annual reports do not change."),
        ],
        form_class=PublicReasonForm,
        check=partial(returns.require_withdrawable, row),
        perform=partial(returns.withdraw_report, row=row, by=signed_in_user(request)),
        back=admin_url(row),
        done=_("It was withdrawn and no longer counts."),
    )


@for_who_may("actionplans.verify_progress")
def change_verdict(request: HttpRequest, object_id: int, model: Any) -> HttpResponse:
    row = get_object_or_404(model, pk=object_id)
    by = signed_in_user(request)
    return confirm_step(
        request,
        model=model,
        title=_("Change the verification result"),
        subject=f"{row}: {reported_figure(row)}",
        consequences=[
            _("The public figures follow the new result at once."),
            _("The earlier result stays in the public history. Final annual reports do not change."),
        ],
        form_class=partial(VerdictForm, row=row, initial={"figure": reported_figure(row)}),
        perform=lambda verdict, **answers: returns.change_verdict(row=row, by=by, **answers),
        back=admin_url(row),
        done=_("Saved."),
    )


@for_who_may("actionplans.verify_progress")
def return_import(request: HttpRequest, pk: int) -> HttpResponse:
    batch = get_object_or_404(ImportBatch, pk=pk, kind__in=list(returns.IMPORTED))
    by = signed_in_user(request)
    rows = returns.counting_rows(batch)
    counts = {"count": number(len(rows)), "verified": number(sum(bool(row.verdict) for row in rows))}
    return confirm_step(
        request,
        model=Verification,
        title=_("Return the whole import"),
        subject=batch,
        consequences=[
            _("Rows that will stop counting: %(count)s, of which already verified: %(verified)s.") % counts,
            _("They await correction until the facilitator reports again or undoes the import."),
        ],
        form_class=partial(ReturnImportForm, rows=rows),
        check=partial(returns.require_returnable, rows, by),
        perform=partial(returns.return_import, batch=batch, by=by),
        back=reverse("admin:actionplans_verify_desk"),
        done=_("Returned. The figures no longer count, and your reason is public."),
    )


@for_who_may("actionplans.record_visit")
def withdraw_visit(request: HttpRequest, object_id: int) -> HttpResponse:
    visit = get_object_or_404(SupervisionVisit.ever, pk=object_id)
    return confirm_step(
        request,
        model=SupervisionVisit,
        title=_("Withdraw: entered by mistake"),
        subject=visit,
        consequences=[
            _("The visit and its file leave the public pages, and it no longer counts as a visit made."),
            _("Reports reviewed at it keep their results. You can restore it, or record the correct visit."),
        ],
        perform=lambda why: visits.withdraw_visit(visit=visit, reason=why, by=request.user),
        back=admin_url(visit),
        done=_("It was withdrawn and no longer counts."),
    )


@for_who_may("actionplans.record_visit")
def restore_visit(request: HttpRequest, object_id: int) -> HttpResponse:
    visit = get_object_or_404(SupervisionVisit.ever, pk=object_id)
    return confirm_step(
        request,
        model=SupervisionVisit,
        title=_("Restore the visit"),
        subject=visit,
        consequences=[_("The public will see it again as before.")],
        perform=lambda why: visits.restore_visit(visit=visit, reason=why, by=request.user),
        back=admin_url(visit),
        done=_("Saved."),
    )


@for_who_may("actionplans.record_progress")
def reconsider_lead_report(request: HttpRequest, object_id: int) -> HttpResponse:
    report = get_object_or_404(LeadReport, pk=object_id)
    return confirm_step(
        request,
        model=ProgressEntry,
        title=_("Reconsider"),
        subject=report,
        consequences=[_("The report will await your answer again. Its sender can see this.")],
        check=partial(leading.require_reconsiderable, report),
        perform=partial(leading.reconsider_lead_report, report=report, by=signed_in_user(request)),
        back=reverse("admin:actionplans_actionplan_progress", args=[report.subject.plan_id]),
        done=_("Saved."),
    )


def report_actions(row: Any, user: Any) -> Iterator[Action]:
    """The steps that the user can take on a row with ``verdict`` and ``is_undone``."""
    if row.is_undone:
        return
    if user.has_perm("actionplans.record_progress"):
        yield Action("withdraw", _("Withdraw: entered by mistake"), url=admin_url(row, "withdraw"), is_destructive=True)
    if user.has_perm("actionplans.verify_progress") and row.recorded_by_id != user.pk:
        if row.verdict:
            yield Action("verdict", _("Change the verification result"), url=admin_url(row, "verdict"))
        for batch in ImportBatch.objects.filter(kind__in=returns.IMPORTED, by=row.recorded_by_id, undone_at=None):
            if row.pk in returns.imported_ids(batch, type(row)):
                url = reverse("admin:actionplans_import_return", args=[batch.pk])
                yield Action("return", _("Return the whole import"), url=url, is_destructive=True)
