"""What the files of a sample year may say about plans and their progress."""

from django.utils.translation import gettext as _

from actionplans.models import (
    ActionPlan,
    Activity,
    Funding,
    Indicator,
    IndicatorReading,
    Payment,
    PlanProposal,
    ProgressEntry,
    SupervisionVisit,
)
from core.data_files import files
from council.models import ProgramYear


def targets(value):
    """New targets by the numbers of the plan's indicators."""
    if not isinstance(value, dict) or not all(number.isdecimal() for number in value):
        raise ValueError(_("Expected a table of indicator numbers and targets."))
    return {number: files.amount(target) for number, target in value.items()}


def interval(value):
    if files.whole(value) not in ProgramYear.Interval.values:
        raise ValueError(_("Expected 1, 2 or 3 months."))
    return value


ACTIVITY = files.columns(Activity, "title title_en? weight start? finish done_when? done_when_en? responsible?") | {
    "milestone?": files.yes
}
INDICATOR = files.columns(
    Indicator, "measure? title title_en? level? unit unit_en? direction? baseline_value? baseline_on? target"
) | {"is_yearly?": files.flag}
PLAN = files.columns(
    ActionPlan,
    "number title title_en? short_title? short_title_en? objective? objective_en? from_source? pillar? contact? weight",
) | {
    "sections?": [files.whole],
    "lead?": files.text,
    "partners?": [files.text],
    "approved_by": files.text,
    "activity": [ACTIVITY],
    "indicator?": [INDICATOR],
}
# In an act an activity that stays is named by its number, and what is not said of it stays as it was.
ACT = {
    "decision": files.text,
    "act": files.one_of(PlanProposal.Act),
    "plan": files.whole,
    "weight?": files.amount,
    "stopped_on?": files.day,
    "activity?": [{"number?": files.whole} | {f"{name.rstrip('?')}?": rule for name, rule in ACTIVITY.items()}],
    "targets?": targets,
}
EVIDENCE = {"file": files.text, "caption": files.text, "public?": files.flag}
JUDGED = {
    "on": files.day,
    "verified?": files.amount,
    "reason?": files.text,
    "returned?": files.text,
    "waiting?": files.yes,
    "evidence?": [EVIDENCE],
}
ENTRY = JUDGED | {"text?": files.text, "fall?": files.text, "action?": files.text, "action_en?": files.text}
ENTRY |= files.columns(ProgressEntry, "percent progress_word? obstacle? obstacle_en?")
READING = JUDGED | files.columns(IndicatorReading, "value note?")
PAYMENT = {"on": files.day, "file?": files.text, "reversed?": files.text} | files.columns(Payment, "amount note?")
# Amounts are whole rials. Without a decision it is a pledge that waits for the council.
FUNDING = files.columns(Funding, "kind? subject? subject_en?") | {
    "plan": files.whole,
    "institution": files.text,
    "amount": files.whole,
    "on?": files.day,
    "decision?": files.text,
    "payment?": [PAYMENT],
}
VISIT = files.columns(SupervisionVisit, "findings findings_en?") | {
    "on": files.day,
    "plans": [files.whole],
    "file?": files.text,
    "public?": files.flag,
}
SCHEMA = {
    "plan?": [PLAN],
    "act?": [ACT],
    "funding?": [FUNDING],
    "visit?": [VISIT],
    "visits?": [files.day],
    "progress?": [{"activity": files.text, "entries": [ENTRY]}],
    "reading?": [{"indicator": files.text, "values": [READING]}],
    "locked_months?": files.whole,
    "verification_interval?": interval,
    "closed?": files.yes,
}
