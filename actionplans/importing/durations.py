"""An activity's duration, such as «۲ ماه» or 45 under «مدت (روز)», and the date that follows from it."""

import datetime as dt
import re
from decimal import Decimal

from django.utils.translation import gettext as _
from django.utils.translation import pgettext_lazy

from actionplans.importing.periods import ONE_DAY, Period
from persian.jalali import days_in_month, to_gregorian, to_jalali
from persian.text import search_key
from spreadsheets.importing.rows import MOST_ASKED, Line
from spreadsheets.importing.spec import Missing
from spreadsheets.reading.columns import question_key

# Each unit in months and days.
UNITS = {"روز": (0, 1), "هفته": (0, 7), "ماه": (1, 0), "سال": (12, 0)}
UNITS |= {"day": (0, 1), "week": (0, 7), "month": (1, 0), "year": (12, 0)}
UNIT = re.compile("|".join(UNITS))
WORDS = ("یک", "دو", "سه", "چهار", "پنج", "شش", "هفت", "هشت", "نه", "ده", "یازده", "دوازده")
PART = re.compile(rf"(?P<count>\d{{1,3}}(?:[./٫]\d\d?)?|{'|'.join(WORDS)}) ?(?:(?P<unit>{UNIT.pattern})[sه]?)?")
EFFORT = re.compile("ساعت|نفر|کاری|hour|work|person")
CHOICES = (
    ("day", pgettext_lazy("unit of a duration", "days")),
    ("week", pgettext_lazy("unit of a duration", "weeks")),
    ("month", pgettext_lazy("unit of a duration", "months")),
)
LEAVE_OUT = "-"
MONTH_DAYS = 30
MOST_MONTHS = 120


def with_duration(line: Line, start: dt.date | None, finish: dt.date | None) -> Period:
    """Fill in the one date that is missing. Both the first and the last day count."""
    if not line.has("duration") or (start and finish):
        return start, finish
    if not (start or finish):
        line.skip(_("The duration is not used, because the row has neither a start nor a finish date."))
    elif duration := duration_of(line):
        months, days = duration
        if start:
            finish = months_later(start, months) + dt.timedelta(days=days - 1)
        elif finish:
            start = months_later(finish + ONE_DAY, -months) - dt.timedelta(days=days)
    return start, finish


def duration_of(line: Line) -> tuple[int, int] | None:
    """Months and days. None if the duration is left out or asked about."""
    text = line.text("duration")
    key = question_key("length", line.head("duration"), search_key(text))
    answer = line.answers.values.get(key, "")
    if answer == LEAVE_OUT:
        line.skip(_("The duration is not used, as you chose."))
        return None
    is_effort = not answer and EFFORT.search(search_key(line.head("duration")))
    duration = (0, 0) if is_effort else read_duration(line, answer or text)
    if duration is None or (any(duration) and duration[0] <= MOST_MONTHS):
        return duration
    if len(line.checked.missing) < MOST_ASKED:
        title = _("How long is “%(text)s” under “%(head)s”?") % {"text": text[:200], "head": line.head("duration")}
        choices = ((LEAVE_OUT, _("do not use this duration")),)
        hint = _("Your answer applies to every row with this text.")
        other = _("Or type it in calendar days, weeks or months, such as “45 days”")
        line.checked.ask(Missing(key, title, choices, hint, other=other, typed=answer))
    return None


def read_duration(line: Line, text: str) -> tuple[int, int] | None:
    """Return months and days: zeros if the text is no duration, and None while its unit is asked."""
    texts = re.split(" و | and ", search_key(text))
    parts = [found for text in texts if (found := PART.fullmatch(text))]
    months = days = Decimal(0)
    for part in parts if len(parts) == len(texts) else ():
        if not (unit := UNITS.get(part["unit"] or column_unit(line))):
            return None
        count = WORDS.index(part["count"]) + 1 if part["count"] in WORDS else re.sub("[/٫]", ".", part["count"])
        months += Decimal(count) * unit[0]
        days += Decimal(count) * unit[1]
    return int(months), round(days + months % 1 * MONTH_DAYS)


def column_unit(line: Line) -> str:
    head = line.head("duration")
    named: list[str] = UNIT.findall(search_key(head))
    key = question_key("duration", head)
    unit = named[0] if len(named) == 1 else line.answers.values.get(key, "")
    if unit not in UNITS:
        line.checked.ask(Missing(key, _("What unit are the durations under “%(head)s” in?") % {"head": head}, CHOICES))
    return unit


def months_later(day: dt.date, months: int) -> dt.date:
    """A day that the month lacks becomes the first of the next."""
    year, month, number = to_jalali(day)
    year, index = divmod(year * 12 + month - 1 + months, 12)
    first: dt.date = to_gregorian(year, index + 1, 1)
    return first + dt.timedelta(days=min(number - 1, days_in_month(year, index + 1)))
