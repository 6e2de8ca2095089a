"""The words around a payment. No list has every way to say “not paid”, so this one has the harmless words instead."""

import re
from collections.abc import Collection, Iterable

from persian.text import search_key
from spreadsheets.payments.words import MONTH

WORD = re.compile(r"[^\W\d_]{2,}|[?؟✗✘✖❌×]")
CODE = re.compile(r"\b(?:[a-z]{1,2}|trx|txn|ref|rrn|pos)-?\d[a-z\d]*|\S+@\S+")
PAYER = "<payer>"
LONGEST_NAME = 4  # words that may be written as one
PAYING = "پرداخت|واریز|دریافت|وصول|تسویه|paid|payment|received|receipt|deposit"
COURSE = "شهریه|دوره|اموزش|کارگاه|کلاس|سمینار|course|tuition|training|workshop"
IN_ROWS = (
    f"{PAYING}|{COURSE}|{MONTH}|{PAYER}|ها|های|الف"
    # what for
    "|حق|عضویت|حقعضویت|تمدید|سال|سالانه|سالیانه|امسال|پارسال|جاری|سالجاری|قبل|گذشته|ماه|ماهه|نیمه|کامل|قسط|اقساط|نوبت"
    "|مرحله|اول|دوم|سوم|چهارم|پنجم|ششم|اخر|نهایی|علیالحساب|dues|membership|annual|fee|install?ment|first|second|full|year"
    # how
    "|انتقال|تایید|پاس|موفق|شده?|گردید|انجام|نقدا?|کارت|خوان|کارتخوان|پوز|پایا|ساتنا|پل|شبا|شتاب|شاپرک|حواله|فیش|رسید"
    "|اینترنت|انلاین|درگاه|همراه|موبایل|خودپرداز|دستگاه|حضوری|داخلی|وارده|تراکنش|بانک|حساب|شعبه|ملی|ملت|صادرات|تجارت"
    "|سپه|رفاه|مسکن|کشاورزی|پارسیان|پاسارگاد|سامان|cash|card|bank|transfer|online|slip|pos|atm"
    "|شماره|کد|شناسه|پیگیری|رهگیری|مرجع|سند|مورخ|تاریخ|ساعت|مبلغ|وجه|ریال|تومان|هزار|میلیون|میلیارد|ref|reference|rial|toman"
    # who
    "|شرکت|سهامی|خاص|اقا|خانم|مهندس|دکتر|مدیرعامل|نام|بنام|کننده|واریزکننده|شبکه|فراگیر|خوشه|انجمن"
    "|بابت|جهت|توسط|طرف|طریق|برای|از|به|با|در|طی|for|by|in|of|from|via|and|the"
)
IN_TITLES = (
    "فهرست|لیست|صورت|گزارش|جدول|ریز|گردش|عضو|اعضاء?|بنگاه|کنندگان|مبالغ|ارقام|اعداد|کلیه|همه|واحد|است|تا|الی|لغایت|پایان"
    "|تاکنون|امروز|مالی|بهار|تابستان|پاییز|زمستان|سه|شش|صفحه|برگه?|کاربرگ|شیت|ورق|چاپ|بسمه|باسمه|تعالی|خدا|برنامه|عمل|طرح|نهاد"
    "|ردیف|زمان|روز|نوع|نحوه|روش|شیوه|سریال|ارجاع|پایانه|ترمینال|مبدا|مقصد|تلفن|تماس|ثبت|جمع|کل|میزان|اخذ|عملیات|موثر|اخرین"
    "|sheet|table|list|report|statement|member|amount|date|time|value|transaction|row|no|number|id|code|method|phone|total"
    "|مجموع|بخش|صنعتی|استان|data|thousand|million|irr|on|account"
)
DEBTS = "معوقه?|معوقات|مانده|باقیمانده|الباقی|بدهی|بدهکاران|تعهد|تعهدات|arrears|balance"
CHEQUES = "چک|صیاد|سررسید|cheque"
ROW_WORD, TITLE_WORD, DEBT_WORD, CHEQUE_WORD = (
    re.compile(f"(?:{words})(?:ی?(?:های?|شده)?|s)") for words in (IN_ROWS, f"{IN_ROWS}|{IN_TITLES}", DEBTS, CHEQUES)
)
SAYS_PAID = re.compile(PAYING)
SAYS_CASHED = re.compile(r"\b(?:وصول|پاس|نقد) ?شده?\b|\Aوصول چک|\b(?:وصولی|cleared)\b")
# Harmless as a whole, though one of their words is not.
PHRASES = re.compile(
    r"(?:معاف از|بدون) کارمزد|علی الحساب|بین بانکی|(?:بخشی|قسمتی) از|مابقی(?= حق)"
    r"|\b(?:از|به|شماره) سپرده|صورت ?حساب (?:بانکی?|سپرده)|\bبه صورت|\bشعبه \w+"
)
# Harmless words that together say that money went to the member, is still to come, or is only carried over.
OTHER_MEANING = re.compile(
    rf"\b(?:به|در وجه) (?:(?:حساب|کارت|شبا)ی? (?:شماره )?(?:به نام |بنام )?)?(?:شرکت |اقای |خانم )?"
    rf"(?:{PAYER}|عضو\b|اعضا|بنگاه|شرکت)"
    r"|\b(?:حواله|انتقال|پایا|ساتنا) (?:وجه )?به (?:شماره )?(?:حساب|کارت|شبا)(?: شماره)?\Z"  # whose, it does not say
    r"|\b(?:از|توسط) (?:حساب |طرف )?(?:شبکه|خوشه|انجمن)"
    rf"|\b(?:برای|جهت|در|for) (?:نوبت |مرحله )?(?:{PAYING}|تایید|پیگیری)\b(?! حق| قسط)"
    rf"|\A(?:پرداخت|واریز|تسویه) (?:در|طی) (?:{MONTH}|اخر|قسط|ماه|سال)|\bانتقالی? (?:از|به) (?:سال|دوره)|صورت حساب"
    r"|\bحق (?!عضویت)|\bبابت (?:اینترنت|دستگاه|کارت|درگاه|موبایل|شبکه|مسکن)|\A(?:پیگیری|سند حق عضویت)\Z"
    r"|\b(?:برنامه|تعهد|تعهدات) (?:پرداخت|واریز|وصول)|\bجدول اقساط|\bپرداختی? ?(?:های |بدهی )?(?:معوق\b|شبکه|انجمن)"
)
ABOUT_THE_PAYER = re.compile(
    r"\A(?:(?:نام|کد|تعداد|سال|نوع|زمینه) )?"
    r"(?:نام(?= و نام|\Z| خانوادگی| پدر| بانک| شرکت)|مدیر|مدیرعامل|نماینده|رابط|سمت|شهر|شهرستان|استان"
    r"|نشانی|ادرس|ایمیل|رسته|بخش"
    r"|فعالیت|اندازه|شعبه|کانال|روز|کارکنان|تاسیس"
    r"|(?:وضعیت|نوع) (?:عضویت|عضو|شرکت|بنگاه)|(?:ثبت|واریز|پرداخت|تایید) ?کننده"
    r"|بانک|name|manager|contact|city|address|email|sector|size|branch|\w+ by)\b"
)


def name_words(names: Iterable[str]) -> set[str]:
    """Each word of these names, and neighbouring words written as one."""
    return {
        "".join(words[start : start + length])
        for words in (WORD.findall(search_key(name)) for name in names)
        for start in range(len(words))
        for length in range(1, LONGEST_NAME + 1)
    }


def with_payer_marked(words: list[str], payer: Collection[str]) -> list[str]:
    marked = list(words)
    for start in range(len(words)):
        for end in range(start + 1, min(start + LONGEST_NAME, len(words)) + 1):
            if (run := "".join(words[start:end])) in payer and not ROW_WORD.fullmatch(run):
                marked[start:end] = [PAYER] * (end - start)
    return marked


def is_harmless(
    text: str, payer: Collection[str] = (), *, known: Collection[str] = (), is_title: bool = False, context: str = ""
) -> bool:
    """Whether a text only says who paid, how and for what. ``payer`` and ``known`` are ``name_words()``.

    A debt is harmless if the text or its ``context`` says that it was paid, and a cheque if it was cashed.
    """
    key = search_key(text)
    words = with_payer_marked(WORD.findall(PHRASES.sub(" ", CODE.sub(" ", key))), payer)
    patterns = [TITLE_WORD if is_title else ROW_WORD]
    patterns += [DEBT_WORD] if SAYS_PAID.search(f"{key} {context}") else []
    patterns += [CHEQUE_WORD] if SAYS_CASHED.search(f"{key} {context}") else []
    are_known = all(word in known or any(pattern.fullmatch(word) for pattern in patterns) for word in words)
    return are_known and not OTHER_MEANING.search(" ".join(words))
