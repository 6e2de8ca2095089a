"""Match rows to approved activities. Titles decide, because a file's numbers need not be the portal's."""

from collections import defaultdict
from collections.abc import Iterable, Iterator

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from actionplans.domain.report_date import ReportDate
from actionplans.importing.references import PlanIndex, reference_text
from actionplans.importing.rows import PlanRow
from actionplans.importing.summaries import SUMMARY
from actionplans.models import ActionPlan, Activity
from persian.digits import localised
from persian.pairs import in_language
from persian.text import plain
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import Line
from spreadsheets.reading.columns import head_key


def label(row: ActionPlan | Activity) -> str:
    return f"{localised(row.number)}. {Truncator(in_language(row.title, row.title_en)).chars(120)}"


def choices(rows: Iterable[ActionPlan | Activity]) -> dict[str, str]:
    return {str(row.pk): label(row) for row in rows}


class ActivityIndex:
    """A row that fits no activity, or several, is asked about if it has progress."""

    def __init__(self, date: ReportDate) -> None:
        self.date = date
        self.plans = PlanIndex(date.plans.values())
        self.by_plan: dict[ActionPlan, list[Activity]] = defaultdict(list)
        self.by_title: dict[tuple[ActionPlan, str], list[Activity]] = defaultdict(list)
        for activity in date.activities.values():
            self.by_plan[activity.plan].append(activity)
            for key in {head_key(title) for title in (activity.title, activity.title_en) if title}:
                self.by_title[activity.plan, key].append(activity)

    def match(self, rows: list[PlanRow]) -> dict[Line, Activity]:
        """Pass the rows without progress too: they keep their place among equal titles."""
        groups: dict[tuple[ActionPlan, str], list[Line]] = defaultdict(list)
        for row in sorted(rows, key=lambda row: row.is_summary):
            if plan := self.find_plan(row):
                key = plan, "" if row.is_plan else head_key(row.line.text("activity"))
                if row.is_summary and len(self.by_title[key]) <= len(groups.get(key, ())):  # unless it was approved too
                    row.line.skip(SUMMARY)
                else:
                    groups[key].append(row.line)
        found: dict[Line, Activity] = {}
        itemised = {plan for plan, title in groups if title}
        for (plan, title), lines in groups.items():
            # A plan's own row stands for its only activity, unless the file lists that too.
            fitting = self.by_title[plan, title] if plan in itemised else self.by_plan[plan]
            if len(fitting) == 1:
                found |= dict.fromkeys(lines, fitting[0])
            elif not title:
                for line in (line for line in lines if line.has("progress")):
                    line.skip(_("The row names no activity. A plan’s progress is calculated from its activities."))
            else:
                found.update(tell_apart(lines, fitting) or self.ask(lines, fitting or self.by_plan[plan]))
        return found

    def find_plan(self, row: PlanRow) -> ActionPlan | None:
        line = row.line
        titles = self.plans.by_title
        numbered = self.plans.by_number.get(row.number or 0, set())
        titled = titles.get(head_key(line.text("plan_title"))) or titles.get(head_key(row.title), set())
        fitting = (titled & numbered or titled) if titled or row.title else numbered
        if len(fitting) == 1:
            return next(iter(fitting))
        text = reference_text(localised(row.number or ""), row.title)
        asking = line if line.has("progress") else line.quiet()
        answer = asking.known("plan_title", text, {}, choices(self.date.plans.values()).items(), _("skip these rows"))
        return self.date.plans[int(answer)] if answer else None

    def ask(self, lines: list[Line], activities: list[Activity]) -> Iterator[tuple[Line, Activity]]:
        offered = choices(activities).items()
        for line in (line for line in lines if line.has("progress")):
            text = reference_text(place_of(line.sheet.name, [line.row]), line.text("activity"))
            if answer := line.known("activity", text, {}, offered):
                yield line, self.date.activities[int(answer)]


def tell_apart(lines: list[Line], activities: list[Activity]) -> list[tuple[Line, Activity]]:
    """Pair rows and activities of one title by their numbers, or by their order if the file has them all."""
    by_number = {str(activity.number): activity for activity in activities}
    numbers = [plain(line.text("activity_number")) for line in lines]
    if len(by_number.keys() & numbers) == len(lines):
        return [(line, by_number[number]) for line, number in zip(lines, numbers, strict=True)]
    if len(lines) != len(activities):
        return []
    for line in lines:
        line.warn(_("The plan has several activities with this title. The rows are matched to them in order."))
    return list(zip(lines, activities, strict=True))
