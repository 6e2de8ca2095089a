"""One plan's chapter of the action-plan document. Empty columns and sections are pruned afterwards."""

from collections.abc import Iterator
from decimal import Decimal

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from actionplans.models.indicator import Indicator, describe_target
from documents.cells import Cell, beside, quiet, stacked, strong
from editions.documents.outputs.report.parts import chapter, heading, table, words
from editions.documents.outputs.report.pruning import is_blank
from editions.documents.plans.formatting import Block, Formatter, estimate_lines
from editions.documents.plans.values import ActivityRow, Effect, PlanRow
from persian.jalali import month_bounds, to_jalali
from persian.numbers import with_percent_sign
from persian.ordering import by_name

MONTHS = range(1, 13)
LONGEST_CELL = 4  # lines
WORK = "×"
MILESTONE = "◊"


def plan_blocks(row: PlanRow, formatter: Formatter) -> Iterator[Block]:
    yield chapter(formatter.plan_name(row, is_short=False))
    if objective := formatter.text(row.plan.objective, row.plan.objective_en):
        yield words(objective)
    yield _facts(row, formatter)
    if not _is_its_own_activity(row):
        yield heading(_("Activities"))
        yield _activities(row, formatter)
        yield from _long_deliverables(row, formatter)
    if not all(activity.is_undated for activity in row.activities):
        yield heading(_("Schedule"))
        yield from _schedule(row, formatter)
    yield heading(_("Indicators"))
    yield _indicators(row, formatter)
    yield heading(_("Budget"))
    yield formatter.budget_table(_("Funder"), [(formatter.name(line.funding.institution), line) for line in row.budget])


def _facts(row: PlanRow, formatter: Formatter) -> Block:
    plan = row.plan
    findings = [
        beside(
            quiet(f"{capfirst(one.get_kind_display())}:"),
            formatter.text(one.title, one.title_en),
            formatter.sample(one),
        )
        for one in row.findings
    ]
    facts = [
        [_("Lead institution"), formatter.name(plan.lead)],
        [_("Partners"), formatter.names(sorted(plan.partners.all(), key=by_name))],
        [_("Sectors"), formatter.names(plan.sections.all())],
        [_("Findings addressed"), stacked(*findings)],
        [_("Weight"), with_percent_sign(formatter.words.figure(row.weight), formatter.words.language)],
        [_("Decisions"), stacked(*_decisions(row, formatter))],
    ]
    return {"kind": "facts", "rows": [fact for fact in facts if not is_blank(fact[1])]}


def _decisions(row: PlanRow, formatter: Formatter) -> Iterator[Cell]:
    """Numbers and dates only, which are public even while a decision is confidential."""
    sentences = {
        Effect.APPROVED: _("Approved by decision %(number)s of %(day)s"),
        Effect.AMENDED: _("Amended by decision %(number)s of %(day)s"),
        Effect.FUNDED: _("Budget approved by decision %(number)s of %(day)s"),
        Effect.STOPPED: _("Stopped from %(stop)s by decision %(number)s of %(day)s"),
    }
    for decision, effect in row.decisions:
        number = formatter.words.digits(decision.corrected_number or decision.number)
        values = {
            "number": f"\u2066{number}\u2069",
            "day": formatter.words.day(decision.adopted_on),
            "stop": formatter.words.day(row.plan.stopped_on),
        }
        yield beside(sentences[effect] % values, formatter.sample(decision))
        yield quiet(decision.paper_note)
        if decision.is_paper_approval and row.corrected_on:
            text = _("The office corrected its copy of the paper minutes on %(day)s")
            yield quiet(text % {"day": formatter.words.day(row.corrected_on)})


def _is_its_own_activity(row: PlanRow) -> bool:
    """A plan that is approved without activities gets itself as one, and a table of that would say nothing."""
    if len(row.activities) != 1:
        return False
    only = row.activities[0]
    has_details = any(only.deliverable) or only.responsible or not only.is_undated
    return only.facts.title == row.plan.title and not has_details


def _activities(row: PlanRow, formatter: Formatter) -> Block:
    block: Block = table(
        [_("Activity"), _("Done when"), _("Start"), _("Finish"), _("Weight (%)")],
        [1, 1, 0, 0, 0],
        [_activity(activity, formatter) for activity in row.activities],
    )
    return block


def _activity(activity: ActivityRow, formatter: Formatter) -> list[Cell]:
    facts = activity.facts
    deliverable = formatter.text(*activity.deliverable)
    responsible = activity.responsible and beside(quiet(_("Responsible:")), formatter.text(activity.responsible))
    return [
        stacked(formatter.numbered(facts.number, formatter.text(facts.title, facts.title_en)), responsible),
        quiet(_("See below the table")) if _is_long(deliverable) else deliverable,
        _("On approval") if activity.starts_on_approval else formatter.short_day(facts.start),
        formatter.short_day(facts.finish),
        formatter.number(facts.weight),
    ]


def _long_deliverables(row: PlanRow, formatter: Formatter) -> Iterator[Block]:
    """As paragraphs, because a table row cannot continue on the next page."""
    for activity in row.activities:
        deliverable = formatter.text(*activity.deliverable)
        if _is_long(deliverable):
            number = formatter.words.digits(activity.facts.number)
            yield words(strong(_("Activity %(number)s is done when:") % {"number": number}))
            yield words(deliverable)


def _is_long(cell: Cell) -> bool:
    return estimate_lines(cell) > LONGEST_CELL


def _schedule(row: PlanRow, formatter: Formatter) -> Iterator[Block]:
    if notes := list(_schedule_notes(row.activities, formatter)):
        yield words(quiet(" ".join(notes))) | {"with_next": True}
    yield {
        "kind": "schedule",
        "head": [_("Activity"), *(_month(month, formatter) for month in MONTHS)],
        "rows": [
            [formatter.numbered(one.facts.number, formatter.short_title(one.facts)), *_marks(one)]
            for one in row.activities
        ],
    }


def _month(month: int, formatter: Formatter) -> str:
    """English dates are Gregorian, so there a month also gives its last day."""
    name: str = formatter.words.month(month)
    if not formatter.words.is_english:
        return name
    _first, last = month_bounds(formatter.document.year.year, month)
    return f"{name[:3]}\n{formatter.words.month_end(last)}"


def _marks(activity: ActivityRow) -> list[str]:
    if activity.is_undated:
        return [""] * len(MONTHS)
    _year, first, _day = to_jalali(activity.facts.start)
    _year, last, _day = to_jalali(activity.facts.finish)
    if activity.facts.is_milestone:
        return [MILESTONE if month == last else "" for month in MONTHS]
    return [WORK if first <= month <= last else "" for month in MONTHS]


def _schedule_notes(activities: list[ActivityRow], formatter: Formatter) -> Iterator[str]:
    if formatter.words.is_english:
        yield _("Iranian months, each with its last day.")
    if any(one.facts.is_milestone for one in activities):
        yield _("%(mark)s marks a milestone.") % {"mark": MILESTONE}
    if any(one.is_undated for one in activities):
        yield _("An activity without marked months runs until the end of the year.")
    if any(one.starts_on_approval and not one.is_undated for one in activities):
        yield _("Where work starts on approval, its first month is an estimate.")


def _indicators(row: PlanRow, formatter: Formatter) -> Block:
    rows = [
        [
            formatter.text(indicator.title, indicator.title_en),
            formatter.text(indicator.unit, indicator.unit_en),
            formatter.number(indicator.baseline_value),
            _target(indicator, target, formatter),
        ]
        for indicator, target in row.targets
    ]
    block: Block = table([_("Indicator"), _("Unit"), _("Starting value"), _("Target")], [3, 1, 0, 0], rows)
    return block


def _target(indicator: Indicator, target: Decimal, formatter: Formatter) -> Cell:
    if indicator.direction == Indicator.Direction.DOWN:
        return describe_target(formatter.words.figure(target), indicator.direction)
    return formatter.number(target)
