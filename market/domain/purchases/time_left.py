"""Setad lists the time that is left, «۳ روز و ۱۰ ساعت», so a deadline depends on when the list was copied."""

import datetime as dt
import re

from django.utils import timezone
from django.utils.translation import gettext as _

from market.domain.purchases.notice_deadline import CARDINALS
from persian.digits import localised
from persian.jalali import format_day
from persian.text import search_key
from spreadsheets.importing.spec import Answers, Checked, Missing
from spreadsheets.importing.values import moment_of
from spreadsheets.reading.columns import FILE_ANSWER

COPIED_AT = f"{FILE_ANSWER}copied_at"
SECONDS = {"روز": 86_400, "ساعت": 3600, "دقیقه": 60, "ثانیه": 1, "day": 86_400, "hour": 3600, "minute": 60, "second": 1}
SECONDS |= {"هفته": 604_800, "week": 604_800}
IN_WORDS = re.compile(rf"\b(?:{'|'.join(sorted(CARDINALS, key=len, reverse=True))})\b")
PART = re.compile(rf"(?<![\d:])(\d{{1,3}}) ?({'|'.join(SECONDS)})s?")
CLOCK = re.compile(r"(?<!\d)(\d\d?):(\d\d)(?::\d\d)?")
FILLER = re.compile(r"[\s,،:و-]|and|باقی|مانده|دیگر|است|حدودا?|about|left|remaining")
EXPIRED = re.compile("منقضی|پایان یافته|به پایان رسیده|اتمام مهلت|تمام شده|expired")


def time_left(cell: object) -> dt.timedelta | None:
    """None for anything else, such as a date."""
    text = search_key(cell) if isinstance(cell, str) else ""
    if EXPIRED.search(text):
        return dt.timedelta()
    text = IN_WORDS.sub(lambda word: str(CARDINALS[word[0]]), text)
    if not PART.search(text):
        return None
    text = CLOCK.sub(r"\1 hour \2 minute", text)
    if FILLER.sub("", PART.sub("", text)):
        return None
    return dt.timedelta(seconds=sum(int(count) * SECONDS[unit] for count, unit in PART.findall(text)))


def copied_at(checked: Checked, answers: Answers) -> dt.datetime | None:
    """None while it is being asked. A day without a time means its start, so that no deadline is announced too late."""
    typed = answers.values.get(COPIED_AT, "")
    now = timezone.localtime()
    example = f"{format_day(now.date(), 'numeric')} {localised(f'{now:%H:%M}')}"
    hint = _("Enter a date and time that is not in the future. It is now %(moment)s.") % {"moment": example}
    try:
        day, time = moment_of(typed)
    except ValueError as error:
        day = None
        time = None
        hint = str(error)
    if day and (moment := timezone.make_aware(dt.datetime.combine(day, time or dt.time()))) <= now:
        return moment
    title = _("The file gives the time left instead of a deadline. When was the list copied?")
    checked.ask(Missing(COPIED_AT, title, hint=hint, said=typed))
    return None
