"""Closing a year of the live demo, and freezing its annual report for the council's next meeting."""

from actionplans.models import Activity
from actionplans.services import close_year
from council.models import ProgramYear
from editions.domain.todo import tasks_of
from editions.models import EditionNote
from editions.services import begin_edition, freeze_edition, write_note
from ops.demo import dates
from ops.demo.context import Demo


def close_previous_year(demo: Demo, year: ProgramYear) -> None:
    """Nothing is verified or corrected for it, so the sample's own last year keeps its figures."""
    previous = demo.previous(year)
    day = dates.closing_day(previous.year)
    if previous.state == ProgramYear.State.RUNNING and day <= demo.today:
        with demo.on(day):
            close_year(year=previous, by=demo.user("staff"), ending=Activity.objects.filter(plan__year=previous))


def freeze_previous_report(demo: Demo, year: ProgramYear) -> None:
    previous = demo.previous(year)
    by = demo.user("facilitator")
    day = dates.day_in(previous.year + 1, 4, 10)
    if day > demo.today or previous.editions.exists():
        return
    with demo.on(day):
        edition = begin_edition(year=previous, by=by)
        for task in tasks_of(edition):
            is_behind = task.kind == EditionNote.Kind.BEHIND
            reason = task.proposed.get("obstacle") or demo.text("behind" if is_behind else "unverified")
            action = (task.proposed.get("corrective_action") or demo.text("corrective action")) if is_behind else ""
            write_note(
                edition=edition, kind=task.kind, subject=task.subject, reason=reason, corrective_action=action, by=by
            )
        freeze_edition(edition=edition, by=by)
