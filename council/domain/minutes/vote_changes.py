"""The ways in which minutes can differ from a recorded vote, worded for staff and for the public."""

import datetime as dt
from dataclasses import dataclass, field
from enum import StrEnum
from typing import Any

from django.utils.translation import gettext_lazy as _

from persian.jalali import format_day
from persian.numbers import number
from persian.pairs import in_language


class Kind(StrEnum):
    """The values are stored in ``Correction.facts``."""

    ABSENT = "absent"
    INTEREST = "interest"
    REPLACED = "replaced"
    NO_VOTE = "no vote"
    ADDED = "added"
    NAMED_VOTE = "named vote"
    UNLISTED = "unlisted"
    NO_RULE = "no rule"
    OTHER_RULE = "other rule"
    RECOUNTED = "recounted"
    QUORUM = "quorum"
    NO_QUORUM = "no quorum"
    UNCOUNTED = "uncounted"
    VOTES_FIT = "votes fit"
    EXCESS_VOTES = "excess votes"


WARNINGS = {
    Kind.ABSENT: _("%(person)s is no longer recorded as present at the vote."),
    Kind.INTEREST: _("%(person)s is now recorded as having an interest in the item."),
    Kind.REPLACED: _("%(other)s is now recorded in place of %(person)s."),
    Kind.NO_VOTE: _(
        "%(person)s no longer has a vote of their own on the date of the meeting. Check the seat’s dates, account "
        "and alternate."
    ),
    Kind.UNLISTED: _("%(person)s is not in the attendance list."),
    Kind.NO_RULE: _("No voting rule was in force on the date of the meeting. Add one first."),
    Kind.OTHER_RULE: _("Another voting rule, dated %(day)s, now applies to the meeting."),
    Kind.NO_QUORUM: _("Only %(present)s of %(all)s voting members count as present; the quorum is %(needed)s."),
}
# An item can become confidential later, so nobody with an interest is named.
PUBLIC = {
    Kind.ABSENT: _("%(person)s was first recorded as present, but was not present at the vote."),
    Kind.INTEREST: _("A member who was first counted as a voter had an interest in the item."),
    Kind.ADDED: _("%(person)s was present and entitled to vote, but was not counted at first."),
    Kind.NAMED_VOTE: _("The roll call includes a vote of someone who was absent or not entitled to vote."),
    Kind.REPLACED: _("%(other)s attended, not %(person)s as first recorded."),
    Kind.NO_VOTE: _("%(person)s was first counted as a voter, but had no vote of their own that day."),
    Kind.NO_RULE: _("No voting rule is on record for that day, so it is not known whether there was a quorum."),
    Kind.OTHER_RULE: _("The voting rule of %(day)s applied, not the one first recorded."),
    Kind.RECOUNTED: _(
        "The vote was first recorded with %(present)s of %(all)s voting members present and a quorum of %(needed)s."
    ),
    Kind.QUORUM: _("With %(present)s of %(all)s voting members, the quorum of %(needed)s was still met."),
    Kind.NO_QUORUM: _("With %(present)s of %(all)s voting members, the quorum of %(needed)s was not met."),
    Kind.UNCOUNTED: _("The votes were not counted."),
    Kind.VOTES_FIT: _("No more votes are recorded than there were voters."),
    Kind.EXCESS_VOTES: _("More votes are recorded than there were voters."),
}
# With the public attendance list, names and figures would reveal who had an interest.
VOTERS_CORRECTED = _("The record of who was present and entitled to vote was corrected.")
CONFIDENTIAL = {
    **PUBLIC,
    **dict.fromkeys((Kind.ABSENT, Kind.INTEREST, Kind.REPLACED, Kind.NO_VOTE, Kind.RECOUNTED), VOTERS_CORRECTED),
    **dict.fromkeys((Kind.ADDED, Kind.NAMED_VOTE), VOTERS_CORRECTED),
    Kind.QUORUM: _("The quorum was still met."),
    Kind.NO_QUORUM: _("The quorum was not met."),
    Kind.UNCOUNTED: PUBLIC[Kind.VOTES_FIT],
}


@dataclass(frozen=True)
class Change:
    """``voter``: an elector of the decision's snapshot. ``other``: who attended instead. ``day``: of a rule."""

    kind: Kind
    voter: dict[str, Any] = field(default_factory=dict)
    other: str = ""
    day: dt.date | None = None
    figures: dict[str, int] = field(default_factory=dict)

    @property
    def key(self) -> str:
        """Identifies the fact in any language and wording."""
        parts = [self.kind, *self.voter.get("seats", []), self.other, self.day or "", *self.figures.values()]
        return ":".join(map(str, parts))

    @property
    def warning(self) -> str:
        """Empty for a fact that needs no attention by itself."""
        return self.fill(WARNINGS.get(self.kind, ""))

    def statement(self, *, is_confidential: bool) -> str:
        return self.fill((CONFIDENTIAL if is_confidential else PUBLIC)[self.kind])

    def fill(self, text: object) -> str:
        member = in_language(self.voter.get("person", ""), self.voter.get("person_en", ""))
        values = {"person": self.voter.get("by_alternate") or member, "other": self.other, "day": format_day(self.day)}
        return str(text) % (values | {name: number(figure) for name, figure in self.figures.items()})


def quorum_figures(stored: dict[str, Any]) -> dict[str, int]:
    """From a decision's snapshot or the quorum of final minutes."""
    return {"present": stored["present"], "all": stored["voting"], "needed": stored["needed"]}


def tally(snapshot: dict[str, Any], voters: int) -> Change:
    """Whether the recorded votes outnumber those who could vote."""
    if snapshot["by_consensus"] or snapshot.get("by_majority"):
        return Change(Kind.UNCOUNTED)
    votes = sum(snapshot[side] or 0 for side in ("for", "against", "abstain"))
    return Change(Kind.EXCESS_VOTES if votes > voters else Kind.VOTES_FIT)
