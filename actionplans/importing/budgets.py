"""Count a plan's budget once, although a file may repeat it on several rows or restate it on another sheet."""

from collections import Counter, defaultdict
from collections.abc import Hashable

from django.utils.translation import gettext as _

from actionplans.importing.activity_rows import TIMING
from actionplans.importing.columns import MEASURED
from actionplans.importing.plans import ReadPlan
from actionplans.models import Funding
from actionplans.services.drafts import pledge_key
from spreadsheets.importing.rows import Line
from spreadsheets.reading.columns import head_key

Amounts = dict[Line, Funding]


def skip_repeated_budgets(plan: ReadPlan) -> None:
    """Leave out the amounts that other rows already give, and list their rows in the preview."""
    amounts = drop_indicator_repeats(dict(plan.fundings))
    own_lines = {row.line for row in plan.own_rows if row.is_plan or is_indicator_row(row.line)}
    counted = drop_restated_totals(amounts, own_lines)
    for line, _funding in plan.fundings:
        if line not in counted:
            line.skip(_("Another row already gives this plan’s budget, so this amount is ignored."))
    plan.fundings = [(line, funding) for line, funding in plan.fundings if line in counted]
    warn_of_possible_repeats(dict(plan.fundings), own_lines)


def skip_stored_budget(plan: ReadPlan) -> None:
    """A draft keeps the pledges that a file does not replace, so the same budget in other lines would be added."""
    if plan.there is None or not plan.fundings:
        return
    stored = list(plan.there.fundings.filter(decision=None))
    new = [funding for _line, funding in plan.fundings]
    if Counter(map(pledge_key, stored)) <= Counter(map(pledge_key, new)):
        return
    if restates(new, stored) or restates(stored, new):
        for line, _funding in plan.fundings:
            line.skip(_("The draft already has a budget with the same total, so this amount is ignored."))
        plan.fundings = []
    else:
        plan.line.warn(_("The draft also keeps its budget lines that are not in the file, so check its total."))


def is_indicator_row(line: Line) -> bool:
    """An amount beside an activity is that activity's, even if the row has an indicator too."""
    return line.sheet.kind == MEASURED.name or (line.has("indicator") and not line.has("activity"))


def funding_key(funding: Funding) -> Hashable:
    return funding.institution_id, funding.kind, funding.pledged, head_key(funding.subject)


def drop_indicator_repeats(amounts: Amounts) -> Amounts:
    """An activity that is listed again for its next indicator has the same title and dates."""
    budget_sheets = {line.sheet.name for line in amounts if not is_indicator_row(line)}
    earlier: dict[Hashable, set[Hashable]] = defaultdict(set)
    counted = {}
    for line, funding in amounts.items():
        activity = (head_key(line.text("activity")), *(str(line.cells.get(name)) for name in TIMING))
        with_same_amount = earlier[funding_key(funding)]
        if is_indicator_row(line):
            is_on_another_sheet = bool(budget_sheets) and line.sheet.name not in budget_sheets
            is_repeat = is_on_another_sheet or bool(with_same_amount)
        else:
            is_repeat = line.has("indicator") and activity in with_same_amount
        if not is_repeat:
            with_same_amount.add(activity)
            counted[line] = funding
    return counted


def drop_restated_totals(amounts: Amounts, own_lines: set[Line]) -> Amounts:
    """The activities' amounts count. Those of the plan's own rows follow by sheet, the most detailed first."""
    counted = {line: funding for line, funding in amounts.items() if line not in own_lines}
    by_sheet: dict[str, Amounts] = defaultdict(dict)
    for line, funding in amounts.items():
        if line in own_lines:
            by_sheet[line.sheet.name][line] = funding
    for part in sorted(by_sheet.values(), key=rank_detail, reverse=True):
        if not restates(list(part.values()), list(counted.values())):
            counted |= part
    return counted


def rank_detail(amounts: Amounts) -> tuple[int, int]:
    return len(amounts), sum(bool(funding.subject) for funding in amounts.values())


def restates(part: list[Funding], counted: list[Funding]) -> bool:
    """Whether ``part`` has the same total, and names no other funder or purpose."""
    funders = {(one.institution_id, one.kind) for one in counted}
    purposes = {"", *(head_key(one.subject) for one in counted)}
    has_same_total = sum(one.pledged for one in part) == sum(one.pledged for one in counted)
    has_new_funder = any((one.institution_id, one.kind) not in funders for one in part)
    has_new_purpose = any(head_key(one.subject) not in purposes for one in part)
    return has_same_total and not has_new_funder and not has_new_purpose


def warn_of_possible_repeats(amounts: Amounts, own_lines: set[Line]) -> None:
    """Only the user can tell whether these are further money."""
    is_on_several_sheets = len({line.sheet.name for line in amounts}) > 1
    seen = set()
    for line, funding in amounts.items():
        may_repeat = is_on_several_sheets or funding_key(funding) in seen
        if may_repeat and line in own_lines:
            line.warn(_("Other rows also give this plan a budget. This amount is added to theirs, so check the total."))
        seen.add(funding_key(funding))
