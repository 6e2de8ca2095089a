"""When a plan can be amended or stopped by a decision that the council took on paper, and how that may be dated."""

import datetime as dt
from collections.abc import Collection

from django.core.exceptions import ValidationError
from django.db.models import Q

from actionplans.domain.paper.rules import needs_confirmation
from actionplans.models import ActionPlan, Funding, PlanProposal
from actionplans.models.undecided import undecided
from core.governance import gettext as _
from council.models import Decision
from council.services.paper_decisions import reached_council, require_before_setup
from persian.direction import reference
from persian.jalali import format_day


def require_amendable(plan: ActionPlan) -> None:
    """Refuse a paper decision that would bypass the council or the supervisor."""
    if not (plan.approved_by and plan.approved_by.paper) or was_put_to_council(plan):
        text = _("%(plan)s has been put to the council here, so the council decides on it.") % {"plan": plan}
        raise ValidationError(with_meeting_advice(text), code="council")
    if needs_confirmation(plan.year):
        text = _("This year already has reports or supervision visits, so the paper minutes alone are not enough.")
        raise ValidationError(with_meeting_advice(text), code="reported")
    if plan.proposals.filter(undecided()).exists():
        raise ValidationError(_("%(plan)s is already awaiting another decision.") % {"plan": plan}, code="pending")


def with_meeting_advice(refusal: str) -> str:
    advice = _("Add that meeting with its real date, propose the change to it, and record the attendance and the vote.")
    return f"{refusal} {advice}"


def was_put_to_council(plan: ActionPlan) -> bool:
    """Budget lines count too, and so do proposals that were withdrawn after their meeting was called."""
    tables = [
        PlanProposal.history.filter(plan_id=plan.pk),
        Funding.history.filter(plan_id=plan.pk),
        plan.fundings.all(),
    ]
    return reached_council({key for rows in tables for key in rows.values_list("decision_id", flat=True) if key})


def check_date(day: dt.date, plans: Collection[ActionPlan], *, last_day: dt.date) -> None:
    """Require a day after the plans' approval, not before their last decision, and up to setup and ``last_day``."""
    require_before_setup(day)
    if day > last_day:
        text = _("The plan can be changed only by a decision dated up to %(day)s.")
        raise ValidationError({"decided_on": text % {"day": format_day(last_day)}})
    named = Q(plan_proposals__plan__in=plans) | Q(approved_plans__in=plans)
    last = Decision.objects.adopted().filter(named).latest("adopted_on", "pk")
    names = {"number": reference(last.number), "day": format_day(last.adopted_on)}
    if last.is_paper_amendment and day < last.adopted_on:
        text = _(
            "The date must not be before decision %(number)s of %(day)s. To enter an earlier one, revoke that "
            "decision first, then enter both in date order."
        )
        raise ValidationError({"decided_on": text % names})
    if not last.is_paper_amendment and day <= last.adopted_on:
        text = _(
            "The date must be after the plan’s approval on %(day)s. If those minutes already say this, correct the "
            "paper entry instead."
        )
        raise ValidationError({"decided_on": text % names})
