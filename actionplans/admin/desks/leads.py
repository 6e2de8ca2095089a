"""The monthly round by lead institution: what each still owes, and the reminder that asks for it."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from functools import cached_property

from django.db.models import Exists, OuterRef
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.admin.desks.progress_groups import PlanRow
from actionplans.forms.desks.lead_contact import LeadContactForm
from actionplans.models import Indicator
from council.models import Institution, ProgramYear
from persian.digits import localised
from persian.jalali import format_day, month_name, to_jalali
from persian.numbers import number


@dataclass
class Lead:
    """``institution`` is None for the plans without a lead. ``day`` lies in the month being collected."""

    institution: Institution | None
    rows: list[PlanRow]
    day: dt.date
    has_indicators: bool = False  # that are not counted automatically

    @property
    def missing(self) -> list[PlanRow]:
        return [row for row in self.rows if row.to_ask or row.returned]

    @property
    def has_sheet(self) -> bool:
        return self.has_indicators or any(not line.is_finished for row in self.rows for line in row.lines)

    @cached_property
    def contact_form(self) -> LeadContactForm | None:
        return LeadContactForm(institution=self.institution) if self.institution else None

    @cached_property
    def reminder(self) -> str:
        """A text for a messenger; empty if there is nobody to ask, or nothing to ask for."""
        if self.institution is None or not self.missing:
            return ""
        name = self.institution.contact_person
        request = _("We are collecting the progress reports for %(month)s (up to %(day)s). We still need:")
        lines = [
            _("Hello %(name)s,") % {"name": name} if name else _("Hello,"),
            request % {"month": month_name(to_jalali(self.day)[1]), "day": format_day(self.day)},
            *map(reminder_line, sorted(self.missing, key=lambda row: row.plan.number)),
            _("Please fill in the attached sheet and send it back. Thank you."),
        ]
        return "\n".join(lines)


def reminder_line(row: PlanRow) -> str:
    counts = [
        (ngettext("%(count)s activity to report", "%(count)s activities to report", row.to_ask), row.to_ask),
        (ngettext("%(count)s report to correct", "%(count)s reports to correct", len(row.returned)), len(row.returned)),
    ]
    missing = _(", ").join(text % {"count": number(count)} for text, count in counts if count)
    facts = {"number": localised(row.plan.number), "title": row.title, "missing": missing}
    return _("• Plan %(number)s, “%(title)s”: %(missing)s") % facts


def group_by_lead(rows: list[PlanRow], year: ProgramYear, day: dt.date) -> list[Lead]:
    """Leads who owe a report come first, and plans without a lead last. Otherwise the rows keep their order.

    A plan stands under today's lead, who is the one to ask, even if it had another on ``day``. One query.
    """
    by_hand = Indicator.objects.current().filter(plan=OuterRef("pk"), measure="")
    plans = year.plans.select_related("lead").annotate(has_indicators=Exists(by_hand)).in_bulk()
    by_lead = defaultdict(list)
    measuring = set()
    for row in rows:
        plan = plans[row.plan.pk]
        by_lead[plan.lead].append(row)
        if plan.has_indicators and not plan.is_stopped_on(day):
            measuring.add(plan.lead)
    groups = [Lead(institution, led, day, institution in measuring) for institution, led in by_lead.items()]
    return sorted(groups, key=lambda lead: (lead.institution is None, not lead.missing))


def list_other_contacts(leads: list[Lead], day: dt.date) -> list[Lead]:
    """Institutions with a contact but no plan in the list, so that it can still be erased. One query."""
    listed = [lead.institution.pk for lead in leads if lead.institution]
    others = Institution.objects.exclude(contact_person="", contact_phone="").exclude(pk__in=listed)
    return [Lead(institution, [], day) for institution in others.order_by("sort_text")]
