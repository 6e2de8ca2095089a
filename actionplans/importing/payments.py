"""Payments of approved commitments, as the books of an institution list them."""

import datetime as dt
import re
from collections import Counter, defaultdict
from dataclasses import replace
from functools import cached_property, partial
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from actionplans.importing.columns import MONEY, PLAN
from actionplans.importing.references import BY_PLAN, PlanIndex, reference_text, year_said
from actionplans.importing.undo import UndoPayments
from actionplans.models import Funding, Payment
from actionplans.services import record_payment
from council.importing.institutions import Institutions
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import format_day, year_of
from persian.numbers import number, rial
from persian.text import plain
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from spreadsheets.importing.money import MONEY_UNIT, Amounts
from spreadsheets.importing.records import PassedOver, Records, importer_of
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Importer, Missing
from spreadsheets.reading.columns import Column, head_key
from spreadsheets.reading.sheets import Kind, Sheet

COLUMNS = (
    Column("funding", gettext_lazy("Commitment"), ("تعهد مالی", "شرح تعهد", "Funding")),
    PLAN["year"],
    replace(PLAN["plan_number"], others=(*PLAN["plan_number"].others, "Plan Number")),
    PLAN["plan_title"],
    replace(MONEY["institution"], others=(*MONEY["institution"].others, "پرداخت‌کننده", "دستگاه", "نهاد", "Payer")),
    Column(
        "amount",
        gettext_lazy("Amount, in rials"),
        ("مبلغ", "مبلغ پرداختی", "مبلغ پرداخت", "مبلغ واریزی", "پرداختی", "پرداخت", "Amount", "Paid"),
        is_required=True,
        is_per_row=True,
    ),
    replace(MONEY_UNIT, others=(*MONEY_UNIT.others, "واحد", "Unit")),
    Column(
        "paid_on",
        gettext_lazy("Paid on"),
        ("تاریخ", "تاریخ پرداخت", "تاریخ واریز", "تاریخ سند", "روز پرداخت", "Date", "Payment Date"),
    ),
    Column(
        "note", gettext_lazy("Note"), ("توضیح", "توضیحات", "بابت", "شرح", "شماره سند", "سند", "Description"), join="؛ "
    ),
)
PAYMENTS = Kind("payments", gettext_lazy("Payments"), COLUMNS, grouping=BY_PLAN)
FUNDING_KEY = re.compile(r"1[34]\d\d/\d+/f\d+")  # as the portal's exports name a commitment
IMPLAUSIBLE = 1000  # times smaller than what was approved


def payments_importer(by: Any) -> Importer:
    return importer_of("payments", PAYMENTS, partial(Payments, by), UndoPayments(), references=("funding",))


def open_fundings() -> dict[str, Funding]:
    """What was approved for years that are not closed, by number. One query."""
    fundings = Funding.objects.approved().exclude(plan__year__state=ProgramYear.State.CLOSED)
    fundings = fundings.select_related("plan__year", "institution", "decision").with_paid()
    return {str(funding.pk): funding for funding in fundings.order_by("-plan__year__year", "plan__number", "pk")}


def title_of(funding: Funding) -> str:
    """«۱۴۰۳: دانشگاه: ۳. بازار مشترک، ۱٬۵۰۰٬۰۰۰ ریال»."""
    words = {"year": localised(funding.plan.year.year), "funding": funding, "amount": rial(funding.approved)}
    return _("%(year)s: %(funding)s, %(amount)s") % words


class Commitments:
    """Finds the commitment that a row pays. One that fits none, or several, is asked about."""

    def __init__(self) -> None:
        self.by_key, self.institutions = open_fundings(), Institutions()
        self.titles = {key: title_of(funding) for key, funding in self.by_key.items()}
        self.plans = PlanIndex(funding.plan for funding in self.by_key.values())
        self.by_plan: dict[int, list[Funding]] = defaultdict(list)
        self.by_title: dict[str, list[Funding]] = defaultdict(list)
        for key, funding in self.by_key.items():
            self.by_plan[funding.plan_id].append(funding)
            self.by_title[head_key(self.titles[key])].append(funding)

    @cached_property
    def by_natural_key(self) -> dict[str, list[Funding]]:
        return {funding.key: [funding] for funding in self.by_key.values()}

    def of(self, line: Line, day: dt.date | None) -> Funding | None:
        said, number, payer = (line.text(name) for name in ("funding", "plan_number", "institution"))
        title, year = line.text("plan_title") or line.group, year_said(line)
        if not (said or number or title):
            line.refuse("funding", _("Identify the pledge being paid by giving its plan and institution."))
            return None
        fitting = (self.by_natural_key.get(plain(said)) if FUNDING_KEY.fullmatch(plain(said)) else None) or []
        fitting = fitting or self.by_title.get(head_key(said), [])
        if not fitting:
            names_plan = not (number or plain(said).isdecimal())  # the number of a commitment is not that of its plan
            plans = self.plans.find(number, title or (said if names_plan else ""), year, day)
            fitting = [funding for plan in plans for funding in self.by_plan[plan.pk]]
        if payer:
            key = self.institutions.words.get(head_key(payer))
            fitting = [funding for funding in fitting if funding.institution.key == key]
        if len(fitting) == 1:
            return fitting[0]
        text = reference_text(said, number, title, payer, year=localised(year or (year_of(day) if day else "")))
        choices = {str(one.pk): self.label(one) for one in (*fitting, *self.by_key.values())}
        return self.by_key.get(line.known("funding", text, {}, choices.items(), _("skip these rows")))

    def label(self, funding: Funding) -> str:
        return " · ".join(filter(None, [self.titles[str(funding.pk)], funding.subject]))


class Payments(Records):
    """A payment that is recorded already is passed over, as often as it is there."""

    heads = (COLUMNS[0].title, gettext_lazy("Amount, in rials"), gettext_lazy("Paid on"), gettext_lazy("Note"))

    def __init__(self, by: Any, sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        self.by, self.commitments = by, Commitments()
        counting = Payment.objects.counting().filter(funding__in=self.commitments.by_key)
        self.recorded = Counter(counting.values_list("funding_id", "amount", "paid_on"))
        self.amounts = Amounts(sheets, "amount", checked, answers)
        self.paid: Counter[int] = Counter()
        self.seen: set[tuple[Any, ...]] = set()

    def questions(self) -> tuple[Missing, ...]:
        return (Missing("paid_on", _("Paid on"), hint=_("A Jalali date, such as 1403/06/31.")),)

    def read(self, line: Line) -> Payment:
        line.refuse_merged("amount")
        day, amount = line.day("paid_on"), self.amounts.read(line)
        funding = self.commitments.of(line, day)
        if funding is None:
            raise PassedOver
        facts = (funding.pk, amount, day)
        if self.recorded[facts] > 0:
            self.recorded[facts] -= 1
            raise PassedOver(_("A payment of this amount is already recorded for this pledge and date."))
        if facts in self.seen:
            line.warn(_("An earlier row has the same pledge, amount and date. Both will be imported."))
        self.seen.add(facts)
        said = {"amount": amount, "paid_on": day}  # ``validate`` refuses what is missing
        return Payment(funding=funding, note=line.text("note"), **said)

    def finish(self) -> None:
        self.amounts.finish()

    def validate(self, line: Line, record: Payment) -> None:
        record.full_clean(exclude=["funding", "recorded_by"], validate_unique=False, validate_constraints=False)
        funding: Any = record.funding  # approved, and annotated with what is paid
        left = funding.approved - funding.paid - self.paid[funding.pk]
        if record.amount > left:
            text = _("Together with the rows above, this exceeds the remaining approved amount. Remaining: %(left)s.")
            raise ValidationError({"amount": text % {"left": rial(left)}})
        self.paid[funding.pk] += record.amount
        if record.amount * IMPLAUSIBLE < funding.approved:
            line.warn(_("The amount is less than a thousandth of the pledge. Check the unit."))

    def shown(self, record: Payment) -> list[str]:
        return [self.commitments.label(record.funding), rial(record.amount), format_day(record.paid_on), record.note]

    def totals(self, records: list[Payment]) -> list[tuple[Any, str]]:
        return [(_("Total, in rials"), number(sum(record.amount for record in records)))]

    def write(self, record: Payment) -> Any:
        facts = {name: getattr(record, name) for name in ("funding", "amount", "paid_on", "note")}
        return record_payment(**facts, by=self.by)


def blank_payments() -> BlankSheet:
    """Each commitment that may be paid is offered; plan and institution need not be written beside it."""
    return BlankSheet(
        _("Payments"),
        [
            BlankColumn(COLUMNS[0].title, 64, [title_of(funding) for funding in open_fundings().values()]),
            BlankColumn(_("Amount, in rials"), 20, is_number=True),
            BlankColumn(_("Paid on"), hint=_("A Jalali date, such as 1403/06/31.")),
            BlankColumn(_("Note"), 44),
        ],
    )
