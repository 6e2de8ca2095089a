"""A row of a course's list of participants."""

from dataclasses import dataclass
from typing import Any

from members.models import Firm
from persian.text import search_key
from spreadsheets.importing.rows import Line
from trainings.models import Learner


@dataclass
class Person:
    """One row as it was understood. ``code``: of the firm that sends them, as it was written."""

    line: Line
    full_name: str
    contact: str
    code: str
    firm: Firm | None = None
    outcome: str = "place"  # or "wait", "already"
    learner: int | None = None  # the id of the person that the portal knows already
    named: Learner | None = None  # whom a row with only a name means; unsaved for a new person

    @property
    def key(self) -> Any:
        return self.contact or (self.firm and self.firm.pk, search_key(self.full_name))

    @property
    def has_name_only(self) -> bool:
        return not (self.contact or self.firm)

    @property
    def facts(self) -> dict[str, Any]:
        """For ``enrol_many``."""
        named = {"learner": self.named} if self.named else {}
        return {"full_name": self.full_name, "contact": self.contact, "firm": self.firm, **named}

    def identify(self, learner: Learner) -> None:
        self.named = learner
        self.learner = learner.pk
