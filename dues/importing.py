"""Payments of dues from a spreadsheet, through the shared import wizard."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from dues.balances import accounts_of
from dues.models import Charge, Payment
from dues.services import record_payment, reverse_payment
from dues.services.payments import check_payment
from dues.services.receipts import is_same_transfer
from filing.models import ImportBatch
from members.models import Firm
from persian.contacts import mobile_of
from persian.digits import localised
from persian.jalali import format_day, read_year, year_of
from persian.numbers import number, rial
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from spreadsheets.importing.money import MONEY_UNIT, Amounts
from spreadsheets.importing.records import PassedOver, Records, importer_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Importer, Missing
from spreadsheets.importing.undo import Undo
from spreadsheets.reading.columns import Column, head_key
from spreadsheets.reading.sheets import Kind, Sheet

MEMBER = Column(
    "member",
    gettext_lazy("Member"),
    ("نام عضو", "نام", "بنگاه", "نام بنگاه", "شرکت", "نام شرکت", "پرداخت‌کننده", "واریزکننده", "Name", "Firm", "Payer"),
)
IDENTIFIER = Column(
    "identifier",
    gettext_lazy("National ID or mobile number"),
    ("شناسه ملی", "شماره همراه", "موبایل", "تلفن همراه", "شماره پروانه", "National ID", "Mobile"),
)
AMOUNT = Column(
    "amount",
    gettext_lazy("Amount, in rials"),
    ("مبلغ", "حق عضویت", "مبلغ پرداختی", "مبلغ واریزی", "واریز", "Amount", "Paid", "Dues"),
    is_required=True,
    is_per_row=True,
)
PAID_ON = Column("paid_on", gettext_lazy("Paid on"), ("تاریخ", "تاریخ پرداخت", "تاریخ واریز", "Date", "Payment Date"))
YEAR = Column("year", gettext_lazy("Year"), ("سال عضویت", "بابت سال"))
REFERENCE = Column(
    "reference", gettext_lazy("Bank reference"), ("شماره پیگیری", "کد پیگیری", "شماره فیش", "شماره سند", "Reference")
)
PAYMENTS = Kind("dues", gettext_lazy("Dues"), (MEMBER, IDENTIFIER, AMOUNT, MONEY_UNIT, PAID_ON, YEAR, REFERENCE))


class UndoDuesPayments(Undo):
    kind = "dues"
    effect = gettext_lazy("Each payment will be reversed. The members will see your reason.")

    def obstacles(self, batch: ImportBatch) -> Iterator[str]:
        for payment in Payment.objects.counting().filter(pk__in=batch.created, receipt__isnull=False):
            yield _("A confirmed bank receipt is attached to “%(row)s”.") % {"row": payment}

    def undo(self, batch: ImportBatch, *, by: Any, reason: str) -> None:
        for payment in Payment.objects.counting().filter(pk__in=batch.created).order_by("charge", "pk"):
            reverse_payment(payment=payment, reason=reason, by=by)


def payments_importer(by: Any) -> Importer:
    return importer_of("dues", PAYMENTS, partial(DuesPayments, by), UndoDuesPayments(), references=("member",))


def name_key(text: str) -> str:
    return str(head_key(mobile_of(text) or text) or text)


def members_by_name(firms: list[Firm]) -> dict[str, set[str]]:
    found = defaultdict(set)
    for firm in firms:
        for text in (firm.name, firm.name_en, firm.national_id, firm.licence_number, firm.contact_mobile):
            if text:
                found[name_key(text)].add(str(firm.pk))
    return found


class DuesPayments(Records):
    """A payment that is recorded already is skipped, so that a bank statement can be imported again."""

    heads = (MEMBER.title, AMOUNT.title, PAID_ON.title, REFERENCE.title)

    def __init__(self, by: Any, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        accounts = accounts_of(list(Charge.objects.filter(merged_into=None).select_related("schedule", "firm")))
        firms = list(dict.fromkeys(account.subject.firm for account in accounts))
        self.by, self.amounts = by, Amounts(sheets, "amount", checked, answers)
        self.accounts = {(str(one.subject.firm_id), one.subject.schedule.year): one for one in accounts}
        self.names, self.choices = members_by_name(firms), tuple((str(firm.pk), str(firm)) for firm in firms)
        self.recorded: dict[str, list[tuple[int, Payment]]] = defaultdict(list)
        for (member, year), account in self.accounts.items():
            self.recorded[member] += [(year, payment) for payment in account.counting if not payment.is_waiver]

    def questions(self) -> tuple[Missing, ...]:
        return (Missing("paid_on", _("Paid on"), hint=_("A Jalali date, such as 1403/06/31.")),)

    def member_of(self, line: Line) -> str:
        """A row whose name and identifier fit no member, several, or different ones is asked about."""
        said = [text for text in (line.text("member"), line.text("identifier")) if text]
        if not said:
            line.refuse("member", _("Give the member’s name, national ID or mobile number."))
            return ""
        matches = [self.names[name_key(text)] for text in said if name_key(text) in self.names]
        fitting = set.intersection(*matches) if matches else set()
        if len(fitting) == 1:
            return next(iter(fitting))
        return line.known("member", " · ".join(said), {}, self.choices, _("skip these rows"))

    def read(self, line: Line) -> Payment:
        line.refuse_merged("amount")
        day, amount, member = line.day("paid_on"), self.amounts.read(line), self.member_of(line)
        year = line.read("year", lambda cell: read_year(str(cell))) if line.text("year") else day and year_of(day)
        if not member:
            raise PassedOver
        if not year:
            line.refuse("paid_on", _("Enter the date of the payment."))
            raise PassedOver
        facts: dict[str, Any] = {"amount": amount, "paid_on": day}  # ``validate`` checks them
        payment = Payment(reference=line.text("reference"), **facts)
        if self.take_recorded(member, payment, year if line.text("year") else None):
            raise PassedOver(_("This payment is already recorded."))
        if (member, year) not in self.accounts:
            line.refuse("member", _("This member has no dues for %(year)s.") % {"year": localised(year)})
            raise PassedOver
        payment.charge = self.accounts[member, year].subject
        return payment

    def take_recorded(self, member: str, payment: Payment, year: int | None) -> bool:
        """Each recorded payment stands for one row. A row without a year may have paid any year's dues."""
        for its_year, other in self.recorded[member]:
            if year in (None, its_year) and other.amount == payment.amount and is_same_transfer(payment, other):
                self.recorded[member].remove((its_year, other))
                return True
        return False

    def finish(self) -> None:
        self.amounts.finish()

    def validate(self, line: Line, record: Payment) -> None:
        """Each accepted row joins its account, so that later rows are checked against what is left."""
        record.clean_fields(exclude=["charge", "recorded_by"])
        key = (str(record.subject.firm_id), record.subject.schedule.year)
        account = self.accounts[key]
        check_payment(account, amount=record.amount, paid_on=record.paid_on, reference=record.reference)
        self.accounts[key] = replace(account, payments=[*account.payments, record])

    def shown(self, record: Payment) -> list[str]:
        return [str(record.charge), rial(record.amount), format_day(record.paid_on), record.reference]

    def totals(self, records: list[Payment]) -> list[tuple[Any, str]]:
        return [(_("Total, in rials"), number(sum(record.amount for record in records)))]

    def write(self, record: Payment) -> Payment:
        facts = {name: getattr(record, name) for name in ("subject", "amount", "paid_on", "reference")}
        return record_payment(**facts, by=self.by)


def blank_payments() -> BlankSheet:
    unpaid = Charge.objects.with_balance().filter(balance__gt=0).values_list("firm__name", flat=True)
    return BlankSheet(
        _("Dues"),
        [
            BlankColumn(MEMBER.title, 40, list(dict.fromkeys(unpaid))),
            BlankColumn(AMOUNT.title, 20, is_number=True),
            BlankColumn(PAID_ON.title, hint=_("A Jalali date, such as 1403/06/31.")),
            BlankColumn(YEAR.title),
            BlankColumn(REFERENCE.title, 24),
        ],
    )
