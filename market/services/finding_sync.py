"""Keeps a finding's state and its "addressed since" date in step with the plans and decisions they follow from."""

from collections.abc import Iterator

from django.db import transaction
from django.db.models import Prefetch, Q
from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Decision
from council.registries.redating import DateChange
from market.models import Finding, FindingPlan
from market.services.findings import FOLLOWING_PLANS, expected_since, lock_finding, settle
from persian.jalali import format_day
from post.tasks.failed_jobs import do_each


def findings_of(decision: Decision) -> list[Finding]:
    plans = Q(plan__in=decision.plan_proposals.values("plan")) | Q(plan__approved_by=decision)
    linked = FindingPlan.objects.filter(plans | Q(plan__stopped_by=decision)).values("finding")
    return list(Finding.objects.filter(pk__in=linked, state__in=FOLLOWING_PLANS).order_by("pk"))


def undo_decision(decision: Decision, by: User, why: str) -> None:
    """Effects are undone in reverse order, so the plans still show what the revoked decision did to them."""
    for finding in findings_of(decision):
        settle(lock_finding(finding), by=by, why=why, without=decision)


def follow_date(change: DateChange) -> Iterator[str]:
    """Runs after the plans have followed the corrected date."""
    for finding in findings_of(change.decision):
        before = finding.addressed_on
        after = settle(lock_finding(finding), by=change.by, why=change.reason).addressed_on
        if after and after != before:
            text = _("Finding %(finding)s is now marked as addressed from %(day)s.")
            yield text % {"finding": finding, "day": format_day(after)}
        elif after != before:
            yield _("Finding %(finding)s is no longer addressed by a plan.") % {"finding": finding}


def sync_findings() -> None:
    """Scheduled job: a plan has stopped, its year was closed or reopened, or an earlier release left a wrong state."""
    links = Prefetch("links", FindingPlan.objects.select_related("plan__approved_by", "plan__year"))
    findings = Finding.objects.filter(state__in=FOLLOWING_PLANS, pk__in=FindingPlan.objects.values("finding"))
    stale = [row.pk for row in findings.prefetch_related(links) if is_stale(row)]
    if stale:
        do_each("findings and their plans", Finding.objects.filter(pk__in=stale), sync_finding)


def is_stale(finding: Finding) -> bool:
    return bool(expected_since(finding, finding.links.all()) != finding.addressed_on)


@transaction.atomic
def sync_finding(finding: Finding) -> None:
    settle(lock_finding(finding), by=None)
