"""A row of a list of payments, as far as it is understood."""

from dataclasses import dataclass, field
from typing import Any

from django.utils.translation import gettext as _

from filing.same_payment import Entry, Match
from spreadsheets.importing.rows import Line

SKIP = "skip"
IMPORT = "import"
Deduction = tuple[int, str]  # a refund's amount and ISO date, as an import stores it


@dataclass(eq=False)
class PaymentRow:
    """``payer``: a member or a budget line, or None while that is being asked."""

    line: Line
    payer: Any

    def __str__(self) -> str:
        quiet = self.line.quiet()
        return _(", ").join(filter(None, [str(self.payer or ""), quiet.text("amount"), quiet.text("paid_on")]))

    def ask(self, subject: str, choices: dict[str, Any], hint: str, *, for_all: str = "") -> str:
        """Return the answer, or '' while it is being asked. The preview names a row that is skipped."""
        answer = self.line.decide(subject, str(self), choices, hint, for_all=for_all)
        if answer == SKIP:
            self.line.skip(_("You chose to skip it."))
        return answer


@dataclass(eq=False)
class Transfer(PaymentRow):
    """A row by which money was paid. ``payments``: the unsaved rows made of it.

    ``match``: the recorded payment that it is. ``deductions``: the refunds that ``entry`` is net of.
    ``replaces``: the recorded payment that is reversed for it, because a refund has made that too high.
    """

    entry: Entry
    years: list[int]
    match: Match | None = None
    payments: list[Any] = field(default_factory=list)
    deductions: list[Deduction] = field(default_factory=list)
    replaces: Any = None

    def __str__(self) -> str:
        return _(", ").join([str(self.payer), str(self.entry)])
