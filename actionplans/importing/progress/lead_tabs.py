"""A lead copies a tab for the new month, and leaves the old one in the workbook."""

from collections import Counter

from actionplans.importing.progress.columns import LEAD_READINGS, has_own_reference, has_report
from actionplans.importing.progress.readings import has_reading
from actionplans.importing.progress.timing import ask_for_sheets
from spreadsheets.importing.rows import lines_of
from spreadsheets.importing.spec import Answers, Checked
from spreadsheets.reading.columns import head_key
from spreadsheets.reading.sheets import Sheet

IDENTIFYING = ("plan_number", "plan_title", "activity", "indicator")


def without_old_tabs(sheets: list[Sheet], checked: Checked, answers: Answers) -> list[Sheet]:
    """For the sheets of one file. Ask which to read of the portal's own tabs that list the same work."""
    own = [sheet for sheet in sheets if has_own_reference(sheet)]
    reports = [sheet for sheet in own if sheet.kind != LEAD_READINGS.name]
    readings = [sheet for sheet in own if sheet.kind == LEAD_READINGS.name]
    unwanted: set[str] = set()
    for tabs in (reports, readings):
        if names := find_copies(tabs, answers):
            unwanted |= set(names) - set(ask_for_sheets(names, checked, answers))
    return [sheet for sheet in sheets if sheet.name not in unwanted]


def find_copies(tabs: list[Sheet], answers: Answers) -> list[str]:
    """Return the names of the tabs that are filled in and share a row with another such tab."""
    if len(tabs) < 2:
        return []
    subjects = {}
    for tab in tabs:
        lines = list(lines_of(tab, Checked(), answers))
        if any(has_report(line) or has_reading(line) for line in lines):
            subjects[tab.name] = {tuple(head_key(line.text(name)) for name in IDENTIFYING) for line in lines}
    times = Counter(subject for own in subjects.values() for subject in own)
    return [name for name, own in subjects.items() if any(times[subject] > 1 for subject in own)]
