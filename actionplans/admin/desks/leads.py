"""The monthly round by lead institution: what each still owes, and the reminder that asks for it."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass
from functools import cached_property

from django.db.models import F, FilteredRelation, Q
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from actionplans.admin.desks.progress_groups import PlanRow
from actionplans.forms.desks.lead_contact import LeadContactForm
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

    @property
    def missing(self) -> list[PlanRow]:
        return [row for row in self.rows if row.to_ask or row.returned]

    @property
    def has_sheet(self) -> bool:
        has_unfinished_work = any(not line.is_finished for row in self.rows for line in row.lines)
        return has_unfinished_work or any(row.takes_readings for row in self.rows)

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

    A plan stands under today's lead, who is the one to ask, even if it had another on ``day``. An institution with a
    contact is returned even without rows, so that the contact can still be erased. One query.
    """
    of_year = FilteredRelation("led_plans", condition=Q(led_plans__year=year))
    institutions = Institution.objects.annotate(led=of_year, led_id=F("led__pk")).order_by("sort_text")
    has_contact = ~Q(contact_person="", contact_phone="")
    found = list(institutions.filter(Q(led_id__isnull=False) | has_contact))
    leads = {institution.led_id: institution for institution in found}
    by_lead: dict[Institution | None, list[PlanRow]] = defaultdict(list)
    for row in rows:
        by_lead[leads.get(row.plan.pk)].append(row)
    for institution in found:
        if institution.contact_person or institution.contact_phone:
            by_lead.setdefault(institution, [])
    groups = [Lead(institution, led, day) for institution, led in by_lead.items()]
    return sorted(groups, key=lambda lead: (lead.institution is None, not lead.missing))
