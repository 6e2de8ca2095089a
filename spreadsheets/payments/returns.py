"""Signs that a payment did not stay: its own words, a text above it, or another row that takes it back."""

from collections.abc import Callable, Hashable, Mapping
from decimal import Decimal
from typing import Any

from django.utils.translation import gettext as _

from filing.same_payment import reference_key
from persian.digits import localised
from persian.text import search_key
from spreadsheets.importing.rows import Line
from spreadsheets.payments import words
from spreadsheets.payments.statement import Statement, description_of
from spreadsheets.payments.transfers import PaymentRow


def mentions_return(line: Line) -> str:
    text = f"{description_of(line)} {line.text('direction')}".strip()
    return text if words.RETURNED.search(search_key(text)) else ""


def code_of(line: Line) -> str:
    return reference_key(line.quiet().text("reference")) if line.has("reference") else ""


class Returns:
    """``statements``: by the ``id`` of their sheet.

    ``withdrawals``: the rows of the other direction that name a payer, or else mention a return, with that payer.
    """

    def __init__(self, statements: Mapping[int, Statement], payer_of: Callable[[Line], Any]) -> None:
        self.statements = statements
        self.withdrawals: list[tuple[Line, Any]] = []
        self.by_clue: dict[Hashable, Line] = {}  # by amount and reference or payer; None stands for anybody
        for statement in statements.values():
            for figure, lines in statement.returns.items():
                for line in lines:
                    self.add(statement, line, figure, payer_of)
        self.withdrawals.sort(key=lambda pair: pair[0].row)

    def add(self, statement: Statement, row: Line, figure: Decimal, payer_of: Callable[[Line], Any]) -> None:
        line = Line(row.sheet, row.row, row.cells, statement.checked, row.answers)  # a statement's lines ask nothing
        if code := code_of(line):
            self.by_clue[figure, code] = line
        if statement.is_withdrawal(line) and ((payer := payer_of(line.quiet())) or mentions_return(line)):
            self.by_clue[figure, payer] = line
            self.withdrawals.append((line, payer))

    def row_against(self, row: PaymentRow) -> Line | None:
        """The row of the same amount that may take this payment back."""
        line = row.line
        figure = abs(self.statements[id(line.sheet)].figures[line.row] or 0)
        found = (self.by_clue.get((figure, clue)) for clue in (code_of(line), row.payer, None))
        return next(filter(None, found), None)

    def doubt_about(self, row: PaymentRow) -> str:
        """Why the money may not have stayed in the account."""
        if text := mentions_return(row.line):
            return _("The row says: “%(text)s”.") % {"text": text[:200]}
        other = self.row_against(row)
        return _("Row %(row)s may take this payment back.") % {"row": localised(other.row)} if other else ""

    def is_listed(self, line: Line) -> bool:
        """Whether a title or subheading calls the row returned."""
        texts = self.statements[id(line.sheet)].texts_above(line)
        return not line.has("status") and any(words.RETURNED.search(search_key(text)) for text in texts)
