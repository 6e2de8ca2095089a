"""The base class of payment importers. An app says who paid and which debt the money goes to."""

import re
from collections import defaultdict
from collections.abc import Hashable
from dataclasses import replace
from functools import cached_property
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core import cluster_settings
from filing.same_payment import Entry, Ledger, reference_key
from persian.digits import localised
from persian.numbers import number
from persian.text import search_key
from spreadsheets.importing.money import Amounts
from spreadsheets.importing.records import PassedOver, Records
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.payments import words
from spreadsheets.payments.columns import figure_of, unsigned
from spreadsheets.payments.dates import payment_day
from spreadsheets.payments.duplicates import IMPORT, SKIP, Transfer, without_duplicates
from spreadsheets.payments.remarks import name_words
from spreadsheets.payments.screening import Screening
from spreadsheets.payments.statement import Statement, description_of
from spreadsheets.reading.cells import Fault
from spreadsheets.reading.sheets import Sheet

# What their words mean is not remembered: 1 is a success in one bank's file and a failure in another's.
CODED_COLUMNS = ("status", "returned", "direction")
IMPLAUSIBLE = 1000  # times smaller than the debt
DIFFERENCE = "difference"


class PaymentRecords(Records):
    """A record is a ``Transfer``. Subclasses fill ``ledgers`` with what is recorded for each payer."""

    accept_label: Any = gettext_lazy("Received: import it")

    def __init__(self, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        self.statements = {id(sheet): Statement(sheet, checked, answers) for sheet in sheets}
        self.amounts = Amounts(sheets, "amount", checked, answers)  # after the statements, which choose its column
        self.ledgers: dict[Hashable, Ledger] = defaultdict(Ledger)
        self.failed: list[Transfer] = []

    def payer_of(self, line: Line) -> Any:
        """None for a row that is refused, skipped or being asked about."""
        raise NotImplementedError

    def payer_names(self, transfer: Transfer) -> list[str]:
        """What a description may call the payer."""
        return [str(transfer.payer)]

    def other_names(self, transfer: Transfer) -> list[str]:
        """What it may call the recipient and the purpose."""
        return []

    def years_of(self, line: Line, payer: Any) -> list[int]:
        return self.statement(line).years(line)

    def debt_of(self, years: list[int]) -> Hashable:
        """The ``Entry.debt`` of a row that names these years."""
        return None

    def statement(self, line: Line) -> Statement:
        return self.statements[id(line.sheet)]

    def questions(self) -> tuple[Missing, ...]:
        return (Missing("paid_on", _("Paid on"), hint=_("A Jalali date, such as 1403/06/31.")),)

    def read(self, line: Line) -> Transfer:
        statement = self.statement(line)
        quiet = line.quiet()
        if line.refuse_merged("amount"):
            raise PassedOver
        statement.require_amount(line)
        is_banks_own = words.BANKS_OWN.search(search_key(description_of(line)))
        is_footer = not re.search(r"\d", quiet.text("paid_on")) or (
            statement.figures[line.row] is None and not payment_day(quiet)
        )
        if statement.is_from_bank and (is_banks_own or is_footer) and not self.payer_of(quiet):
            self.amount_of(quiet)  # for the file's total
            raise PassedOver(_("Interest, a balance or a row without a date."))
        if failure := statement.failure(line):
            if failed := self.transfer_of(quiet):
                self.failed.append(replace(failed, line=line))
            raise PassedOver(_("The money was not received (%(status)s).") % {"status": failure})
        statement.require_known_words(line)
        if transfer := self.transfer_of(line):
            return transfer
        raise PassedOver

    def transfer_of(self, line: Line) -> Transfer | None:
        statement = self.statement(line)
        payer = self.payer_of(line)
        line = line.quiet() if payer is None and statement.is_from_bank else line
        amount = self.amount_of(line)
        if amount is not None and amount <= 0:
            line.skip(_("Nothing was paid in this row."))
            return None
        day = payment_day(line)
        if payer and not line.has("amount"):
            line.refuse("amount", _("Enter the amount of the payment."))
        if payer and day is None and "paid_on" not in line.bad:
            line.refuse("paid_on", _("Enter the date of the payment."))
        if payer is None or amount is None or day is None:
            return None
        reference = reference_of(line)
        years = self.years_of(line, payer)
        entry = Entry(amount, day, reference, self.debt_of(years))
        return Transfer(line, payer, entry, years)

    def amount_of(self, line: Line) -> int | None:
        if line.has("amount"):
            line.cells["amount"] = unsigned(line.cells["amount"])[0]
        amount = self.amounts.read(line)
        amount = amount and abs(amount)  # the sign has told the direction
        if self.statement(line).lists_debts and amount:
            return amount - (self.remainders.read(line) or 0)
        return amount

    @cached_property
    def remainders(self) -> Amounts:
        return Amounts(self.sheets, "balance", self.checked, self.answers)

    def owed(self, line: Line) -> int | None:
        """The whole debt, where the row gives it in the unit of its payment."""
        figure = self.statement(line).figures[line.row]
        owed = figure_of(line.cell("owed"))
        if self.statement(line).lists_debts:
            return self.amounts.read(line)
        return round(owed * (self.amounts.read(line) or 0) / figure) if owed and figure else None

    def finish(self) -> None:
        self.amounts.finish()
        self.remainders.finish()
        for statement in self.statements.values():
            statement.warn_about_other_payments()

    def settle(self, rows: list[tuple[Line, Transfer]]) -> list[tuple[Line, Transfer]]:
        transfers = [transfer for _line, transfer in rows]
        new = without_duplicates(transfers, self.ledgers)
        text = _("This payment is recorded in the portal, but the file suggests that it failed. If so, reverse it.")
        for transfer in self.failed:
            if (match := self.ledgers[transfer.payer].find(transfer.entry)) and match.is_certain:
                transfer.line.warn(text)
        for transfer in transfers:
            if transfer.match and (self.doubt_about(transfer) or self.is_listed_as_returned(transfer.line)):
                transfer.line.warn(text)
        return [(one.line, one) for one in new if self.has_arrived(one) and self.has_new_money(one)]

    @cached_property
    def returns(self) -> dict[Hashable, int]:
        """The rows that may take a payment back, by its amount and its reference or payer (None for anybody)."""
        found: dict[Hashable, int] = {}
        for statement in self.statements.values():
            for figure, line in ((figure, line) for figure, lines in statement.returns.items() for line in lines):
                if code := reference_key(line.text("reference")):
                    found[figure, code] = line.row
                if statement.is_withdrawal(line) and ((payer := self.payer_of(line.quiet())) or mentions_return(line)):
                    found[figure, payer] = line.row
        return found

    def doubt_about(self, transfer: Transfer) -> str:
        """Why the money may not have stayed in the account."""
        line = transfer.line
        if text := mentions_return(line):
            return _("The row says: “%(text)s”.") % {"text": text[:200]}
        for clue in (transfer.entry.code, transfer.payer, None):
            if row := self.returns.get((abs(self.statement(line).figures[line.row] or 0), clue)):
                return _("Row %(row)s may take this payment back.") % {"row": localised(row)}
        return ""

    def is_listed_as_returned(self, line: Line) -> bool:
        return not line.has("status") and any(
            words.RETURNED.search(search_key(text)) for text in self.statement(line).texts_above(line)
        )

    @cached_property
    def screening(self) -> Screening:
        for statement in self.statements.values():  # a payer's name alone in its row is no subheading
            lone = dict(statement.subheadings)
            payers = {line.row for line in statement.lines if line.row in lone and self.payer_of(line.quiet())}
            statement.subheadings = [(row, text) for row, text in statement.subheadings if row not in payers]
        names = (getattr(cluster_settings.cluster(), field, "") for field in ("name", "name_en"))
        return Screening(self.statements.values(), name_words(names), str(self.accept_label))

    def has_arrived(self, transfer: Transfer) -> bool:
        """A payment that seems returned has its own question, so one answer for all unfamiliar words spares it."""
        statement = self.statement(transfer.line)
        doubt = self.doubt_about(transfer)
        payer = name_words(self.payer_names(transfer))
        known = name_words(self.other_names(transfer))
        if not self.screening.passes(
            transfer, statement, payer, known, is_confirmed=bool(mentions_return(transfer.line))
        ):
            return False
        return not doubt or transfer.is_wanted(
            "returned",
            doubt,
            skip=_("Not received, or returned: skip it"),
            keep=_("Received: import it"),
            for_all=_("All possibly returned payments that you leave unanswered"),
        )

    def has_new_money(self, transfer: Transfer) -> bool:
        """In a list of what is owed and paid, the amount may be a running total that includes earlier payments."""
        line = transfer.line
        entry = transfer.entry
        ledger = self.ledgers[transfer.payer]
        if not (line.has("owed") or self.statement(line).lists_debts):
            return True
        earlier = sum(
            one.amount for one in ledger.entries if one not in ledger.taken and entry.debt in (None, one.debt)
        )
        if not 0 < earlier <= entry.amount:
            return True
        choices = {
            DIFFERENCE: _("The total so far: import only the difference"),
            IMPORT: _("A separate payment: import it"),
            SKIP: _("Skip it"),
        }
        hint = _("%(amount)s rials are already recorded. Does this amount include them?") % {"amount": number(earlier)}
        for_all = _("All possible running totals that you leave unanswered")
        answer = line.decide("total", str(transfer), choices, hint, for_all=for_all)
        entry.amount -= earlier if answer == DIFFERENCE else 0
        if answer == SKIP or not entry.amount:
            line.skip(_("You chose to skip it.") if entry.amount else _("This payment is already recorded."))
        return answer in (DIFFERENCE, IMPORT) and entry.amount > 0

    def totals(self, records: list[Transfer]) -> list[tuple[Any, str]]:
        return [(_("Total, in rials"), number(sum(record.entry.amount for record in records)))]


def reference_of(line: Line) -> str:
    """Banks export numbers that are too long for a spreadsheet. The payment is good without one."""
    if isinstance(line.cell("reference"), Fault):
        line.warn(_("The bank reference cannot be read, so it will not be saved."))
        return ""
    text = line.text("reference")
    return text if reference_key(text) else ""


def mentions_return(line: Line) -> str:
    text = f"{description_of(line)} {line.text('direction')}".strip()
    return text if words.RETURNED.search(search_key(text)) else ""
