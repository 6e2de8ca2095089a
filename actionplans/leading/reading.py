"""The plans that a person's institutions lead, with what is awaited of them today."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.waiting import Desk
from actionplans.desks.sheet import Block, Line, Sheet
from actionplans.models import ActionPlan, LeadReport, institutions_of
from actionplans.working_years import running_years
from council.models import Institution, ProgramYear
from persian.jalali import month_bounds, to_jalali, today

SENT_SHOWN = 3  # latest reports per activity


@dataclass
class LedPlan:
    """``due``: activities under way, what is past its last day first; ``later``: those that have not begun; ``done``:
    how many are complete, which ``finished`` lists.
    """

    block: Block
    due: list[Line] = field(default_factory=list)
    later: list[Line] = field(default_factory=list)
    done: int = 0
    finished: list[Line] = field(default_factory=list)

    @property
    def plan(self) -> ActionPlan:
        return self.block.plan

    def lines(self) -> list[Line]:
        return [*self.due, *self.later]


def own_pages(user: User) -> list[Desk]:
    """The page, for representatives of a plan's lead institution in a running year. One query."""
    plans = ActionPlan.objects.approved().not_stopped(today()).filter(year__state=ProgramYear.State.RUNNING)
    led = plans.filter(lead__in=institutions_of(user).values("pk"))
    return [Desk(_("Your institution’s plans"), reverse("actionplans:own"))] if led.exists() else []


def led_plans(institutions: list[Institution], user: User) -> list[LedPlan]:
    """Running plans of these institutions, the oldest year first. Seven queries for each running year."""
    keys = {institution.pk for institution in institutions}
    found = []
    for year in reversed(running_years()):
        sheet = Sheet(year, max(year.start, min(today(), year.end)), user=user)
        blocks = [block for block in sheet.blocks if block.plan.lead_id in keys and not block.is_stopped]
        found += [led_plan(block) for block in blocks]
    add_sent([line for plan in found for line in plan.lines()], keys)
    return found


def led_plan(block: Block) -> LedPlan:
    led = LedPlan(block)
    for line in block.lines:
        if line.is_done or (line.reported == 100 and not line.returned):  # complete, verified or not yet
            led.done += 1
            led.finished.append(line)
        else:
            (led.due if line.is_begun else led.later).append(line)
    led.due.sort(key=lambda line: (line.facts.finish, line.facts.number))
    return led


def add_sent(lines: list[Any], institutions: set[int]) -> None:
    """Each line gets ``sent``: what these institutions sent on it, the newest first; ``is_said``: whether they did so
    this month; ``is_late``. One query.
    """
    reports = LeadReport.objects.filter(activity__in=[line.pk for line in lines], institution__in=institutions)
    reports = reports.exclude(state=LeadReport.State.WITHDRAWN).select_related("sent_by", "file", "entry")
    by_activity = defaultdict(list)
    for report in reports.order_by("-pk"):
        by_activity[report.activity_id].append(report)
    day = today()
    since, _last = month_bounds(*to_jalali(day)[:2])
    for line in lines:
        line.sent = by_activity[line.pk][:SENT_SHOWN]
        line.is_said = any(localdate(report.sent_at) >= since for report in line.sent)
        line.is_late = line.facts.finish < day
