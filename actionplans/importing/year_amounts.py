"""The part of an amount that belongs to the imported year, if its work also runs in another."""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from actionplans.importing.budgets import Amounts, Place, find_own_lines, group_by_row, locate, sum_pledged
from actionplans.importing.plans import ReadPlan
from actionplans.importing.small_amounts import PLAUSIBLE
from persian.amounts import read_rials
from persian.digits import localised
from persian.jalali import year_of
from persian.numbers import rial
from spreadsheets.importing.findings import place_of
from spreadsheets.importing.rows import ROW_ANSWER, Line
from spreadsheets.importing.spec import Missing
from spreadsheets.reading.columns import question_key

ALL = "all"
PART = "part"
NONE = "none"


def settle_year_amounts(plan: ReadPlan, year: int) -> None:
    """``year``: the one that the file's dates are in. Call it before the dates are cut to the year."""
    rows = group_by_row(dict(plan.fundings))
    for place in find_overlapping_rows(plan, rows, year):
        row = rows[place]
        line = next(iter(row))
        whole = sum_pledged(row.values())
        part = ask_for_year_amount(plan, line, whole, year)
        if part is None or part == whole:
            continue
        line.skip(_("%(amount)s of this row’s budget belongs to another year.") % {"amount": rial(whole - part)})
        scale_row(row, part)
        for total in (total for total in plan.totals if locate(total) == place):
            plan.totals[total] = plan.totals[total] * part // whole
    plan.fundings = [(line, funding) for line, funding in plan.fundings if funding.pledged]


def find_overlapping_rows(plan: ReadPlan, rows: dict[Place, Amounts], year: int) -> list[Place]:
    """Return the rows whose money pays for work in another year: their own, their steps' or their whole plan's."""
    overlapping = {
        locate(line)
        for first, activity in plan.activities
        if any(day and year_of(day) != year for day in (activity.start, activity.finish))
        for line in (first, *first.continuations)
    }
    has_unfunded_work = bool(overlapping - rows.keys()) or any(not line.has("amount") for line in plan.other_years)
    for row in reversed([money.row for money in plan.money]):
        if not overlapping.isdisjoint(map(locate, row.steps)):
            overlapping.add(locate(row.line))
    if has_unfunded_work:
        # A plan's budget is often written once, beside its first activity.
        overlapping.update(rows if len(rows) == 1 else map(locate, find_own_lines(plan, dict(plan.fundings))))
    return [place for place in rows if place in overlapping]


def ask_for_year_amount(plan: ReadPlan, line: Line, whole: int, year: int) -> int | None:
    """Return the rials that belong to the year, or None while that is being asked."""
    facts = {"work": (line.text("activity") or plan.title)[:200], "amount": rial(whole), "year": localised(year)}
    title = _("The work on “%(work)s” also runs in another year. How much of its %(amount)s is for %(year)s?") % facts
    answer = line.decide(
        "year_amount",
        title,
        {ALL: _("all of it"), PART: _("a part: enter it on the next page"), NONE: _("none of it")},
        for_all=_("For all amounts whose work also runs in another year"),
    )
    if answer != PART:
        return {ALL: whole, NONE: 0}.get(answer)
    key = ROW_ANSWER + question_key("year_part", line.sheet.name, str(line.row))
    typed = line.answers.values.get(key, "")
    hint = _("Enter the amount in rials, from %(least)s to %(most)s.")
    least = PLAUSIBLE if whole > PLAUSIBLE else 1  # so that 120 is not taken for rials in a file of millions
    hint %= {"least": rial(least), "most": rial(whole)}
    try:
        part: int = read_rials(typed) or 0
    except ValidationError as refusal:
        part = 0
        hint = refusal.messages[0]
    if least <= part <= whole:
        return part
    line.checked.ask(Missing(key, f"{place_of(line.sheet.name, [line.row])}: {title}", hint=hint, said=typed))
    return None


def scale_row(row: Amounts, part: int) -> None:
    """Lower the row's shares in proportion, so that they add up to exactly ``part``."""
    whole = sum_pledged(row.values())
    for funding in row.values():
        share = funding.pledged * part // whole
        whole -= funding.pledged
        part -= share
        funding.pledged = share
