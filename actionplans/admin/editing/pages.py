"""Render the edit page and the question that may follow it."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _

from accounts.domain.current_user import signed_in_user
from accounts.views.guards.closed_forms import closed_form
from actionplans.admin.detail.proposals import agenda_link
from actionplans.admin.editing.editor import Editor
from actionplans.admin.editing.identity import IdentityForm
from actionplans.admin.editing.redirects import PLAN_PAGE
from actionplans.admin.editing.review import ReviewForm
from actionplans.domain.amendments.change_lines import Describer, Line
from actionplans.domain.amendments.snapshots import Change
from actionplans.domain.editing.workspace import Mode, Workspace
from actionplans.domain.plan_titles import numbered_title
from actionplans.models import ActionPlan
from core.admin.pages import framed
from council.forms.institution_field import hide_unsaved_institutions
from filing import idempotency
from persian.numbers import number

REVIEW_PREFIX = f"{ReviewForm.prefix}-"
NOT_CARRIED = ("csrfmiddlewaretoken", "step", "add", "reviewed", "_save")
frame = framed(ActionPlan)


def render_edit_page(
    request: HttpRequest,
    workspace: Workspace,
    editor: Editor,
    *,
    problems: list[str] | None = None,
    conflicts: list[Change] | None = None,
) -> HttpResponse:
    plan = workspace.plan
    is_new = plan.pk is None
    if is_new:
        title = _("Add an action plan")
        back = reverse("admin:actionplans_year", args=[plan.year.year])
    else:
        title = _("Edit plan %(number)s") % {"number": number(plan.number)}
        back = reverse(PLAN_PAGE, args=[plan.pk])
    hide_unsaved_institutions(editor.form)
    lines = Describer().lines(conflicts or [])
    # After “Back to editing”, the reasons typed on the review page wait here in hidden fields.
    carried = [(name, value) for name, value in list_carried_fields(request) if name.startswith(REVIEW_PREFIX)]
    context = frame(
        request,
        title=title,
        plan=plan,
        listed_title="" if is_new else numbered_title(plan),
        mode=editor.opened.mode,
        editor=editor,
        form=editor.form,
        problems=problems,
        once_key=request.POST.get(idempotency.FIELD) or idempotency.new_key(),
        is_adding_row="add" in request.POST,
        conflicts=[describe_conflict(line) for line in lines],
        pending_link=workspace.pending and agenda_link(workspace.pending.decision, signed_in_user(request)),
        carried=carried,
        button=_("Save") if editor.opened.mode == Mode.DRAFT else _("Review and save"),
        add_another=is_new,
        back=back,
    )
    # The add page has no rows, but one that was opened before an upgrade may still send some.
    has_rows = any(editor.rows.values())
    if is_new and not has_rows:
        return render(request, "admin/actionplans/plan/add.html", context)
    return render(request, "admin/actionplans/plan/edit.html", context)


def describe_conflict(line: Line) -> tuple[str, str, str]:
    """Return the field's label with its row, the colleague's value and the user's."""
    label = " · ".join(part for part in (line.label, line.where) if part)
    return label, line.old, line.new


def render_identity_page(request: HttpRequest, plan: ActionPlan, form: IdentityForm) -> HttpResponse:
    carried = [(name, value) for name, value in list_carried_fields(request) if not name.startswith(f"{form.prefix}-")]
    context = frame(request, title=form.title, plan=plan, form=form, carried=carried)
    return render(request, "admin/actionplans/plan/identity.html", context)


def render_outdated_form(request: HttpRequest) -> HttpResponse:
    return closed_form(
        request, _("This form is out of date. Open it again and re-enter your changes."), back=request.path
    )


def list_carried_fields(request: HttpRequest) -> list[tuple[str, Any]]:
    """Return the submitted values that the next page repeats in hidden fields."""
    return [(name, value) for name, values in request.POST.lists() if name not in NOT_CARRIED for value in values]
