"""Texts that are kept in Persian and in English: which of both a page shows, and the mark of what is Persian only."""

import re

from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from persian.sample_english import sample_english

PERSIAN = re.compile("[\u0621-\u064a\u0671-\u06d3]")


def in_language(persian: str, english: str) -> str:
    """The English text where English is read and there is one, else the Persian: the visible fallback of every pair."""
    return english if english and get_language() == "en" else persian


def shown(name: str) -> property:
    """For a model: its column of this name, and the English twin of it, as one text in the language of the page."""
    return property(lambda row: in_language(getattr(row, name), getattr(row, f"{name}_en")))


def persian_mark(text: str) -> SafeString:
    """“(in Persian)” for who reads English, beside a text that was never written in English; '' beside a Latin one."""
    if get_language() == "fa" or not PERSIAN.search(text) or sample_english(text):
        return SafeString("")
    return format_html('<small class="muted" lang="en" dir="ltr">{}</small>', _("(in Persian)"))
