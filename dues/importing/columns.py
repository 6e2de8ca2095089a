"""The columns of a file of dues, and its blank template."""

import re

from dues.models import Charge
from persian.text import search_key
from persian.wording import gettext as _
from persian.wording import gettext_lazy
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from spreadsheets.importing.money import MONEY_UNIT
from spreadsheets.payments.columns import AMOUNT, MEANINGS, PAID_ON, refine_columns
from spreadsheets.reading.cells import cell_text
from spreadsheets.reading.columns import FIRST, Column
from spreadsheets.reading.sheets import Kind
from spreadsheets.reading.table import Table

MEMBER = Column(
    "member",
    gettext_lazy("Member"),
    ("نام عضو", "نام", "بنگاه", "نام بنگاه", "شرکت", "نام شرکت", "Name", "Firm", "Company"),
    pattern="(?:نام|مشخصات)?(?:(?:واریز|پرداخت)کننده|ذی[نت]فع|فرستنده|طرفحساب|طرفمقابل|صاحبحسابمبدا){1,2}"
    "|نامونامخانوادگی|(?:payer|sender|counterparty)(?:name)?",
)
IDENTIFIER = Column(
    "identifier",
    gettext_lazy("National ID or mobile number"),
    ("شناسه ملی", "کد ملی", "شماره همراه", "موبایل", "تلفن همراه", "شماره پروانه", "National ID", "Mobile"),
    join="\n",
)
YEAR = Column(
    "year",
    gettext_lazy("Year"),
    pattern="(?:بابت|برای|مربوطبه)سال|سال(?:(?:حق)?عضویت|مالی|بدهی|مربوطه?)|دوره(?:عضویت|مالی)|(?:dues|membership|for)year",
)
PURPOSE = Column("purpose", gettext_lazy("For what"), ("بابت", "موضوع", "علت واریز", "Purpose", "For"), join="؛ ")
REFERENCE = Column(
    "reference",
    gettext_lazy("Bank reference"),
    join=FIRST,
    pattern="(?:شماره|کد|شناسه|ش)?(?:پیگیری|رهگیری|فیش|سند|مرجع|ارجاع|سریال)(?:بانکی?|تراکنش)?|(?:شماره|شناسه)تراکنش"
    "|ref(?:erence)?(?:no|number|id)?",
)
NAMES_PURPOSE = re.compile(r"حق ?عضویت|شهریه|ورودیه|دوره اموزشی|\b(?:dues|tuition|course fee)\b")
ABOUT_THE_BANK = re.compile(r"شعبه|بانک|کانال|\b(?:روز|ارز)\b|تاریخ|branch|bank|channel|currency|date")
WORD = re.compile(r"[^\W\d]{3}")


def refine_dues_columns(table: Table, suggested: list[str | None]) -> list[str | None]:
    """An unknown column is part of the description if it names a purpose, or may name the payer."""
    names = refine_columns(table, suggested)
    lacks_payer = "narration" in names and not {"member", "identifier"} & set(names)
    for at in [at for at, name in enumerate(names) if name is None]:
        pattern = WORD if lacks_payer and not ABOUT_THE_BANK.search(search_key(table.heads[at])) else NAMES_PURPOSE
        if any(pattern.search(search_key(cell_text(cell))) for cell in table.column(at)):
            names[at] = "narration"
    return names


PAYMENTS = Kind(
    "dues",
    gettext_lazy("Dues"),
    (MEMBER, IDENTIFIER, AMOUNT, MONEY_UNIT, PAID_ON, YEAR, PURPOSE, REFERENCE, *MEANINGS),
    refine=refine_dues_columns,
)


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
