"""Correctable values of an approved plan: its title, its objective and the titles of its parts.

Baselines stay as they were approved; what they meant changes by a decision only.
"""

from typing import Any

from django.core.exceptions import ValidationError
from django.urls import reverse

from accounts.models import User
from actionplans.models import ActionPlan, Activity, Indicator
from actionplans.services.baselines import WORDS
from core.governance import gettext as _
from filing.corrections import Correctable, correct
from filing.models import ValueCorrection

TRANSLATED = "translated"  # in the audit log: an English text that was missing when the plan was approved
PERMISSION = "actionplans.change_actionplan"


def plan_kind() -> Correctable:
    return Correctable(
        model=ActionPlan,
        fields=WORDS,
        permission=PERMISSION,
        hold=lambda pk: ActionPlan.objects.select_for_update(of=("self",)).select_related("year").get(pk=pk),
        refuse=refuse,
        follow=lambda plan, one, by: correct_namesakes(plan, {one.field: one.former}, reason=one.reason, by=by),
        page=lambda plan: reverse("admin:actionplans_actionplan_change", args=[plan.pk]),
        editor=lambda plan: reverse("admin:actionplans_edit", args=[plan.pk]),
    )


def activity_kind() -> Correctable:
    return Correctable(
        model=Activity,
        fields=["title", "title_en"],
        permission=PERMISSION,
        hold=lambda pk: held(Activity, pk),
        refuse=refuse_part,
        follow=note_slip,
        page=page_of_plan,
        editor=editor_of_plan,
    )


def indicator_kind() -> Correctable:
    return Correctable(
        model=Indicator,
        fields=["title", "title_en", "unit", "unit_en"],
        permission=PERMISSION,
        hold=lambda pk: held(Indicator, pk),
        refuse=refuse_part,
        page=page_of_plan,
        editor=editor_of_plan,
    )


def held(model: Any, pk: int) -> Any:
    """Lock the plan and then the row, in the same order as adoption does."""
    plan = model.objects.values("plan").get(pk=pk)["plan"]
    ActionPlan.objects.select_for_update(of=("self",)).get(pk=plan)
    return model.objects.select_for_update(of=("self",)).select_related("plan__year").get(pk=pk)


def page_of_plan(row: Any) -> str:
    return reverse("admin:actionplans_actionplan_change", args=[row.plan_id])


def editor_of_plan(row: Any) -> str:
    return reverse("admin:actionplans_edit", args=[row.plan_id])


def refuse(plan: Any) -> None:
    if plan.approved_by_id is None:
        raise ValidationError(_("This plan is a draft, so you can edit it directly."), code="draft")
    plan.require_unlocked()


def refuse_part(row: Any) -> None:
    """Require an activity or indicator that the council approved with its plan."""
    refuse(row.plan)
    if not row.baseline_rows.exists():
        raise ValidationError(
            _("The council has not approved this. Corrections apply only to public information."), code="draft"
        )


def correct_namesakes(plan: ActionPlan, former: dict[str, str], *, reason: str, by: User) -> None:
    """Give the plan's corrected title to each approved activity that has exactly the ``former`` one."""
    for name in ("title", "title_en"):
        title = getattr(plan, name)
        if former.get(name) and former[name] != title:
            for activity in plan.activities.exclude(baseline_rows=None).filter(**{name: former[name]}):
                correct(row=activity, values={name: title}, reason=reason, by=by)


def note_slip(activity: Any, correction: ValueCorrection, by: User) -> None:
    follow_title(activity, correction.field, correction.former, correction.value)


def follow_title(activity: Any, name: str, former: str, value: str) -> None:
    """Every baseline that holds the former title reads as the new one from now on, also after a second change."""
    slips = activity.slips or {}
    found = {was: value if now == former else now for was, now in slips.get(name, {}).items()}
    found[former] = value
    slips[name] = {was: now for was, now in found.items() if was != now}
    activity.slips = slips
    activity.save(update_fields=["slips"])
