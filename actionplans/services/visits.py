"""Recording the supervisor's visits."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _

from actionplans.models import ActionPlan, SupervisionVisit, VisitWithdrawal
from actionplans.services.funding import kept
from actionplans.services.progress import RECORDED, hold_year
from actionplans.services.returns import required_reason
from filing.services import record_change
from persian import clock


@transaction.atomic
def record_visit(*, year, visited_on, plans, findings, by, findings_en="", file=None, is_file_public=False):
    """Record a visit to approved plans of a running year; ``file``: an upload or a stored file.

    Raises ValidationError keyed by field. Not guarded against being sent twice: that is the page's.
    """
    hold_year(year.pk)
    visit = SupervisionVisit(
        year=type(year).objects.get(pk=year.pk),
        visited_on=visited_on,
        findings=findings,
        findings_en=findings_en,
        is_file_public=is_file_public,
        by=by,
        at=clock.now(),
    )
    visit.full_clean()
    seen = seen_plans(year, plans)
    visit.file = kept(file, by)
    visit.save(force_insert=True)
    visit.plans.set(seen)
    record_change(visit, by=by, old="", new=RECORDED)
    return visit


@transaction.atomic
def withdraw_visit(*, visit, reason, by):
    """Mark a visit as entered by mistake. Verdicts given at it stay. Raises ValidationError."""
    hold_year(visit.year_id)
    if not VisitWithdrawal.objects.get_or_create(visit_id=visit.pk)[1]:
        raise ValidationError(_("This has already been withdrawn."), code="undone")
    record_change(visit, by=by, old=RECORDED, new="withdrawn", why=required_reason(reason))


@transaction.atomic
def restore_visit(*, visit, reason, by):
    """Undo a withdrawal, unless a plan of the visit is no longer approved. Raises ValidationError."""
    hold_year(visit.year_id)
    seen_plans(visit.year, visit.plans.all())
    if not VisitWithdrawal.objects.filter(visit=visit).delete()[0]:
        raise ValidationError(_("This visit has not been withdrawn."), code="standing")
    record_change(visit, by=by, old="withdrawn", new=RECORDED, why=required_reason(reason))


def seen_plans(year, plans):
    """The plans as they stand now: at least one, all of the year, all approved."""
    keys = {plan.pk for plan in plans}
    if not keys:
        raise ValidationError({"plans": _("Choose at least one plan.")})
    found = list(ActionPlan.objects.approved().filter(year=year, pk__in=keys).order_by("number"))
    if len(found) != len(keys):
        raise ValidationError({"plans": _("A visit must cover approved plans from a single year.")})
    return found
