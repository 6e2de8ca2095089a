"""Days of the Jalali calendar. The database holds Gregorian dates; this is the edge where they turn Jalali and back.

Arithmetic is persiantools', which agrees with ICU on every day of 1370 to 1450 (tests/persian/test_jalali.py).
"""

import datetime as dt
import re
from calendar import monthrange
from functools import lru_cache

from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from persiantools.jdatetime import JalaliDate

from persian import clock
from persian.digits import localised, to_persian
from persian.text import plain
from persian.typed_days import GREGORIAN_EN, MONTHS_EN, MONTHS_FA, TypedDay, read_form, weekday_name

MIN_YEAR, MAX_YEAR = 1300, 1500
GREGORIAN_YEARS = 1900, 2100
YEAR = re.compile(r"(?:(?:سال|year)\s*)?(\d)[٬،,. ]?(\d{3})", re.ASCII | re.IGNORECASE)


def today():
    """Today's date in Tehran, where the day of the portal changes, wherever the server or the reader is."""
    return timezone.localdate(clock.now(), timezone.get_default_timezone())


@lru_cache(maxsize=8192)
def to_jalali(day):
    """A Gregorian date as (year, month, day) of the Jalali calendar."""
    jalali = JalaliDate.to_jalali(day.year, day.month, day.day)
    return jalali.year, jalali.month, jalali.day


def to_gregorian(year, month, day):
    """A Jalali day as a Gregorian date; ValueError when the calendar has no such day."""
    return JalaliDate(year, month, day).to_gregorian()


def days_in_month(year, month):
    """31, 30 or 29: Esfand has 30 days in a leap year."""
    if month <= 6:
        return 31
    return 30 if month <= 11 or JalaliDate.is_leap(year) else 29


def month_bounds(year, month):
    """First and last day of a Jalali month, Gregorian."""
    return to_gregorian(year, month, 1), to_gregorian(year, month, days_in_month(year, month))


def quarter_bounds(year, quarter):
    """First and last day of a season of a Jalali year, 1 to 4, Gregorian."""
    return to_gregorian(year, 3 * quarter - 2, 1), month_bounds(year, 3 * quarter)[1]


def year_bounds(year):
    """First and last day of a Jalali year, Gregorian."""
    return to_gregorian(year, 1, 1), to_gregorian(year, 12, days_in_month(year, 12))


def month_ends(year):
    """The last day of each of the twelve months of a Jalali year, Gregorian."""
    return [month_bounds(year, month)[1] for month in range(1, 13)]


def year_of(day):
    """The Jalali year that a Gregorian date lies in."""
    return to_jalali(day)[0]


def years_later(day, years):
    """The same day of another Jalali year; 30 Esfand becomes the 29th where the year has no more."""
    year, month, number = to_jalali(day)
    return to_gregorian(year + years, month, min(number, days_in_month(year + years, month)))


def month_name(month, language=None):
    """A Jalali month, 1 to 12: «مهر»; in English the months that it lies in, “September – October”."""
    if (language or get_language()) == "fa":
        return MONTHS_FA[month - 1]
    return f"{GREGORIAN_EN[(month + 1) % 12]} – {GREGORIAN_EN[(month + 2) % 12]}"


def month_end_name(month, language=None):
    """A Jalali month by its own name, for the head of a calendar: «مهر», “Mehr”."""
    return (MONTHS_FA if (language or get_language()) == "fa" else MONTHS_EN)[month - 1]


def day_and_month(day, language=None):
    """A day in two short parts, for charts and calendar tiles: («۹», «دی»), (“30”, “Dec”)."""
    if (language or get_language()) == "fa":
        _year, month, number = to_jalali(day)
        return to_persian(number), MONTHS_FA[month - 1]
    return str(day.day), GREGORIAN_EN[day.month - 1][:3]


def year_name(year, language=None):
    """A Jalali year as its readers know it: «۱۴۰۳», “2024/25”."""
    if (language or get_language()) == "fa":
        return to_persian(year)
    first, last = year_bounds(year)
    return f"{first.year}/{last.year % 100:02d}"


def month_of_year(year, month, language=None):
    """«مهر ۱۴۰۵», “September – October 2026”."""
    if (language or get_language()) == "fa":
        return f"{MONTHS_FA[month - 1]} {to_persian(year)}"
    return _months_between(*month_bounds(year, month))


def titled_year(year, language=None):
    """A Jalali year in the title of a page or a file: «۱۴۰۳», “1403 (March 2024 – March 2025)”."""
    if (language or get_language()) == "fa":
        return to_persian(year)
    return f"{year} ({_months_between(*year_bounds(year))})"


def years_of_quarter(year, quarter, language=None):
    """What stands after the name of a season, 1 to 4: «۱۴۰۳», “2024”, “2024–2025” for a winter."""
    if (language or get_language()) == "fa":
        return to_persian(year)
    first, last = month_bounds(year, 3 * quarter - 2)[0].year, month_bounds(year, 3 * quarter)[1].year
    return str(first) if first == last else f"{first}–{last}"


def _months_between(first, last):
    """“September – October 2026”, “December 2026 – January 2027”."""
    begin = GREGORIAN_EN[first.month - 1] + ("" if first.year == last.year else f" {first.year}")
    return f"{begin} – {GREGORIAN_EN[last.month - 1]} {last.year}"


def parse_day(text):
    """A typed Jalali day (``۱۴۰۳/۰۶/۳۱``, «۳۱ شهریور ۱۴۰۳», all forms of ``typed_days``) as a Gregorian date.

    Raises ValueError that says in the reader's language what is wrong and what a right day looks like.
    """
    return _jalali_day(read_form(text, localised("1403/06/31")))


def parse_typed_day(text, language=None):
    """A day as it is typed in a form of this language: Jalali in Persian, elsewhere Gregorian or Jalali by its year.

    A Gregorian date comes out. Raises ValueError that says what is wrong, as ``parse_day`` does.
    """
    return parse_day(text) if (language or get_language()) == "fa" else parse_any_day(text)


def parse_any_day(text):
    """A day in an address or a file: Jalali or Gregorian by its year, in whatever language it is read.

    A Gregorian date comes out. Raises ValueError as ``parse_day`` does.
    """
    typed = read_form(text, localised("1403/06/31") if get_language() == "fa" else "2024-09-21")
    is_jalali = MIN_YEAR <= typed.year < 1600 if typed.is_gregorian is None else not typed.is_gregorian
    return _jalali_day(typed) if is_jalali else _gregorian_day(typed)


def read_year(text):
    """«۱۴۰۳», «سال ۱۴۰۳», ``1,403`` of a spreadsheet: a Jalali year; None for nothing.

    Raises ValueError that says in the reader's language what to write.
    """
    typed = plain(text)
    if not typed:
        return None
    found = YEAR.fullmatch(typed)
    year = int(found[1] + found[2]) if found else 0
    if GREGORIAN_YEARS[0] <= year <= GREGORIAN_YEARS[1]:
        raise ValueError(_("This is a Gregorian year. Enter a Jalali year, such as 1392."))
    if not MIN_YEAR <= year <= MAX_YEAR:
        raise ValueError(_("Enter a four-digit year, such as 1403."))
    return year


def asked_year(text):
    """The same for an address, where what is no year asks for none."""
    try:
        return read_year(text)
    except ValueError:
        return None


def _jalali_day(typed: TypedDay):
    year, month, day = typed.year, typed.month, typed.day
    if typed.is_gregorian or not MIN_YEAR <= year <= MAX_YEAR:
        raise ValueError(
            _("%(year)s is not a four-digit Jalali year. Enter a date such as %(example)s.")
            % {"year": localised(year), "example": localised("1403/06/31")}
        )
    names = MONTHS_FA if get_language() == "fa" else MONTHS_EN
    real = 1 <= month <= 12
    _check_day(month, day, days_in_month(year, month) if real else 0, f"{names[month - 1]} {year}" if real else "")
    return _on_its_weekday(to_gregorian(year, month, day), typed)


def _gregorian_day(typed: TypedDay):
    year, month, day = typed.year, typed.month, typed.day
    first, last = year_bounds(MIN_YEAR)[0].year, year_bounds(MAX_YEAR)[0].year
    if not first <= year <= last:
        raise ValueError(
            _("The year %(year)s is not between %(first)s and %(last)s. Enter a date such as %(example)s.")
            % {"year": year, "first": first, "last": last, "example": "2024-09-21"}
        )
    if typed.may_be_turned and day <= 12 and month != day:
        words = _("The day and month are ambiguous. Enter the year first, such as %(example)s.")
        raise ValueError(words % {"example": "2024-09-21"})
    longest = monthrange(year, month)[1] if 1 <= month <= 12 else 0
    _check_day(month, day, longest, f"{GREGORIAN_EN[month - 1]} {year}" if longest else "")
    return _on_its_weekday(dt.date(year, month, day), typed)


def _on_its_weekday(day, typed: TypedDay):
    """The day; ValueError when the weekday that was written with it is another, because one of the two is wrong."""
    if typed.weekday not in (None, day.weekday()):
        words = {"day": format_day(day), "weekday": weekday_name(day.weekday(), get_language())}
        raise ValueError(_("%(day)s is a %(weekday)s. Correct the date or leave out the weekday.") % words)
    return day


def _check_day(month, day, longest, name):
    """ValueError unless the month is one of twelve and has the day; ``longest`` is its last day."""
    if not 1 <= month <= 12:
        raise ValueError(_("There is no month %(month)s. Months run from 1 to 12.") % {"month": localised(month)})
    if not 1 <= day <= longest:
        raise ValueError(
            _("%(month)s has %(days)s days; there is no day %(day)s.")
            % {"month": localised(name), "days": localised(longest), "day": localised(day)}
        )


def format_day(day, style="long", language=None):
    """A Gregorian date as it is read: Jalali in Persian, Gregorian in English.

    Styles: ``long`` «۳۱ شهریور ۱۴۰۳»; ``full`` with its weekday before it; ``daymonth`` «۳۱ شهریور», for a page that is
    about that Jalali year; ``numeric`` «۱۴۰۳/۰۶/۳۱»; ``iso`` «1403-06-31»: Latin digits for addresses, Jalali in both
    languages; ``month`` «شهریور ۱۴۰۳».
    """
    if day is None:
        return ""
    if isinstance(day, dt.datetime):
        day = timezone.localdate(day) if timezone.is_aware(day) else day.date()
    return _day_text(day, style, (language or get_language()) == "fa")


@lru_cache(maxsize=8192)
def _day_text(day, style, is_persian):
    if style == "iso":
        return "{:04d}-{:02d}-{:02d}".format(*to_jalali(day))
    if style == "month":
        return _day_text(day, "long", is_persian).partition(" ")[2]
    if style == "full":
        return f"{weekday_name(day.weekday(), 'fa' if is_persian else 'en')} {_day_text(day, 'long', is_persian)}"
    return to_persian(_jalali_text(day, style)) if is_persian else _gregorian_text(day, style)


def format_moment(moment, language=None):
    """A day with its time of day in Tehran, as it is read: «۳۱ شهریور ۱۴۰۳، ۱۴:۳۰»."""
    if timezone.is_aware(moment):
        moment = timezone.localtime(moment)
    persian = (language or get_language()) == "fa"
    day = format_day(moment.date(), "long", language)
    return f"{day}{'،' if persian else ','} {localised(moment.strftime('%H:%M'), language)}"


def _jalali_text(day, style):
    year, month, number = to_jalali(day)
    if style == "numeric":
        return f"{year:04d}/{month:02d}/{number:02d}"
    text = f"{number} {MONTHS_FA[month - 1]}"
    return text if style == "daymonth" else f"{text} {year}"


def _gregorian_text(day, style):
    """Always with its year: a page of 1403 does not tell whether a day of it is in 2024 or 2025."""
    if style == "numeric":
        return day.isoformat()
    return f"{day.day} {GREGORIAN_EN[day.month - 1]} {day.year}"
