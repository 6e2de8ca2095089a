"""Linking a plan that was typed or imported to the earlier plan that it continues."""

from collections.abc import Mapping

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.domain.indicators.indicator_links import confirm_links
from actionplans.models import ActionPlan, Indicator
from actionplans.registries.beginnings import disinherit, inherit
from council.models import ProgramYear
from filing.services import record_change
from persian.text import search_key

CHANGED = "predecessor set"


@transaction.atomic
def set_predecessor(*, plan: ActionPlan, earlier: ActionPlan | None, by: User) -> None:
    """Indicators with the same title and unit are linked too.

    The former predecessor's findings go, and a plan that has not ended inherits the new one's open findings.
    """
    ids = [plan.pk, earlier.pk] if earlier else [plan.pk]
    plan = {row.pk: row for row in ActionPlan.objects.select_for_update().filter(pk__in=ids).order_by("pk")}[plan.pk]
    if plan.copied_from == earlier:
        return
    if earlier and earlier.year.year >= plan.year.year:
        raise ValidationError(_("Choose a plan of an earlier year."))
    if earlier and (other := earlier.copies.first()):
        text = _("“%(plan)s” of %(year)s already continues that plan. Remove that link first.")
        raise ValidationError(text % {"plan": other, "year": other.year})
    disinherit(plan, by)
    ActionPlan.objects.filter(pk=plan.pk).update(copied_from=earlier)
    plan.copied_from = earlier
    by_wording = {wording(row): row for row in Indicator.objects.current().filter(plan=earlier)}
    for row in plan.indicators.order_by("is_removed", "number"):
        Indicator.objects.filter(pk=row.pk).update(copied_from=by_wording.pop(wording(row), None))
    record_change(plan, by=by, old="", new=CHANGED, why=earlier.key if earlier else "")
    if earlier and plan.stopped_on is None and plan.year.state != ProgramYear.State.CLOSED:
        inherit(plan, by)


def wording(indicator: Indicator) -> tuple[str, str]:
    return search_key(indicator.title), search_key(indicator.unit)


@transaction.atomic
def set_indicator_predecessors(*, plan: ActionPlan, earlier: Mapping[int, Indicator | None], by: User) -> None:
    """``earlier``: by the id of an indicator of the plan, the one of the earlier plan that it continues."""
    plan = ActionPlan.objects.select_for_update().get(pk=plan.pk)
    chosen = [row for row in earlier.values() if row]
    if len(set(chosen)) < len(chosen) or any(row.plan_id != plan.copied_from_id for row in chosen):
        raise ValidationError(_("Each indicator must continue a different indicator of the earlier plan."))
    for row in plan.indicators.filter(pk__in=list(earlier)):
        if row.copied_from != (source := earlier[row.pk]):
            Indicator.objects.filter(pk=row.pk).update(copied_from=source)
            record_change(row, by=by, old="", new=CHANGED, why=source.key if source else "")
    confirm_links(plan.indicators.filter(pk__in=list(earlier)))
