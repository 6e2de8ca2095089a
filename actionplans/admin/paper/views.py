"""A year's paper corrections: their list and review, and those that the plan editor cannot make."""

from functools import partial
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse

from accounts.domain.current_user import signed_in_user
from actionplans.admin.paper.forms import DateCorrectionForm, PlanCorrectionForm
from actionplans.domain.amendments.change_lines import share
from actionplans.domain.paper import rules
from actionplans.domain.paper.history import corrected_plan
from actionplans.models import ActionPlan, PaperCorrection
from actionplans.services import paper as services
from core.admin.confirmation import ReasonForm, confirm_step
from core.admin.pages import for_who_may, framed
from core.governance import gettext as _
from council.models import Decision, PaperMinutes, ProgramYear
from council.services.paper_decisions import PERMISSION
from filing.models import StoredFile
from filing.withholding.views import PublicReasonForm
from persian.digits import localised, sent_number
from persian.direction import reference

REVOKE = PaperCorrection.Kind.REVOKE


def page_url(year: ProgramYear) -> str:
    return reverse("admin:actionplans_paper", args=[year.year])


def effects_of(year: ProgramYear) -> list[str]:
    public = _("The public history says “Corrected by the office”, with the day, the reason and the old values.")
    if rules.needs_confirmation(year):
        return [_("It takes effect once a supervisor has checked it against the scans."), public]
    return [_("It takes effect at once, from the date of the paper."), public]


def outcome(year: ProgramYear) -> str:
    if rules.needs_confirmation(year):
        return _("The correction is saved and awaits the supervisor’s confirmation.")
    return _("The paper entry was corrected.")


def scans_of(year: ProgramYear) -> list[StoredFile]:
    """Every scan, including those of revoked entries and of corrections that were turned down."""
    entries = PaperMinutes.objects.filter(decision__agenda_item__meeting__year=year).order_by("pk")
    rows: list[Any] = [*entries.select_related("scan"), *year.paper_corrections.select_related("scan")]
    return list(dict.fromkeys(row.scan for row in rows if row.scan))


def described(correction: PaperCorrection) -> dict[str, Any]:
    return {"correction": correction, "parts": [corrected_plan(correction, part) for part in correction.changes]}


@for_who_may(["actionplans.view_actionplan", "council.view_decision"])
def corrections_page(request: HttpRequest, year: int) -> HttpResponse:
    """``?confirm=``, ``?reject=`` and ``?withdraw=`` open that step for one correction.

    ``?revoke`` asks to revoke the year's approval, and ``?revoke=`` one of its amendments.
    """
    of_year = get_object_or_404(ProgramYear, year=year)
    user = signed_in_user(request)
    rows = of_year.paper_corrections.visible_to(user).select_related(
        "decision__revocation", "recorded_by", "reviewed_by"
    )
    for step in ("confirm", "reject", "withdraw"):
        if step in request.GET:
            return review(request, get_object_or_404(rows, pk=sent_number(request.GET[step][:18])), step)
    amendments = rules.paper_amendments(of_year)
    if key := request.GET.get("revoke"):
        return revoke_amendment(request, get_object_or_404(amendments, pk=sent_number(key[:18])))
    if "revoke" in request.GET:
        return revoke_entry(request, of_year)
    original = rules.paper_approval(of_year)
    context = framed(ActionPlan)(
        request,
        title=_("Paper minutes for %(year)s") % {"year": localised(year)},
        year=of_year,
        original=original,
        amendments=amendments,
        scans=scans_of(of_year),
        rows=[described(row) for row in rows.order_by("-pk")],
        confirmable=set(rules.confirmable_by(user).values_list("pk", flat=True)),
        may_correct=original and rules.may_correct_year(of_year, user),
        plans=of_year.plans.filter(Q(state=ActionPlan.State.DRAFT) | Q(approved_by__paper_minutes__isnull=False)),
    )
    return render(request, "admin/actionplans/paper/page.html", context)


@for_who_may(PERMISSION)
def revoke_entry(request: HttpRequest, year: ProgramYear) -> HttpResponse:
    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Revoke a decision"),
        subject=_("Paper minutes for %(year)s") % {"year": localised(year.year)},
        consequences=[revocation_effect(), *effects_of(year)],
        check=partial(rules.require_approval, year),
        form_class=PublicReasonForm,
        perform=partial(services.submit_correction, year=year, kind=REVOKE, by=signed_in_user(request)),
        back=page_url(year),
        done=outcome(year),
    )


@for_who_may(PERMISSION)
def revoke_amendment(request: HttpRequest, amendment: Decision) -> HttpResponse:
    year = amendment.agenda_item.meeting.year
    user = signed_in_user(request)
    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Revoke a decision"),
        subject=f"{reference(amendment.number)}: {amendment.shown_text}",
        consequences=[revocation_effect(amendment), *effects_of(year)],
        form_class=PublicReasonForm,
        perform=partial(services.submit_correction, year=year, kind=REVOKE, amendment=amendment, by=user),
        back=page_url(year),
        done=outcome(year),
    )


def revocation_effect(original: Decision | None = None) -> str:
    if original and original.is_paper_amendment:
        return _(
            "The plans return to what they were before this decision. In a year with reports and a supervisor, "
            "entering it again takes a meeting with its real date."
        )
    return _("All plans of the year become drafts, which the office can change and enter from the paper again.")


def review(request: HttpRequest, correction: PaperCorrection, step: str) -> HttpResponse:
    user = signed_in_user(request)
    if not user.has_perm(PERMISSION if step == "withdraw" else "actionplans.verify_progress"):
        raise PermissionDenied
    unchanged = _("The plans stay as they are. The correction can be entered again.")
    public = _("Confirm only what the paper says. The new values count from its date, and the old ones stay public.")
    steps: dict[str, tuple[Any, ...]] = {
        "confirm": (_("Confirm the correction"), services.confirm_correction, forms.Form, public),
        "reject": (_("Reject the correction"), services.reject_correction, ReasonForm, unchanged),
        "withdraw": (_("Withdraw the correction"), services.withdraw_correction, ReasonForm, unchanged),
    }
    title, service, form_class, consequence = steps[step]
    if step == "confirm" and correction.kind == REVOKE:
        consequence = revocation_effect(correction.original)
    return confirm_step(
        request,
        model=ActionPlan,
        title=title,
        subject=correction.get_kind_display(),
        consequences=[consequence],
        check=partial(services.require_pending, correction),
        form_class=form_class,
        perform=partial(service, correction=correction, by=user),
        back=page_url(correction.year),
        done=_("The paper entry was corrected.") if step == "confirm" else _("Saved."),
        details="admin/actionplans/paper/review.html",
        context=described(correction) | {"scans": scans_of(correction.year)},
    )


@for_who_may(PERMISSION)
def add_or_strike(request: HttpRequest, pk: int) -> HttpResponse:
    plan = get_object_or_404(ActionPlan.objects.select_related("year"), pk=pk)
    user = signed_in_user(request)
    year = plan.year

    def check() -> None:
        rules.require_approval(year)
        (rules.check_addition if plan.is_draft else rules.check_strike)(plan)

    def perform(kind: str, paper_reason: str, scan: StoredFile | None, **answers: Any) -> None:
        weights = {other: answers.get(f"weight_{other.pk}", other.weight) for other in year.plans.all()}
        services.submit_correction(
            year=year, kind=kind, plan=plan, weights=weights, reason=paper_reason, scan=scan, by=user
        )

    if plan.is_draft:
        title = _("Add a forgotten plan")
        effect = _("The plan is approved with its budget and a weight of %(weight)s.") % {"weight": share(plan.weight)}
        caution = _(
            "The public will read that it was approved on the paper’s date. If the council added it later in the year, "
            "do not add it here: enter that meeting with its real date, after all paper amendments."
        )
        effects = [effect, caution]
    else:
        title = _("Strike out a surplus plan")
        effects = [_("The plan becomes a draft again, and the year’s public page names it as struck out.")]
    return confirm_step(
        request,
        model=ActionPlan,
        title=title,
        subject=plan,
        consequences=[*effects, *effects_of(year), _("Check the weights of the other plans below against the paper.")],
        check=check,
        form_class=partial(PlanCorrectionForm, plan=plan, user=user),
        perform=perform,
        back=page_url(year),
        done=outcome(year),
    )


@for_who_may(PERMISSION)
def correct_date(request: HttpRequest, year: int) -> HttpResponse:
    of_year = get_object_or_404(ProgramYear, year=year)
    user = signed_in_user(request)

    def perform(**answers: Any) -> None:
        services.submit_correction(
            year=of_year,
            kind=PaperCorrection.Kind.DATE,
            payload={"decided_on": answers["decided_on"].isoformat()},
            reason=answers["paper_reason"],
            scan=answers["scan"],
            by=user,
        )

    return confirm_step(
        request,
        model=ActionPlan,
        title=_("Correct the paper’s date"),
        consequences=[
            _("The year’s approval follows it, and so do start dates that were left blank."),
            *effects_of(of_year),
        ],
        check=partial(rules.require_approval, of_year),
        form_class=partial(DateCorrectionForm, user=user),
        perform=perform,
        back=page_url(of_year),
        done=outcome(of_year),
    )
