"""Taking the sample's plans away, with everything that hangs on them."""

from django.db.models import F, Q

from actionplans.domain.linked_items import plan_key
from actionplans.models import (
    ActionPlan,
    Activity,
    Baseline,
    BaselineActivity,
    BaselineTarget,
    BaselineWords,
    Evidence,
    FormerReceipt,
    Funding,
    Indicator,
    IndicatorReading,
    LeadReport,
    MonthLock,
    Payment,
    PaymentReversal,
    PlanProposal,
    ProgressEntry,
    SupervisionVisit,
    Verification,
)
from core.db.bulk_history import delete_with_history
from council.models import Comment, Decision, ProgramYear
from ops.loading.council import reopen_years


def remove_plans():
    """Delete the sample plans and their children; their years are in planning again. Gives (plans, file ids).

    What people added to a sample plan goes with it. The months of such a year are open again: nothing is left to lock.
    """
    plans = ActionPlan.objects.filter(Q(is_sample=True) | Q(year__is_sample=True))
    years = list(ProgramYear.objects.filter(plans__in=plans).distinct().order_by("year"))
    file_ids = remove_progress(plans) | remove_visits(plans) | remove_money(plans)
    for model in (BaselineTarget, BaselineActivity, BaselineWords):
        model.ever.filter(baseline__plan__in=plans).erase_sample()
    Baseline.ever.filter(plan__in=plans).erase_sample()
    sample_decisions = Q(decision__is_sample=True) & ~Q(decision__state=Decision.State.ADOPTED)
    delete_with_history(PlanProposal.objects.filter(Q(plan__in=plans) | sample_decisions))
    PlanProposal.history.filter(plan__in=plans).delete()
    Funding.objects.filter(sample_decisions).update(decision=None, row_version=F("row_version") + 1)
    MonthLock.objects.filter(year__in=years).erase_sample()
    delete_with_history(Activity.objects.filter(plan__in=plans))
    delete_with_history(Indicator.objects.filter(plan__in=plans))
    Comment.objects.filter(topic__in=[plan_key(pk) for pk in plans.values_list("pk", flat=True)]).delete()
    count = plans.count()
    delete_with_history(plans)
    reopen_years(years)
    return count, file_ids


def remove_progress(plans):
    """Entries and readings with verdicts and evidence, what lead institutions sent. Gives the ids of their files."""
    entries = ProgressEntry.objects.filter(activity__plan__in=plans)
    readings = IndicatorReading.objects.filter(indicator__plan__in=plans)
    of_these = Q(entry__in=entries) | Q(reading__in=readings)
    evidence = Evidence.objects.filter(of_these)
    file_ids = set(evidence.values_list("file_id", flat=True))
    file_ids |= set(evidence.exclude(thumbnail=None).values_list("thumbnail_id", flat=True))
    sent = LeadReport.objects.filter(Q(activity__plan__in=plans) | Q(indicator__plan__in=plans))
    file_ids |= set(sent.filter(file__isnull=False).values_list("file_id", flat=True))
    sent.delete()
    evidence.delete()
    Verification.objects.filter(of_these).erase_sample()
    readings.erase_sample()
    entries.erase_sample()
    return file_ids


def remove_visits(plans):
    """Visits that saw sample plans only; a visit to others stays without the sample's. Gives the ids of their files."""
    seen = SupervisionVisit.ever.filter(plans__in=plans)
    others = ActionPlan.objects.exclude(pk__in=plans)
    mixed = set(SupervisionVisit.ever.filter(plans__in=others).values_list("pk", flat=True))
    SupervisionVisit.plans.through.objects.filter(supervisionvisit__in=mixed, actionplan__in=plans).delete()
    visits = SupervisionVisit.ever.filter(pk__in=set(seen.values_list("pk", flat=True)))
    file_ids = set(visits.filter(file__isnull=False).values_list("file_id", flat=True))
    visits.erase_sample()
    return file_ids


def remove_money(plans):
    """Commitments to sample plans with their payments and reversals. Gives the ids of the receipts."""
    payments = Payment.objects.filter(funding__plan__in=plans)
    file_ids = set(payments.filter(file__isnull=False).values_list("file_id", flat=True))
    former = FormerReceipt.objects.filter(payment__in=payments)
    file_ids.update(former.exclude(file=None).values_list("file_id", flat=True))
    former.erase_sample()
    PaymentReversal.objects.filter(payment__in=payments).erase_sample()
    payments.erase_sample()
    delete_with_history(Funding.objects.filter(plan__in=plans))
    return file_ids
