"""How each status is shown: its label, colour and shape."""

from collections import Counter
from collections.abc import Iterable
from typing import Any, NamedTuple

from django.utils.translation import gettext_lazy, pgettext_lazy

from actionplans.domain.progress.facts import DisplayStatus, Outcome, Status, Unrated


class Look(NamedTuple):
    label: Any
    tone: str  # on public pages: ``st--{tone}``
    icon: str  # in the sprite: ``s-{icon}``
    admin_tone: str


# In the order in which counts of plans are listed.
LOOKS: dict[DisplayStatus, Look] = {
    Status.DONE: Look(pgettext_lazy("status of a plan", "Completed"), "done", "done", "done"),
    Status.ON_TRACK: Look(gettext_lazy("On track"), "ok", "ok", "ok"),
    Unrated.IN_PROGRESS: Look(pgettext_lazy("status of a plan", "In progress"), "part", "half", "run"),
    Status.AT_RISK: Look(gettext_lazy("At risk"), "risk", "risk", "risk"),
    Status.BEHIND: Look(gettext_lazy("Behind schedule"), "late", "late", "late"),
    Outcome.ALMOST_COMPLETE: Look(gettext_lazy("Almost complete"), "part", "ok", "stop"),
    Outcome.MOSTLY_DONE: Look(gettext_lazy("Mostly done"), "part", "most", "stop"),
    Outcome.PARTLY_DONE: Look(gettext_lazy("Partly done"), "part", "half", "stop"),
    Outcome.NOT_DONE: Look(pgettext_lazy("status of a plan", "Not done"), "none", "none", "stop"),
    Unrated.AWAITING: Look(gettext_lazy("Awaiting verification"), "none", "glass", "draft"),
    Unrated.UPDATE_OVERDUE: Look(gettext_lazy("Update overdue"), "none", "wait", "draft"),
    Unrated.UNVERIFIED: Look(pgettext_lazy("status of a plan", "Not verified"), "none", "none", "draft"),
    Unrated.NO_FINAL_REPORT: Look(gettext_lazy("No verified final report"), "none", "wait", "draft"),
    Unrated.NO_REPORT: Look(gettext_lazy("No report yet"), "none", "none", "draft"),
    Status.NOT_STARTED: Look(gettext_lazy("Not started"), "none", "none", "draft"),
    Status.STOPPED: Look(gettext_lazy("Stopped"), "stop", "stop", "stop"),
}
# While nothing is verified. These are no verdicts: they say what the reports say.
BEHIND_AS_REPORTED = Look(pgettext_lazy("plans, by their reports", "Late"), "risk", "risk", "risk")
FINISHED_AS_REPORTED = Look(gettext_lazy("Reported as finished"), "none", "done", "draft")
NO_FINAL_REPORT = Look(gettext_lazy("No final report"), "none", "wait", "draft")


def status_counts(statuses: Iterable[DisplayStatus]) -> list[tuple[DisplayStatus, int]]:
    found = Counter(statuses)
    return [(status, found[status]) for status in LOOKS if found[status]]
