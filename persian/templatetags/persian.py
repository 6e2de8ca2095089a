"""Filters that follow the language of the page. They are called in loops, so each stays small."""

from django import template
from django.utils.html import format_html
from django.utils.translation import pgettext

from persian import digits as _digits
from persian import direction
from persian.cities import city_name
from persian.jalali import format_day, format_moment
from persian.jalali import year_name as _year_name
from persian.numbers import file_size as _file_size
from persian.numbers import number, with_percent_sign
from persian.numbers import percent as _percent
from persian.numbers import rial as _rial
from persian.numbers import rial_in_words as _rial_in_words
from persian.pairs import PERSIAN, persian_mark
from persian.private_numbers import MASK_NOTE, has_mask, mask_private_numbers
from persian.sample_english import sample_english

register = template.Library()


@register.filter
def jalali(value, style="long"):
    """A day as it is read: «۳۱ شهریور ۱۴۰۳», in English «21 September 2024»; styles as in ``format_day``."""
    return format_day(value, style) if value else ""


@register.filter
def moment(value):
    """A day with its time: «۳۱ شهریور ۱۴۰۳، ۱۴:۳۰»."""
    return format_moment(value) if value else ""


@register.filter
def digits(value):
    """Text with the digits of the language."""
    return _digits.localised(value)


@register.filter
def num(value, places=None):
    """A number with grouped thousands, rounded to ``places``; a dash when there is none."""
    return number(value, places)


@register.filter
def percent(value):
    """A percent with one decimal, which is a hundred only of what is complete; a dash when there is none."""
    return _percent(value)


@register.filter
def percent_sign(text):
    """A written number with its percent sign: ``share|percent|percent_sign``."""
    return with_percent_sign(text)


@register.filter
def rial(value):
    """Whole rials with their unit; a dash when there are none."""
    return _rial(value)


@register.filter
def rial_in_words(value):
    return _rial_in_words(value)


@register.filter
def file_size(value):
    """«۷۷٫۸ MB»."""
    return _file_size(value)


@register.filter
def jyear(value):
    """A Jalali year, which is 1403 in both languages, in the digits of the language."""
    return _digits.localised(value)


@register.filter
def paired_year(value):
    """A Jalali year with the name that English public pages give it: «۱۴۰۳», “1403 (2024/25)”."""
    number, name = jyear(value), year_name(value)
    return number if number == name else f"{number} ({name})"


@register.filter
def year_name(value):
    """A Jalali year as its readers know it: «۱۴۰۳», “2024/25”."""
    return _year_name(int(value))


@register.filter
def city(value):
    """A city in the language of the page."""
    return city_name(value)


@register.filter
def reference(value):
    """The number of a decision or a meeting in a sentence, in its own order."""
    return direction.reference(value)


@register.filter
def ltr(value):
    """A code as it is, in its own order: for titles, letters and other plain text."""
    return direction.left_to_right(value)


@register.filter
def contact(value):
    """A telephone or an e-mail address as people read it: «۰۹۱۶…»."""
    return direction.contact(value)


register.filter("national", direction.national)


@register.filter
def in_persian(text, shown=None):
    """What stands beside a text that exists in Persian only, and says so on an English page.

    ``shown``: what the page shows of a pair; where that is the English text nothing is said.
    """
    return persian_mark(text) if shown in (None, text) else ""


@register.filter
def translated(text):
    """A text that has no English field: as it was written, or the English that the demo has for it."""
    return sample_english(text) or text


@register.filter
def language_attributes(text, shown=None):
    """``lang`` and ``dir`` for the element that holds ``text|translated``, or ``shown`` as in ``in_persian``."""
    is_english = sample_english(text) if shown is None else shown != text or not PERSIAN.search(text)
    return format_html('lang="{}" dir="{}"', *(("en", "ltr") if is_english else ("fa", "rtl")))


@register.simple_tag
def comma():
    """What stands between the items of a list."""
    return pgettext("between the items of a list", ", ")


@register.filter
def masked(text):
    """A text that may hold a private number, as the public reads it."""
    return mask_private_numbers(text)


@register.simple_tag
def mask_note(*texts):
    """Beside a step that publishes or copies these texts or rows: a note if one of them is masked."""
    return format_html('<p class="hint">{}</p>', MASK_NOTE) if has_mask(texts) else ""
