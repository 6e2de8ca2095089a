"""Remarks beside a payment. No list has every way to say “not paid”, so this one has the harmless words instead."""

import re

from persian.text import search_key
from spreadsheets.payments.words import MONTH

WORD = re.compile(r"[^\W\d_]{2,}")
CODE = re.compile(r"[a-z]+-?\d[a-z\d]*")
HARMLESS = re.compile(
    "(?:حق|عضویت|حقعضویت|شهریه|ورودیه|دوره|اموزش|سال|سالانه|سالیانه|امسال|پارسال|جاری|سالجاری|قبل|گذشته|معوقه?|ماه"
    "|پرداخت|واریز|دریافت|وصول|تسویه|انتقال|تایید|پاس|موفق|شده?|کامل|قسط|نوبت|مرحله|اول|دوم|سوم|چهارم|علی|الحساب"
    "|علیالحساب|نقدا?|کارت|خوان|کارتخوان|پوز|پایا|ساتنا|پل|شبا|شتاب|حواله|فیش|رسید|اینترنت|انلاین|درگاه|همراه|خودپرداز"
    "|بانک|حساب|شعبه|ملی|ملت|صادرات|تجارت|سپه|رفاه|مسکن|کشاورزی|پارسیان|پاسارگاد|سامان|معاف|کارمزد"
    f"|شماره|کد|پیگیری|رهگیری|سند|مورخ|مبلغ|وجه|ریال|تومان|هزار|میلیون|شرکت|بابت|توسط|برای|از|به|با|در|طی|{MONTH})ی?"
    "|dues|membership|annual|fee|paid|payment|received|cash|card|bank|transfer|online|install?ment|slip|ref|for|by|in|of"
)
ABOUT_THE_PAYER = re.compile(
    r"\b(?:نام|مدیر|مدیرعامل|نماینده|رابط|سمت|شهر|شهرستان|استان|نشانی|ادرس|ایمیل|رسته|بخش|فعالیت|اندازه|شعبه|کانال|روز"
    r"|(?:وضعیت|نوع) (?:عضویت|عضو|شرکت|بنگاه)|\w*کننده|name|manager|contact|city|address|email|sector|size|branch|by)\b"
)


def is_harmless(text: str, payer: str) -> bool:
    """Whether a remark only says who paid, how and for what."""
    found = set(WORD.findall(CODE.sub(" ", search_key(text)))) - set(WORD.findall(search_key(payer)))
    return all(map(HARMLESS.fullmatch, found))
