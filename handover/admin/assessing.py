"""Assess all criteria on one page, with a review step before publication."""

import datetime as dt
import uuid
from typing import Any

from django import forms
from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import OuterRef, Subquery
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from accounts.domain.current_user import signed_in_user
from accounts.models import User
from actionplans.forms.desks.attachments import keep_files, kept_token
from core.admin.cells import badge
from core.admin.pages import REFUSED, for_who_may, frame
from core.forms.errors import refusal_in
from filing.idempotency import claim
from handover import services
from handover.admin.forms import SCALE, AssessForm
from handover.domain.standing import readiness_of
from handover.models import Assessment, Criterion
from persian.forms import JalaliDateField
from persian.jalali import today
from persian.numbers import number

STALE = dt.timedelta(days=90)
BOXES = ("score", "note", "caption", "kept")
PAGE: dict[str, Any] = {"title": gettext_lazy("Assess the handover"), "help_page": "handover"}


class RefusedError(Exception):
    """One score was refused, so none is written."""


class DayForm(forms.Form):
    as_of = JalaliDateField(label=gettext_lazy("Assessment date"))

    def clean_as_of(self) -> dt.date:
        day: dt.date = self.cleaned_data["as_of"]
        if day > today():
            raise ValidationError(_("The date cannot be in the future. Assess the situation up to today."))
        return day


class ScoreForm(AssessForm):
    """One criterion's score, note and evidence. An empty form is skipped."""

    hides_optional = True

    def __init__(self, *args: Any, criterion: Criterion, **kwargs: Any) -> None:
        super().__init__(*args, prefix=f"c{criterion.pk}", auto_id="%s", use_required_attribute=False, **kwargs)
        self.about = str(criterion)

    def is_filled(self, uploads: list[Any]) -> bool:
        return bool(uploads) or any(self.data.get(self.add_prefix(name), "").strip() for name in BOXES)


def read_criteria() -> list[Any]:
    """Each with its newest score, day and sentence. One query."""
    newest = Assessment.objects.filter(criterion=OuterRef("pk"), as_of__lte=today()).order_by("-as_of", "-pk")
    criteria = Criterion.objects.with_newest(today()).with_counts(today())
    return list(criteria.annotate(last_note=Subquery(newest.values("note")[:1])))


def is_stale(criterion: Any) -> bool:
    """Never assessed, or not for three months."""
    return criterion.scored_on is None or criterion.scored_on < today() - STALE


def result_badge(criterion: Any) -> str:
    """Say whether the newest score, which ``with_newest()`` adds, meets the criterion."""
    if criterion.score is None:
        return badge(_("Not assessed"), "stop")
    if criterion.threshold is None:
        return badge(_("No pass score yet"), "stop")
    return badge(_("met"), "done") if criterion.is_met_by(criterion.score) else badge(_("not met"), "risk")


@for_who_may("handover.assess_criterion")
def assess_list(request: HttpRequest) -> HttpResponse:
    """GET shows every criterion, ``?waits=1`` those that wait; POST ``review`` shows what would be public, ``confirm``
    writes it, all or none.
    """
    criteria = read_criteria()
    if request.method != "POST":
        return listing(request, criteria, DayForm(initial={"as_of": today()}))
    day = DayForm(request.POST)
    scored = bind(request, criteria)
    act = request.POST.get("act")
    if act == "back":
        for criterion in scored:
            criterion.form.is_checked = False
        return listing(request, criteria, DayForm(initial={"as_of": request.POST.get("as_of", "")}))
    verdicts = [day.is_valid(), *(criterion.form.is_valid() for criterion in scored)]
    if not scored:
        return listing(request, criteria, day, problem=_("Nothing has been scored yet."))
    if not all(verdicts):
        return listing(request, criteria, day)
    if act != "confirm":
        return review(request, criteria, scored, day)
    return confirm(request, scored, day) or listing(request, criteria, day)


def bind(request: HttpRequest, criteria: list[Any]) -> list[Any]:
    """Bind each criterion's form, store its uploads, and return the criteria that were filled in."""
    scored = []
    for criterion in criteria:
        form = ScoreForm(request.POST, criterion=criterion)
        uploads = request.FILES.getlist(form.add_prefix("evidence"))
        if form.is_filled(uploads):
            keep_files(form, uploads, by=request.user)
            criterion.form = form
            scored.append(criterion)
    return scored


def confirm(request: HttpRequest, scored: list[Any], day: DayForm) -> HttpResponse | None:
    """Save the reviewed scores atomically and idempotently. None if one is rejected."""
    typed = sorted(f"{name}={values}" for name, values in request.POST.lists() if name.startswith(("c", "as_of")))
    typed = [line for line in typed if not line.startswith("csrf")]
    try:
        with transaction.atomic():
            is_first = claim("assess", request.POST.get("key", ""), *typed, user=request.user).is_first
            if is_first:
                write(scored, day.cleaned_data["as_of"], by=signed_in_user(request))
    except RefusedError:
        return None
    if is_first:
        text = ngettext("%(count)s score was recorded.", "%(count)s scores were recorded.", len(scored))
        messages.success(request, text % {"count": number(len(scored))})
    else:
        messages.info(request, _("These scores have already been recorded."))
    return redirect("admin:handover_overview")


def write(scored: list[Any], day: dt.date, *, by: User) -> None:
    """Raises RefusedError; the reasons are added to the forms."""
    for criterion in scored:
        data = criterion.form.cleaned_data
        evidence = [(file, data["caption"]) for file in criterion.form.kept]
        with refusal_in(criterion.form, at_fields=True):
            services.assess(
                criterion=criterion, as_of=day, score=data["score"], note=data["note"], by=by, evidence=evidence
            )
    if any(criterion.form.errors for criterion in scored):
        raise RefusedError


def review(request: HttpRequest, criteria: list[Any], scored: list[Any], day: DayForm) -> HttpResponse:
    """Preview what will be published. Writes nothing."""
    as_of = day.cleaned_data["as_of"]
    before = readiness_of(criteria)
    carried = [("as_of", request.POST["as_of"]), ("waits", request.POST.get("waits", ""))]
    for criterion in scored:
        form = criterion.form
        criterion.former = criterion.score
        carried += [(form.add_prefix(name), form[name].value() or "") for name in ("score", "note", "caption")]
        carried += [(form.add_prefix("kept"), kept_token(file)) for file in form.kept]
        criterion.is_older = criterion.scored_on is not None and criterion.scored_on > as_of
        criterion.new = form.cleaned_data["score"]
        criterion.will_be_met = criterion.is_met_by(criterion.new)
        if not criterion.is_older:
            criterion.score = criterion.new
    context = frame(
        request, Criterion, scored=scored, day=as_of, before=before, after=readiness_of(criteria), carried=carried,
        key=uuid.uuid4().hex, **PAGE,
    )  # fmt: skip
    return render(request, "admin/handover/assess_review.html", context)


def listing(request: HttpRequest, criteria: list[Any], day: DayForm, *, problem: str = "") -> HttpResponse:
    """Render the form, preserving the input."""
    waits = (request.POST or request.GET).get("waits") == "1"
    rows = [row for row in criteria if not waits or is_stale(row) or hasattr(row, "form")]
    rows.sort(key=lambda row: not row.must_have)
    refused = [row.form for row in rows if hasattr(row, "form") and row.form.errors]
    for row in rows:
        row.form = getattr(row, "form", None) or ScoreForm(criterion=row)
        row.kept = [(kept_token(file), file) for file in row.form.kept]
        row.chosen = row.form["score"].value() or ""
        row.badge = result_badge(row)
    problems = [problem] if problem else []
    context = frame(
        request, Criterion, rows=rows, waits=waits, day_form=day, refused=refused, problems=problems, **PAGE
    )
    context |= {"scale": SCALE, "is_unconfirmed": all(row.is_open for row in rows)}
    context["is_sample"] = bool(rows) and all(row.is_sample for row in rows)
    is_refused = bool(refused or problems or day.errors)
    return render(request, "admin/handover/assess_list.html", context, status=REFUSED if is_refused else 200)
