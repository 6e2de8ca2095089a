"""The amount and the funders' shares in each row of a file of plans."""

from dataclasses import dataclass

from actionplans.importing.columns import SHARE
from actionplans.importing.funder_shares import FunderShares
from actionplans.importing.rows import PlanRow
from actionplans.importing.small_amounts import confirm_small_amount
from actionplans.importing.summaries import find_subtotals
from spreadsheets.importing.money import MONEY_UNIT, Amounts
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked
from spreadsheets.reading.sheets import Sheet


@dataclass
class RowMoney:
    """In rials; None while a cell is refused or waits for an answer. ``is_subtotal``: its steps have amounts too."""

    row: PlanRow
    amount: int | None
    shares: list[tuple[Line, int | None]]
    is_subtotal: bool


def read_money(sheets: list[Sheet], rows: list[PlanRow], checked: Checked, answers: Answers) -> list[RowMoney]:
    amounts = Amounts(sheets, "amount", checked, answers)
    shares = FunderShares(sheets, rows, checked, answers)
    subtotals = find_subtotals(rows, {row.line for row in rows if row.line.has("amount")})
    found = []
    for row in rows:
        line = row.line
        is_subtotal = line in subtotals
        has_own_unit = line.has(MONEY_UNIT.name) or line.has("indicator")
        unit_column = MONEY_UNIT.name if has_own_unit else "unit"
        amount = None
        if not is_subtotal or SHARE.name in line.cells:  # a subtotal matters only to compare shares with it
            amount = amounts.read(line, unit_column=unit_column, is_subtotal=is_subtotal)
            amount = confirm_small_amount(line, amount)
        found.append(RowMoney(row, amount, shares.read(line, amount, unit_column), is_subtotal))
    amounts.finish()
    shares.finish()
    return found
