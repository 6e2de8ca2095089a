"""The columns of a file of dues, and its blank template."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from dues.models import Charge
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from spreadsheets.importing.money import MONEY_UNIT
from spreadsheets.payments.columns import AMOUNT, MEANINGS, PAID_ON, refine_columns
from spreadsheets.reading.columns import FIRST, Column
from spreadsheets.reading.sheets import Kind

MEMBER = Column(
    "member",
    gettext_lazy("Member"),
    ("نام عضو", "نام", "بنگاه", "نام بنگاه", "شرکت", "نام شرکت", "Name", "Firm", "Company"),
    pattern="(?:نام|مشخصات)?(?:(?:واریز|پرداخت)کننده|ذینفع|فرستنده|طرفحساب|طرفمقابل|صاحبحسابمبدا){1,2}"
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
PAYMENTS = Kind(
    "dues",
    gettext_lazy("Dues"),
    (MEMBER, IDENTIFIER, AMOUNT, MONEY_UNIT, PAID_ON, YEAR, PURPOSE, REFERENCE, *MEANINGS),
    refine=refine_columns,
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
