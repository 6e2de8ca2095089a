"""The one removal of drafts: of a plan, or of one of its activities, indicators or budget lines.

What a revoked approval left behind goes too. The history stays, and with it the numbers that cannot be used again.
"""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries import mistakes
from actionplans.domain.defaults import share_weights
from actionplans.models import ActionPlan, Activity, IndicatorReading, ProgressEntry
from actionplans.models.undecided import undecided
from actionplans.registries.beginnings import draft_links, give_back, give_back_activity
from actionplans.services.amendments import withdraw_with_weights
from actionplans.services.funding import withdraw_funding
from actionplans.services.year_rows import held_year
from council.models import Decision
from council.registries import subjects
from filing.audit.dry_run import rehearse
from filing.services import record_change


def register_rules() -> None:
    listed = mistakes.Delete()
    unlisted = mistakes.Delete(is_listed=False)
    of_revoked_version = mistakes.Delete(unless=Q(baseline__decision__revocation=None), is_listed=False)
    rules = {
        "Activity.plan": listed,
        "Indicator.plan": listed,
        "PlanProposal.plan": listed,
        "Funding.plan": mistakes.Delete(unless=Q(approved__isnull=False)),
        "Payment.funding": mistakes.Delete(unless=Q(reversal=None)),
        "PaymentReversal.payment": unlisted,
        "Baseline.plan": mistakes.Delete(unless=Q(decision__revocation=None)),
        "BaselineWords.baseline": unlisted,
        "BaselineActivity.baseline": unlisted,
        "BaselineTarget.baseline": unlisted,
        "BaselineActivity.activity": of_revoked_version,
        "BaselineTarget.indicator": of_revoked_version,
        "ProgressEntry.activity": mistakes.Delete(unless=Q(pk__in=ProgressEntry.objects.counting().values("pk"))),
        "IndicatorReading.indicator": mistakes.Delete(
            unless=Q(pk__in=IndicatorReading.objects.counting().values("pk"))
        ),
        "LeadReport.activity": listed,
        "LeadReport.indicator": listed,
    }
    for report in ("entry", "reading"):
        rules |= {f"Verification.{report}": unlisted, f"Evidence.{report}": listed, f"LeadReport.{report}": listed}
    for name, rule in rules.items():
        mistakes.register(f"actionplans.{name}", rule)


def check_draft(plan: ActionPlan) -> None:
    if not plan.is_draft:
        text = _("%(plan)s is %(state)s and is no longer a draft.")
        raise ValidationError(text % {"plan": plan, "state": plan.get_state_display()})
    plan.require_unlocked()
    subjects.require_unlocked(Q(fundings__plan=plan))
    if plan.paper_corrections.pending().exists():
        raise ValidationError(_("A correction is awaiting confirmation. Withdraw it first."))


def removal_refusals(plan: ActionPlan, user: User) -> list[str]:
    return rehearse(lambda: drop_draft(plan=plan, by=user)).refusals


@transaction.atomic
def drop_draft(*, plan: ActionPlan, by: User, why: str = "") -> None:
    """Take a draft off the agenda, delete it and offer its source again. Raises ValidationError."""
    subjects.require_unlocked(Q(plan_proposals__plan=plan) | Q(fundings__plan=plan))
    for proposal in plan.proposals.filter(decision__in=Decision.objects.undecided(), plan__approved_by=None):
        withdraw_with_weights(proposal=proposal, by=by)
    for funding in plan.fundings.filter(undecided(), plan__approved_by=None):
        withdraw_funding(funding=funding, by=by)
    year = held_year(plan.year)
    held = year.plans.select_for_update().filter(pk=plan.pk).first()
    if held is None:
        raise ValidationError(_("This plan was deleted."))
    check_draft(held)
    give_back(held, by)
    for links in draft_links([held.pk]):
        links.delete()
    record_change(held, by=by, old=held.state, new="deleted", why=why)
    drop_row(held, by)
    share_weights(year)


def drop_row(row: Any, by: User) -> None:
    """Call it with the plan locked. Raises ValidationError if something that counts, or a frozen report, needs it."""
    if isinstance(row, Activity):
        give_back_activity(row, by)
    deletion = mistakes.Deletion(row, lock=True)
    deletion.check(by)
    for name, linked in deletion.unlinked:
        linked.update(**{name: None})
    deletion.delete()
