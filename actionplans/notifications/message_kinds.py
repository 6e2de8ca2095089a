"""The kinds of message about plans, each with the check that runs just before it is sent."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from accounts.domain import roles
from actionplans.domain.awaited import awaiting_word
from actionplans.models import LeadReport, institutions_of
from core import governance
from council.models import ProgramYear
from persian.jalali import month_bounds, to_jalali, today
from post import kinds

REMINDED = [roles.SUPERVISOR, roles.FACILITATOR]


def still_speaks_for_lead(message: Any) -> bool:
    own = institutions_of(message.owner).values("pk")
    return bool(LeadReport.objects.filter(pk=message.about_id, institution__in=own).exists())


def report_is_still_awaited(message: Any) -> bool:
    """The month is not over, and the recipient's institution still owes a report."""
    year, month, _day = to_jalali(today())
    awaited = awaiting_word(today(), since=month_bounds(year, month)[0])
    own = awaited.filter(plan__lead__in=institutions_of(message.owner).values("pk"))
    return bool(message.facts["month"] == month and own.exists())


def visit_is_still_due(message: Any) -> bool:
    """The year still runs, no visit was recorded meanwhile, and the recipient still has the role."""
    years = ProgramYear.objects.filter(pk=message.about_id, state=ProgramYear.State.RUNNING)
    return bool(
        years.exclude(visits__pk__gt=message.facts["newest_visit"]).exists()
        and message.owner.groups.filter(name__in=REMINDED).exists()
        and not governance.handed_over_on()
    )


PASSED_OVER = kinds.register(
    "plans.passed_over", _("Reply to a lead institution's report"), check=still_speaks_for_lead
)
MONTHLY_REQUEST = kinds.register(
    "plans.monthly_request", _("Monthly request for a progress report"), check=report_is_still_awaited
)
VISIT_DUE = kinds.register(
    "plans.visit_due", _("Supervision visit reminder"), staff_readable=True, check=visit_is_still_due
)
