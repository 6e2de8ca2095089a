"""Findings in year planning: one that no plan addresses begins a plan, and a copied plan inherits its open ones."""

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils.translation import gettext_lazy as _

from accounts.models import User
from actionplans.models import ActionPlan
from actionplans.registries.beginnings import Beginning
from actionplans.services.drafts import Draft, write_drafts
from council.models import ProgramYear
from market.models import Finding, FindingPlan
from market.models.finding import IN_CLOSED_YEAR
from market.services.findings import link_plan, lock_finding, settle, unlink_plan


def beginning_of_plans() -> Beginning:
    return Beginning(
        _("Open findings"),
        "market.judge_finding",
        unremedied_gaps,
        plan_of_gap,
        free_gaps,
        inherit=inherit_findings,
        disinherit=disinherit_findings,
        links=lambda drafts: FindingPlan.objects.filter(plan__in=drafts),
    )


def unremedied_gaps() -> QuerySet[Finding]:
    """Gaps, and other findings whose plans have ended, that no plan addresses now, not even a draft."""
    drafts = FindingPlan.objects.filter(plan__approved_by=None).exclude(IN_CLOSED_YEAR)
    had_plan = Q(pk__in=FindingPlan.objects.values("finding"))
    rows = Finding.objects.public().filter(Q(kind=Finding.Kind.GAP) | had_plan).exclude(state=Finding.State.CLOSED)
    rows = rows.exclude(pk__in=Finding.objects.with_live_plan().values("pk"))
    return rows.exclude(pk__in=drafts.values("finding")).order_by("number")


@transaction.atomic
def inherit_findings(*, plan: ActionPlan, by: User) -> None:
    links = FindingPlan.objects.filter(plan=plan.copied_from_id).exclude(finding__links__plan=plan)
    for link in links.select_related("finding").order_by("finding_id"):
        if lock_finding(link.finding).is_open:
            link_plan(finding=link.finding, plan=plan, by=by, note=link.note, is_inherited=True)


@transaction.atomic
def disinherit_findings(*, plan: ActionPlan, by: User) -> None:
    for link in plan.finding_links.order_by("finding_id"):
        drop_inherited(link, by)


def drop_inherited(link: FindingPlan, by: User) -> None:
    """Also from the later years that inherited it in turn. A finding that was closed on this plan's report stays."""
    is_inherited = link.is_inherited
    if is_inherited is None:  # not recorded: an inherited link is an exact copy
        is_inherited = link.finding.links.filter(plan=link.plan.copied_from_id, note=link.note).exists()
    finding = lock_finding(link.finding)
    proof = finding.closing_entry or finding.closing_reading
    if not is_inherited or (proof and proof.plan == link.plan):
        return
    for later in finding.links.filter(plan__copied_from=link.plan):
        drop_inherited(later, by)
    if finding.is_open:
        unlink_plan(link=link, by=by)
    else:
        link.delete()
        settle(lock_finding(finding), by=by)


@transaction.atomic
def plan_of_gap(*, row: Finding, year: ProgramYear, by: User) -> ActionPlan:
    """Create a draft plan from the gap's text and sector, without weight or activities."""
    plan = ActionPlan(
        title=row.title,
        title_en=row.title_en,
        objective=row.text,
        objective_en=row.text_en,
        is_weight_blank=True,
        is_sample=row.is_sample,
    )
    [plan] = write_drafts(year=year, drafts=[Draft(plan, [row.section] if row.section else [])], by=by)
    link_plan(finding=row, plan=plan, by=by)
    return plan


@transaction.atomic
def free_gaps(*, plan: ActionPlan, by: User) -> None:
    """Unlink a dropped draft from its gaps."""
    for link in FindingPlan.objects.filter(plan=plan).select_related("finding"):
        if link.finding.is_open:
            unlink_plan(link=link, by=by)
        else:
            link.delete()
