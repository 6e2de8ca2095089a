"""Bilingual fields: choose the text to show and mark untranslated text."""

import re

from django.utils.html import format_html
from django.utils.safestring import SafeString
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from persian.sample_english import sample_english, sample_name

PERSIAN = re.compile("[\u0621-\u064a\u0671-\u06d3]")


def in_language(persian: str, english: str) -> str:
    """The English text on English pages, falling back to the Persian."""
    return english if english and get_language() == "en" else persian


def shown(name: str) -> property:
    """A model property that returns the field or its ``_en`` twin, by the active language."""
    return property(lambda row: in_language(getattr(row, name), getattr(row, f"{name}_en")))


def persian_mark(text: str) -> SafeString:
    """The “(in Persian)” label for untranslated text on English pages; otherwise ''."""
    if get_language() == "fa" or not PERSIAN.search(sample_name(text)) or sample_english(text):
        return SafeString("")
    return format_html('<small class="muted" lang="en" dir="ltr">{}</small>', _("(in Persian)"))
