"""The plans that a person's institutions lead, with what is awaited of them today."""

import datetime as dt
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.waiting import Desk
from actionplans.admin.desks.indicators import IndicatorLine, indicator_lines
from actionplans.admin.desks.sheet import Block, Line, Sheet, default_day, open_days
from actionplans.domain.working_years import running_years
from actionplans.models import ActionPlan, LeadReport, Verification, institutions_of
from actionplans.notifications.letters import is_reminder_day
from actionplans.views.leading.forms import prefix_of
from council.models import Institution, ProgramYear
from filing.withholding import Withheld
from persian.jalali import month_bounds, month_name, to_jalali, today

SENT_SHOWN = 3  # latest reports per activity


@dataclass
class LedPlan:
    """``due``: activities under way, what is past its last day first; ``later``: those that have not begun; ``done``:
    how many are complete, which ``finished`` lists. ``collected``: the end of the month being collected.
    """

    block: Block
    collected: dt.date | None
    due: list[Line] = field(default_factory=list)
    later: list[Line] = field(default_factory=list)
    done: int = 0
    finished: list[Line] = field(default_factory=list)
    indicators: list[IndicatorLine] = field(default_factory=list)

    @property
    def plan(self) -> ActionPlan:
        return self.block.plan

    @property
    def collected_month(self) -> str:
        return month_name(to_jalali(self.collected)[1]) if self.collected else ""

    def lines(self) -> list[Line]:
        return [*self.due, *self.later]

    def open_rows(self) -> list[Any]:
        """The activities and indicators that take an update."""
        return [*self.lines(), *(line for line in self.indicators if not line.indicator.measure)]

    @property
    def has_typed_later(self) -> bool:
        return any(line.form and line.form.is_bound for line in self.later)


def own_pages(user: User) -> list[Desk]:
    """The page, for representatives of a plan's lead institution in a running year. One query."""
    plans = ActionPlan.objects.approved().not_stopped(today()).filter(year__state=ProgramYear.State.RUNNING)
    led = plans.filter(year__reopened_at=None, lead__in=institutions_of(user).values("pk"))
    return [Desk(_("Your institution’s plans"), reverse("actionplans:own"))] if led.exists() else []


def led_plans(institutions: list[Institution], user: User) -> list[LedPlan]:
    """Running plans of these institutions, the oldest year first. Fixed queries for each running year."""
    keys = {institution.pk for institution in institutions}
    found = []
    for year in reversed(running_years()):
        sheet = Sheet(year, max(year.start, min(today(), year.end)), user=user, with_sent=False)
        blocks = [block for block in sheet.blocks if block.plan.lead_id in keys and not block.is_stopped]
        collected = collected_day(year)
        found += [led_plan(block, collected) for block in blocks]
    by_plan = {led.plan: led for led in found}
    for line in indicator_lines(list(by_plan), today()):
        if not line.indicator.is_removed:
            by_plan[line.indicator.plan].indicators.append(line)
    add_sent(found, keys)
    mask_reasons(found, user)
    return found


def mask_reasons(plans: list[LedPlan], user: User) -> None:
    """A lead institution reads a withheld reason for a return as the public does."""
    lines: list[Any] = [line for plan in plans for line in (*plan.block.lines, *plan.indicators)]
    returned = [line.returned for line in lines if line.returned]
    verdicts = [{"pk": row["return_id"], "reason": row["why"]} for row in returned]
    for row, verdict in zip(returned, Withheld(user).mask_values(Verification, verdicts), strict=True):
        row["why"] = verdict["reason"]


def collected_day(year: ProgramYear) -> dt.date | None:
    """The end of the month that “Record progress” opens on, or that the reminder asks for; None if that is closed."""
    spans = open_days(year)
    is_reminded = is_reminder_day(today()) and today() <= year.end
    day = today() if is_reminded else default_day(year, spans)
    is_open = any(first <= day <= last for first, last in spans)
    return month_bounds(*to_jalali(day)[:2])[1] if is_open else None


def led_plan(block: Block, collected: dt.date | None) -> LedPlan:
    led = LedPlan(block, collected)
    for line in block.lines:
        if line.is_done or (line.reported == 100 and not line.returned):  # complete, verified or not yet
            led.done += 1
            led.finished.append(line)
        else:
            (led.due if line.is_begun else led.later).append(line)
    led.due.sort(key=lambda line: (line.facts.finish, line.facts.number))
    return led


def add_sent(plans: list[LedPlan], institutions: set[int]) -> None:
    """Each line gets ``sent``: what these institutions sent on it, the newest first; ``is_said``: whether they did so
    this month; ``is_late``. One query.
    """
    lines: list[Any] = [line for plan in plans for line in plan.lines()]
    indicators = [row for plan in plans for row in plan.indicators]
    listed = Q(activity__in=[line.pk for line in lines]) | Q(indicator__in=[row.indicator for row in indicators])
    reports = LeadReport.objects.filter(listed, institution__in=institutions).exclude(state=LeadReport.State.WITHDRAWN)
    by_row = defaultdict(list)
    for report in reports.select_related("sent_by", "file", "entry", "indicator", "reading").order_by("-pk"):
        by_row[report.row_prefix].append(report)
    for row in indicators:
        row.sent = by_row[prefix_of(row)][:SENT_SHOWN]
    day = today()
    since, _last = month_bounds(*to_jalali(day)[:2])
    for line in lines:
        line.sent = by_row[prefix_of(line)][:SENT_SHOWN]
        line.is_said = any(localdate(report.sent_at) >= since for report in line.sent)
        line.is_late = line.facts.finish < day
