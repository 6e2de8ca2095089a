"""Fill in what a file leaves out of its indicators: from the draft that it replaces, by asking, or by default."""

from collections import defaultdict, deque
from decimal import Decimal

from django.utils.translation import gettext as _

from actionplans.importing.plans import ReadPlan
from actionplans.models import Indicator
from persian.numbers import number
from spreadsheets.importing.rows import Line
from spreadsheets.reading.columns import head_key

Direction = Indicator.Direction
KEEP = "keep"
CLEAR = "clear"


def complete_indicators(plan: ReadPlan) -> None:
    """Rows are paired with the draft's by title and order, as ``write_drafts`` will pair them."""
    by_title: dict[str, deque[Indicator]] = defaultdict(deque)
    for row in plan.there.indicators.all() if plan.there else ():
        by_title[head_key(row.title)].append(row)
    for line, row in plan.indicators:
        matches = by_title[head_key(row.title)]
        stored = matches.popleft() if matches else None
        row.level = row.level or (stored or Indicator()).level
        if row.baseline_value is None:
            row.baseline_value = find_start(line, row, stored)
        row.direction = row.direction or find_direction(line, row, stored)
        if not row.direction:
            line.bad.add("direction")  # the row already has a question or an error


def find_start(line: Line, row: Indicator, stored: Indicator | None) -> Decimal:
    """Return the start of a row that states none. A stored one is kept, but may not suit a new unit."""
    if stored is None:
        return Decimal(0)
    has_new_unit = bool(row.unit) and head_key(stored.unit) != head_key(row.unit)
    if not (stored.baseline_value and has_new_unit):
        return stored.baseline_value
    title = _("“%(indicator)s” changes from “%(old)s” to “%(new)s”. Does it still start at %(start)s?")
    facts = {"indicator": row.title[:200], "old": stored.unit, "new": row.unit, "start": number(stored.baseline_value)}
    answer = line.decide(
        "start_value",
        title % facts,
        {KEEP: _("yes, keep the starting value"), CLEAR: _("no, clear it")},
        for_all=_("For all indicators whose unit changes"),
    )
    return Decimal(0) if answer == CLEAR else stored.baseline_value


def find_direction(line: Line, row: Indicator, stored: Indicator | None) -> str:
    """Return the direction of a row that states none, or '' while it is unknown.

    A target above the start settles nothing: it may be a limit. A stored “higher” is asked again if new figures
    contradict it.
    """
    if row.target is None or (line.has("direction") and line.checked.unknown):
        return ""
    if stored:
        is_unchanged = (stored.baseline_value, stored.target) == (row.baseline_value, row.target)
        if row.target > row.baseline_value or is_unchanged or stored.direction == Direction.DOWN:
            return stored.direction
    question = _("“%(indicator)s” starts at %(start)s, and its target is %(target)s. Which way is better?")
    facts = {"indicator": row.title[:200], "start": number(row.baseline_value), "target": number(row.target)}
    for_all = _("For all indicators without a direction")
    return line.decide("direction", question % facts, dict(Direction.choices), for_all=for_all)
