"""What banks, gateways and treasurers write in cells. Each pattern is matched against a ``search_key``."""

import re

from persian.text import search_key
from persian.typed_days import MONTHS_FA

YES = re.compile(r"بله|بلی|اری|دارد|شد|yes|y|true|[✓✔✅☑]\W?")
NO = re.compile(r"خیر|نه|no|n|false|[✗✘✖❌]\W?")
SUCCEEDED = re.compile(
    r"(?:(?:تراکنش|عملیات|پرداخت|واریز|انتقال) )?"
    r"(?:موفق(?:یت ?امیز)?|(?:با موفقیت )?(?:پرداخت|واریز|دریافت|وصول|انجام|تایید|تسویه|پاس|نقد|تکمیل)(?: ?شده?| کرده)?"
    r"|قطعی|نهایی|کامل|تسویه کامل)(?: است)?\.?"
    r"|success(?:ful)?|succeeded|paid|ok|completed?|done|settled|cleared|confirmed|verified|received|posted"
)
RETURNED = re.compile(
    r"\b(?:نا ?موفق|غیر ?موفق|برگشت|بازگشت|عودت|مرجوع|استرداد|مسترد|ابطال|باطل|لغو|کنسل|رد ?شد|واخواست|اصلاحیه"
    r"|(?:پرداخت|واریز|دریافت|وصول|انجام|تایید|پاس|نقد) ?ن(?:شد|کرد)|عدم (?:پرداخت|وصول|موجودی|تایید)"
    r"|در (?:انتظار|جریان وصول)|بخشود|معاف\b(?! از (?:کارمزد|مالیات))|قول\b|قرار (?:است|شد)|خواهد|waived|promised"
    r"|(?:کسری?|فاقد) موجودی|بلا ?محل|insufficient"
    r"|fail|unsuccessful|bounced|returned|revers|refund|cancel|void|declined|rejected|unpaid|not paid|pending)"
)
FAILED = re.compile(rf"{RETURNED.pattern}|\A(?:رد\Z|خطا|انصراف|منقضی|معلق|در حال|نشده?\Z|error|expired|nok\Z)")
INCOMING = re.compile(
    r"\b(?:واریزی?|دریافتی?|بستانکار|بس|ورودی?|وارده|وصولی?|درامد|credit|deposit|income|cr|c|in|incoming)\b|\A\+\Z"
)
OUTGOING = re.compile(
    r"\b(?:برداشتی?|بدهکار|بد|خروجی?|صادره|کارمزد|debit|withdrawal|dr|d|out|outgoing)\b"
    r"|\A(?:پرداختی?|هزینه|خرج|expense)\Z"
)
CREDIT = re.compile("بستانکار|بس|credit|cr|c")  # money in for a bank, money out in an accountant's books
DIRECTION = re.compile("واریز|برداشت|بستانکار|درامد|credit|debit|deposit|withdrawal|income")
METHOD = re.compile("نقدی?|غیر ?نقدی|چک|فیش|کارت ?خوان|حق عضویت|قسط.*|cash|cheque")
BANKS_OWN = re.compile(
    r"\b(?:سود (?:سپرده|حساب|بانکی|علی|ماه|کوتاه)|واریز سود|سود\Z|مانده (?:از )?(?:قبل|اول|ابتدا|پایان|انتها|دوره)"
    r"|نقل از|منقول از|interest|(?:opening|closing) balance|(?:brought|carried) forward)\w?\b"
)
MONTH = "|".join(map(search_key, MONTHS_FA))
PERIOD = re.compile(rf"(?:[\W\d]|سال|ماه|{MONTH})*")
ARRIVAL_DATE = re.compile("تاریخ (?:وصول|پرداخت|واریز|دریافت)")
DATE = re.compile(
    rf"\b\d{{1,4}}[-/.]\d{{1,2}}[-/.]\d{{1,4}}|\b\d{{4}}/\d\d?\b|\b(?:{MONTH})(?: ?ماه)? (?:سال )?\d{{4}}"
    r"|(?:شماره|پیگیری|سند|فیش|چک|شعبه|کد|حساب|کارت|ref|no)\W{0,3}\d[\d*.-]*"
)
YEAR = re.compile(r"(?<![\d,*])(?:139|14[0-4])\d(?![\d*]|,\d)")
SHORT_YEAR = re.compile(r"(?:(?<=حق عضویت )|(?<=\bسال ))(?=4[01]\d(?: ?[^\w ,./]|\Z))")  # «حق عضویت ۴۰۴»
YEARS_AGO = (
    re.compile(r"\b(?:امسال|سال ?جاری|this year)\b"),
    re.compile(r"\b(?:پارسال|سال (?:قبل|گذشته)|last year)\b"),
)
FOR_YEAR = re.compile(r"عضویت|معوق|بابت|بدهی|تعهدات|برنامه|dues|membership|arrears")


def years_in(text: str) -> list[int]:
    """The Jalali years that a text names, apart from those in dates and document numbers."""
    return sorted(set(map(int, YEAR.findall(SHORT_YEAR.sub("1", DATE.sub(" ", search_key(text)))))))
