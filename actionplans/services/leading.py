"""Submit, accept, dismiss and withdraw lead institutions' reports."""

from collections.abc import Iterable
from decimal import Decimal
from typing import Any

from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext as _

from accounts.models import User
from actionplans.models import (
    ActionPlan,
    Activity,
    Indicator,
    IndicatorReading,
    LeadReport,
    ProgressEntry,
    institutions_of,
)
from actionplans.models.leading import definition_of
from actionplans.notifications.letters import tell_passed_over, tell_reconsidered
from actionplans.services.year_rows import hold_year
from council.models import ProgramYear
from filing.models import StoredFile
from filing.services import move_row, record_change

State = LeadReport.State


@transaction.atomic
def send_lead_report(*, activity: Activity, text: str, percent: Any, by: User, file: StoredFile | None = None) -> Any:
    """Report on an activity of a running plan; ``percent`` is 0 to 100.

    Raises PermissionDenied unless ``by`` represents the plan's lead, and ValidationError by field. Not idempotent: the
    view guards against repeats.
    """
    hold_year(activity.plan.year_id)
    activity = Activity.objects.select_related("plan__year", "plan__lead").get(pk=activity.pk)
    return _submit(LeadReport(activity=activity, text=text, percent=percent, file=file), by)


@transaction.atomic
def send_lead_value(
    *, indicator: Indicator, value: Decimal, by: User, text: str = "", file: StoredFile | None = None
) -> LeadReport:
    """Like ``send_lead_report``, for an indicator. No reading exists until the facilitator accepts the value."""
    hold_year(indicator.plan.year_id)
    indicator = Indicator.objects.select_related("plan__year", "plan__lead").get(pk=indicator.pk)
    if indicator.is_removed or indicator.measure:
        raise ValidationError(_("This indicator was removed or is counted automatically."), code="closed")
    report = LeadReport(indicator=indicator, definition=definition_of(indicator), text=text, value=value, file=file)
    return _submit(report, by)


def _submit(report: LeadReport, by: User) -> LeadReport:
    plan = report.subject.plan
    if not institutions_of(by).filter(pk=plan.lead_id).exists():
        raise PermissionDenied(_("Only representatives of a plan’s lead institution can report on it."))
    if plan.current_state != ActionPlan.State.RUNNING:
        text = _("%(plan)s is %(state)s, so the facilitator is no longer collecting reports on it.")
        raise ValidationError(text % {"plan": plan, "state": plan.get_state_display()}, code="not running")
    report.institution = plan.lead
    report.sent_by = by
    report.full_clean()
    report.save(force_insert=True)
    record_change(report, by=by, old="", new=State.SENT)
    return report


@transaction.atomic
def take_over(*, reports: Iterable[LeadReport], entry: ProgressEntry | IndicatorReading, by: User) -> None:
    """Mark the reports as accepted into the entry or reading. Raises ValidationError if one was answered."""
    link: dict[str, Any] = {"entry" if isinstance(entry, ProgressEntry) else "reading": entry}
    for report in held(reports):
        require_waiting(report)
        move_row(report, State.TAKEN, by=by, answered_by=by, answered_at=timezone.now(), **link)


@transaction.atomic
def pass_over(*, report: LeadReport, answer: str, by: User) -> None:
    """Dismiss a report and send its author the reason. Raises ValidationError."""
    if not answer.strip():
        raise ValidationError({"answer": _("Write a reply telling the sender why.")}, code="answer")
    for row in held([report]):
        require_waiting(row)
        fields = {"answer": answer.strip(), "answered_by": by, "answered_at": timezone.now()}
        move_row(row, State.PASSED, by=by, why=answer.strip(), **fields)
        tell_passed_over(row)


def require_reconsiderable(report: LeadReport) -> None:
    if report.state != State.PASSED:
        raise ValidationError(_("Only a dismissed report can be reconsidered."), code="wrong_state")
    if report.subject.plan.year.state == ProgramYear.State.CLOSED:
        raise ValidationError(_("The year is closed. Reopen it first."), code="closed")


@transaction.atomic
def reconsider_lead_report(*, report: LeadReport, why: str, by: User) -> None:
    """Undo a dismissal, and tell the report's author. Raises ValidationError."""
    hold_year(report.subject.plan.year_id)
    for row in held([report]):
        require_reconsiderable(row)
        move_row(row, State.SENT, by=by, why=why, answer="", answered_by=None, answered_at=None)
        tell_reconsidered(row)


@transaction.atomic
def withdraw_lead_report(*, report: LeadReport, by: User) -> None:
    """Withdraw an unanswered report. Raises ValidationError."""
    for row in held([report]):
        require_waiting(row)
        move_row(row, State.WITHDRAWN, by=by)


def held(reports: Iterable[LeadReport]) -> list[LeadReport]:
    rows = LeadReport.objects.select_for_update(of=("self",)).filter(pk__in=[report.pk for report in reports])
    return list(rows.select_related("activity__plan__year", "institution", "sent_by").order_by("pk"))


def require_waiting(report: LeadReport) -> None:
    if report.state != State.SENT:
        text = _("The report from %(institution)s has since been answered (%(state)s). Check the row again.")
        words = {"institution": report.institution, "state": report.get_state_display()}
        raise ValidationError(text % words, code="answered")
