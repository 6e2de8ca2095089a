"""Delete a draft plan and make its source available again."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import ProtectedError, Q
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import ActionPlan
from actionplans.planning.beginnings import give_back
from council import subjects
from filing.services import record_change


@transaction.atomic
def drop_draft(*, plan: ActionPlan, by: User) -> None:
    """Delete a draft with its parts. Raises ValidationError if it is or was before the council."""
    plan = ActionPlan.objects.select_for_update(of=("self",)).select_related("year").get(pk=plan.pk)
    if plan.state != ActionPlan.State.DRAFT:
        text = _("%(plan)s is %(state)s and is no longer a draft.")
        raise ValidationError(text % {"plan": plan, "state": plan.get_state_display()})
    subjects.require_unlocked(Q(fundings__plan=plan))
    try:
        give_back(plan, by)
        for rows in (plan.activities, plan.indicators, plan.fundings):
            rows.all().delete()
        record_change(plan, by=by, old=plan.state, new="deleted")
        plan.delete()
    except ProtectedError as error:
        raise ValidationError(_("“%(row)s” has related records and cannot be removed.") % {"row": plan}) from error
