"""The names of a document's sections and figures, and in what each is counted."""

from enum import Enum, auto

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from editions.labels import LABELS
from editions.result_lines import FIGURES as RESULT_FIGURES
from members.verdict import Answer


class Unit(Enum):
    POINTS = auto()
    RIALS = auto()
    PEOPLE = auto()
    FIRMS = auto()
    PLANS = auto()
    ANSWERS = auto()
    NUMBER = auto()


SECTIONS = {
    "progress": _("Figures for the year"),
    "plans": _("Action plans"),
    "activities": _("Activities"),
    "entries": _("Reports"),
    "readings": _("Indicator readings"),
    "money": _("Money"),
    "trainings": pgettext_lazy("editions", "Courses"),
    "firms": _("Firms and jobs"),
    "results": _("Results for firms"),
    "findings": pgettext_lazy("editions", "Market gaps"),
    "handover": _("Transfer"),
    "decisions": _("Decisions of the year"),
    "meetings": _("Meetings"),
    "notes": _("Notes to the report"),
    "corrections": _("Corrections"),
    "institutions": _("Institutions"),
    "year": pgettext_lazy("section", "Year"),
    "cluster": pgettext_lazy("section", "Cluster"),
    "edition": pgettext_lazy("section", "Annual report"),
}

UNITS = {
    **dict.fromkeys(("planned", "reported", "verified", "variance", "share", "percent"), Unit.POINTS),
    **dict.fromkeys(
        ("pledged", "approved", "paid", "paid_cash", "paid_in_kind", "exports", "local_sales"), Unit.RIALS
    ),
    **dict.fromkeys(("trained", "completed", "staff", "women", "graduates"), Unit.PEOPLE),
    **dict.fromkeys(("firms", "firms_taught", "asked", "reached", "members", *Answer.values), Unit.FIRMS),
    **dict.fromkeys(("local_sales_change", "exports_change"), Unit.POINTS),
    "jobs_added": Unit.PEOPLE,
    "index": Unit.NUMBER,
    **dict.fromkeys(
        ("weight", "courses", "certified", "addressed", "closed", "met", "must_haves", "score", "threshold",
         "target", "value", "baseline", "reported_plan_count", "ordinal"),
        Unit.NUMBER,
    ),
}  # fmt: skip

FIELDS = {
    "planned": _("Planned"),
    "reported": _("Reported"),
    "verified": _("Verified"),
    "variance": _("Variance"),
    "percent": _("Reported"),
    "share": _("Handover readiness"),
    "weight": _("Weight"),
    "status": _("Status"),
    "title": _("Title"),
    "objective": _("Objective"),
    "lead": _("Lead institution"),
    "partners": _("Partners"),
    "pillar": _("Pillar"),
    "sections": _("Sectors"),
    "approved_by": _("Approved by decision"),
    "stopped_by": _("Stopped by decision"),
    "stopped_on": _("Stopped on"),
    "baseline": _("Baseline"),
    "baselines": _("Baselines"),
    "start": _("Start date"),
    "start_on": _("Date of the starting value"),
    "level": _("Level"),
    "direction": _("Direction"),
    "reported_reading": _("Source of the reported figure"),
    "verified_reading": _("Source of the verified figure"),
    "finish": pgettext_lazy("of a span of time", "End date"),
    "is_milestone": _("Milestone"),
    "reported_entry": _("Report behind the reported figure"),
    "verified_entry": _("Report behind the verified figure"),
    "narrative": _("What was done"),
    "fall_reason": _("Reason for the decrease"),
    "obstacle": _("Obstacle"),
    "corrective_action": _("Corrective action"),
    "recorded_by": _("Recorded by"),
    "recorded_on": _("Recorded on"),
    "verifications": _("Verdicts"),
    "by": _("Reviewed by"),
    "visited_on": _("Visited on"),
    "is_public": _("Public"),
    "evidence": _("Evidence"),
    "value": _("Reading"),
    "target": _("Target"),
    "unit": _("Unit"),
    "note": _("Note"),
    "reason": _("Reason"),
    "as_of": _("Figures as of"),
    "pledged": _("Pledged"),
    "approved": _("Approved"),
    "paid": _("Paid"),
    "paid_cash": _("Paid in cash"),
    "paid_in_kind": _("Paid in kind"),
    "kind": _("Kind"),
    "kind_name": _("Kind"),
    "subject": _("Subject"),
    "decision": _("Decision"),
    "institution": _("Institution"),
    "courses": _("Courses held"),
    "trained": _("People trained"),
    "completed": _("People who completed"),
    "certified": _("Certificates"),
    "firms_taught": _("Firms reached"),
    "firms": _("Firms"),
    "ended_on": pgettext_lazy("of a span of time", "End date"),
    "provider": _("Provider"),
    "plan": _("Action plan"),
    "staff": _("People employed"),
    "women": _("Women"),
    "graduates": _("Graduates"),
    "exports": _("Exports"),
    "local_sales": _("Sales to buyers in the province"),
    "asked": _("Firms surveyed"),
    "closed_on": _("Closed on"),
    "closed_by": _("Closed by the report"),
    "addressed": _("Gaps addressed by plans"),
    "addressed_on": _("Addressed on"),
    "closed": _("Gaps closed"),
    "state": _("Status"),
    "plans": _("Action plans"),
    "met": _("Required criteria met"),
    "must_haves": _("Must-haves"),
    "must_have": _("Required"),
    "threshold": _("Minimum score"),
    "score": _("Score"),
    "scored_on": _("Scored on"),
    "text": _("Text"),
    "votes": _("Votes"),
    "meeting": _("Meeting"),
    "adopted_on": _("Adopted on"),
    "confidential_until": _("Confidential until"),
    "supersedes": _("Supersedes"),
    "source": _("Source"),
    "minutes_sha256": _("Checksum of the minutes"),
    "held_on": _("Held on"),
    "is_sample": _("Sample"),
    "name": _("Name"),
    "province": _("Province"),
    "host": _("Cluster host"),
    "end": pgettext_lazy("of a span of time", "End date"),
    "approved_on": _("Approved on"),
    "year": _("Year"),
    "ordinal": _("Year of the programme"),
    "reported_plan_count": _("Action plans, as reported"),
    "in_force_on": pgettext_lazy("editions", "In force from"),
    "number": _("Number"),
    "question": pgettext_lazy("verdict", "Statement"),
    **{name: title for name, (_part, title) in RESULT_FIGURES.items()},
    **dict(Answer.choices),
    **LABELS["status"],
}

BY_VALUE = {
    "status": LABELS["status"],
    "pillar": LABELS["pillar"],
    "kind": LABELS["money"] | LABELS["course"],
    "state": LABELS["gap"],
    "verdict": LABELS["verdict"],
    "level": LABELS["level"],
    "direction": LABELS["direction"],
    "about": LABELS["note"] | LABELS["correction"],
}

# What is said of a whole row that only one edition has: the first of these fields that it has.
SUMMARY = {
    "plans": ("verified", "planned"),
    "activities": ("verified", "weight"),
    "indicators": ("target",),
    "entries": ("percent",),
    "readings": ("value",),
    "decisions": ("text",),
    "meetings": ("held_on",),
    "lines": ("approved",),
    "courses": ("trained",),
    "gaps": ("state",),
    "criteria": ("score",),
    "notes": ("reason",),
    "corrections": ("reason",),
    "institutions": ("name",),
    "evidence": ("caption",),
    "baselines": ("decision",),
    "verdict": ("firms",),
}
