"""Years of the programme that ended before anything of them was entered."""

from council.models import ProgramYear
from persian import jalali


def is_unrecorded(year: ProgramYear) -> bool:
    """Whether a year that has no approved plans is one of them, and not one whose plans are still to come."""
    has_ended_in_planning = year.state == ProgramYear.State.PLANNING and year.end < jalali.today()
    return bool(has_ended_in_planning and not year.is_for_meetings_only and not year.reported_plan_count)
