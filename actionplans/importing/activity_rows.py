"""Rows without an activity of their own: what they add to another row's activity, and what is left out."""

from collections.abc import Iterable

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.importing.columns import MONTH_COLUMNS, PROJECT_KINDS, SHARE
from actionplans.importing.dates import DATE_COLUMNS
from actionplans.importing.periods import NEVER
from actionplans.importing.rows import PlanRow
from actionplans.models import Activity
from spreadsheets.importing.rows import Line

DATES = (*DATE_COLUMNS, *MONTH_COLUMNS)
TIMING = (*DATES, "duration")
TEXTS = ("done_when", "responsible")
LONGEST_RESPONSIBLE = Activity._meta.get_field("responsible").max_length or 0
CONTINUATION = gettext_lazy(
    "The activity is merged over several rows. It takes their earliest start, their latest finish and the first "
    "row’s weight."
)
SAME = "same"
ANOTHER = "another"


def own_columns(line: Line, names: Iterable[str]) -> list[str]:
    """Return the columns in which the row has a value that is not merged with another cell."""
    return [name for name in names if line.has(name) and name not in line.merged]


def describes_work(line: Line) -> bool:
    """Whether a plan's row has something that only an activity can store, or is in a list of dated plans."""
    is_in_dated_list = line.sheet.kind in PROJECT_KINDS and not line.cells.keys().isdisjoint(DATES)
    return is_in_dated_list or any(map(line.has, (*DATES, *TEXTS)))


def find_listed_activity(line: Line, activity: Activity, namesakes: list[Activity]) -> Activity | None:
    """Return the earlier activity that the row lists again, for another indicator or funder.

    Without other dates that could as well be a second activity, so the user is asked.
    """
    dates = activity.start, activity.finish
    earlier = next((one for one in reversed(namesakes) if dates in ((one.start, one.finish), NEVER)), None)
    if earlier is None or not any(map(line.has, ("indicator", "amount", SHARE.name))):
        return None
    answer = line.decide(
        "same_activity",
        _("An earlier row also has “%(activity)s”. Is it the same activity?") % {"activity": activity.title[:200]},
        {SAME: _("yes, it is listed again"), ANOTHER: _("no, it is another activity")},
        for_all=_("For all activities that are listed more than once"),
    )
    return None if answer == ANOTHER else earlier


def append_text(text: str, addition: str, separator: str) -> str:
    """Append the parts of ``addition`` that ``text`` lacks."""
    known = text.split(separator)
    new = [part for part in addition.split(separator) if part not in known]
    return separator.join(filter(None, (text, *new)))


def continue_activity(activity: Activity, line: Line) -> None:
    """Add a later row's texts to the activity. Its dates are read by ``row_period``."""
    if own_columns(line, ("weight", *TIMING)):
        line.note(CONTINUATION)
    add_texts(activity, line)


def add_texts(activity: Activity, line: Line) -> None:
    activity.done_when = append_text(activity.done_when, line.text("done_when", one_line=False), "\n")
    responsible = append_text(activity.responsible, line.text("responsible"), "؛ ")
    if len(responsible) <= LONGEST_RESPONSIBLE:
        activity.responsible = responsible
    else:
        skip_cell(line, "responsible")
    if line.text("activity_en") not in ("", activity.title_en):
        skip_cell(line, "activity_en")


def skip_cell(line: Line, name: str) -> None:
    line.skip(_("“%(head)s” cannot be added to the activity’s earlier rows.") % {"head": line.head(name)})


def skip_unused_cells(row: PlanRow) -> None:
    """List what a row says about work, if it is part of no activity."""
    line = row.line
    if row.is_plan and own_columns(line, TIMING):
        line.skip(_("A plan takes its dates from its activities, so this row’s dates are ignored."))
    elif not row.is_plan and own_columns(line, ("weight", *TIMING)):
        line.skip(_("The row has a weight or dates but no activity, so those cells are ignored."))
    for name in own_columns(line, (*TEXTS, "activity_en")):
        line.skip(_("The row has no activity, so “%(head)s” is ignored.") % {"head": line.head(name)})


def add_done_when(activity: Activity | None, line: Line) -> None:
    """Store an indicator in words with the activity, or list it as skipped if there is none."""
    target = f"{line.text('target')} {line.text('unit')}".strip() if line.has("target") else ""
    text = ": ".join(filter(None, (line.text("indicator", one_line=False), target)))
    if activity is None:
        line.skip(_("The indicator “%(text)s” has no numeric target and no activity.") % {"text": text[:200]})
        return
    activity.done_when = append_text(activity.done_when, text, "\n")
    line.checked.note(_("An indicator without a numeric target is saved as its activity’s “Done when”."))
