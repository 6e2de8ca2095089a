"""The importer of dues, and undoing it."""

from collections import Counter
from collections.abc import Hashable, Iterator
from dataclasses import replace
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import User
from dues.domain.settlement import itemise, purpose_of
from dues.importing.allocation import Debts, year_of
from dues.importing.columns import MEMBER, PAYMENTS, PURPOSE, REFERENCE, find_doubts
from dues.importing.payers import Payers
from dues.importing.refunds import DuesRefunds, allocate_refund
from dues.importing.remembered import remember_payers, remembered_payers
from dues.models import Payment
from dues.services import bulk
from dues.services.accounts import account_ids, by_account, lock_accounts
from dues.services.duplicates import entry_of, ledger_of
from dues.services.payments import obstacle_to_reversing, reverse_payments
from filing.models import ImportBatch
from filing.same_payment import Entry
from members.models import Firm
from persian.jalali import format_day
from persian.numbers import number, rial
from spreadsheets.importing.records import importer_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Importer, Missing
from spreadsheets.importing.undo import Undo
from spreadsheets.payments.columns import AMOUNT, PAID_ON
from spreadsheets.payments.records import CODED_COLUMNS, PaymentRecords, write_payments
from spreadsheets.payments.refunds import Refunds, load_deductions
from spreadsheets.payments.transfers import PaymentRow, Transfer
from spreadsheets.payments.wording import Wording
from spreadsheets.reading.sheets import Sheet

WORDING = Wording(
    accept=gettext_lazy("Dues or a course fee, received: import it"),
    reject=gettext_lazy("Something else, or not received: skip it"),
    rule=gettext_lazy("Invoices, uncashed cheques and money paid out must not be imported."),
    status=gettext_lazy("the money was received"),
    direction_question=gettext_lazy("Which rows are money received?"),
    direction_note=gettext_lazy("Rows under “%(name)s” are read as money received, as you chose."),
    other_direction=gettext_lazy("Not among the rows that you chose as money received."),
)


class UndoDuesPayments(Undo[User]):
    kind = "dues"
    effect = gettext_lazy("Each payment will be reversed. The members will see your reason.")

    def lock(self, batch: ImportBatch) -> None:
        lock_accounts(*account_ids(batch.created))

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        for payment in Payment.objects.counting().filter(pk__in=batch.created, receipt__isnull=False):
            yield _("A confirmed bank receipt is attached to “%(row)s”.") % {"row": payment.receipt}
        has_refunds = Payment.objects.counting().filter(amount__lt=0).exists()
        for account, payments in by_account(batch.created) if has_refunds else ():
            if obstacle := obstacle_to_reversing(account, payments):
                yield f"{account.subject.firm}: {obstacle}"

    def undo(self, batch: ImportBatch, *, by: User, reason: str) -> None:
        reverse_payments(ids=batch.created, reason=reason, by=by)


def payments_importer(by: User) -> Importer:
    references = ("member", *CODED_COLUMNS)
    importer = importer_of(
        "dues", PAYMENTS, partial(DuesPayments, by), UndoDuesPayments(), references, doubts=find_doubts
    )
    return replace(importer, write=write_payments)


class DuesPayments(PaymentRecords):
    """A payment that is recorded already is skipped, so that a bank statement can be imported again."""

    heads = (MEMBER.title, AMOUNT.title, PURPOSE.title, PAID_ON.title, REFERENCE.title, gettext_lazy("Description"))
    kind = UndoDuesPayments.kind
    wording = WORDING

    def __init__(self, by: User, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        self.by = by
        self.debts = Debts(by)
        self.payers = Payers(list(self.debts.dues), remembered_payers(self.debts.accounts))
        for firm, accounts in self.debts.dues.items():
            self.ledgers[firm] = ledger_of([*accounts, *self.debts.courses[firm]])
        if not self.debts.accounts:
            checked.refuse("", 0, "", [_("No member has been charged yet. Set a yearly fee first.")])

    def questions(self) -> tuple[Missing, ...]:
        if all(one.names & {"member", "identifier", "narration", "purpose"} for one in self.statements.values()):
            return super().questions()
        return (*super().questions(), Missing("member", MEMBER.title, is_column=True))

    def payer_of(self, line: Line) -> Firm | None:
        return self.payers.of(line, is_from_bank=self.statement(line).is_from_bank)

    def list_reversed(self) -> list[tuple[Hashable, Entry]]:
        return [
            (firm, entry_of(payment, account.subject))
            for firm, accounts in self.debts.dues.items()
            for account in (*accounts, *self.debts.courses[firm])
            for payment in account.payments
            if payment.is_reversed and payment.amount > 0 and not (payment.is_waiver or payment.is_credit_transfer)
        ]

    def payer_names(self, row: PaymentRow) -> list[str]:
        return self.payers.names_in(row.line, row.payer)

    def other_names(self, row: PaymentRow) -> list[str]:
        network = self.debts.dues[row.payer][-1].subject.schedule.network
        return [network.name, str(network)]

    def years_of(self, line: Line, payer: Any) -> list[int]:
        """A row that gives the fee of exactly one year is about that year."""
        owed = self.owed(line)
        years = [year_of(account) for account in self.debts.dues[payer] if account.fee == owed]
        return super().years_of(line, payer) or (years if len(years) == 1 else [])

    def debt_of(self, years: list[int]) -> Hashable:
        return years[0] if len(years) == 1 else None

    def debt_size(self, payer: Any, amount: int) -> int:
        """The member's largest fee, unless the amount is just what is left of a debt."""
        accounts = [*self.debts.dues[payer], *self.debts.courses[payer]]
        is_remainder = any(account.outstanding == amount for account in accounts)
        return 0 if is_remainder else max(account.fee for account in self.debts.dues[payer])

    def load_refunds(self) -> Refunds:
        return DuesRefunds(self.ledgers, load_deductions(self.kind), self.debts)

    def accept_replacements(self, replacements: list[Transfer]) -> list[Transfer]:
        """The refunds are allocated before the payments, which may settle a debt that a refund has reopened."""
        for refund in replacements:
            try:
                new_debt = allocate_refund(refund, self.debts)
            except ValidationError as error:
                refund.line.refuse_all(error)
                continue
            text = _("A refund of %(amount)s will be entered on the account of “%(member)s”.")
            text %= {"amount": rial(-refund.entry.amount), "member": refund.payer}
            debt = _("It will owe %(amount)s again.") % {"amount": rial(new_debt)} if new_debt else ""
            refund.line.note(f"{text} {debt}".strip())
        return replacements

    def settle(self, rows: list[tuple[Line, Transfer]]) -> list[tuple[Line, Transfer]]:
        """Rows that name their year come first, then the others by date, however the file is sorted."""
        rows = super().settle(rows)
        if not self.checked.is_good:
            return rows
        received = [row for row in rows if row[1].entry.amount > 0]
        for line, transfer in sorted(received, key=lambda row: (not row[1].years, row[1].entry.paid_on)):
            try:
                self.debts.allocate(transfer, self.statement(line))
            except ValidationError as error:
                transfer.payments = []
                self.reject(line, error)
        return [(line, transfer) for line, transfer in rows if transfer.payments]

    def reject(self, line: Line, error: ValidationError) -> None:
        """A list can be corrected, but a bank's statement cannot."""
        if self.statement(line).is_from_bank:
            line.skip(" ".join(error.messages))
            line.warn(_("Money from a member that does not fit its dues is not imported. Check the reason below."))
        elif not self.checked.missing:  # an answer may change what is owed
            line.refuse_all(error)

    def validate(self, line: Line, record: Transfer) -> None:
        for payment in record.payments:
            bulk.clean_entry(payment)

    def shown(self, record: Transfer) -> list[str]:
        entry = record.entry
        payments = record.payments
        names_learners = self.debts.sees_courses
        if entry.amount < 0:
            parts = itemise([(one.subject, -one.amount) for one in payments], names_learners=names_learners)
            purpose = f"{_('Refunded')} · {' + '.join(parts)}"
        elif split := self.debts.splits.get(record):
            purpose = split.describe(names_learners=names_learners)
        elif len(payments) == 1 and (names_learners or payments[0].charge_id):
            purpose = purpose_of(payments[0].subject)
        else:
            purpose = " + ".join(
                itemise([(one.subject, one.amount) for one in payments], names_learners=names_learners)
            )
        text = self.statement(record.line).description(record.line)
        return [str(record.payer), rial(entry.amount), purpose, format_day(entry.paid_on), entry.reference, text]

    def totals(self, records: list[Transfer]) -> list[tuple[Any, str]]:
        sums: Counter[str] = Counter()
        received = [record for record in records if record.entry.amount > 0]
        for payment in (payment for record in received for payment in record.payments):
            sums[purpose_of(payment.subject) if payment.charge else _("Course fees")] += payment.amount
        surplus = sum(split.surplus for split in self.debts.splits.values())
        refunds = [(_("Of these, refunds due"), number(surplus))] if surplus else []
        if refunded := -sum(record.entry.amount for record in records if record.entry.amount < 0):
            refunds.append((_("Refunded, in rials"), number(refunded)))
        return [*super().totals(received), *((label, number(sums[label])) for label in sorted(sums)), *refunds]

    def write_all(self, records: list[Transfer]) -> list[Payment]:
        payments = [payment for record in records for payment in record.payments]
        overpaid = {next(iter(split.parts)) for split in self.debts.splits.values() if split.surplus}
        bulk.record_payments(payments=payments, balances=self.debts.balances, by=self.by, overpaid=overpaid)
        confirmed = {}
        for one in self.transfers:
            rows = [part.row for part in one.match.parts] if one.match else one.payments
            if rows and rows[0].charge_id and (key := self.payers.confirmed.get((one.line.sheet.name, one.line.row))):
                confirmed[key] = rows[0]
        remember_payers(confirmed)
        return payments
