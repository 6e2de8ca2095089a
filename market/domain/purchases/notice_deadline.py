"""The deadline for bids in a pasted notice. A notice has several dates; the words before each say what it is for."""

import datetime as dt
import re
from collections.abc import Iterator
from dataclasses import dataclass

from persian.digits import to_latin
from persian.jalali import format_day, parse_any_day, to_gregorian, today, year_of
from persian.text import ZWNJ
from persian.typed_days import MONTHS_FA, WEEKDAYS

LAST_MINUTE = "23:59"
FARTHEST = dt.timedelta(days=180)  # for a date without a year
LONGEST_GAP = 120  # characters between a phrase and its date
LONGEST_TAIL = 30  # characters between a date and its time

_UNITS = [
    "یک",
    "دو",
    "سه",
    "چهار",
    "پنج",
    "شش",
    "هفت",
    "هشت",
    "نه",
    "ده",
    "یازده",
    "دوازده",
    "سیزده",
    "چهارده",
    "پانزده",
    "شانزده",
    "هفده",
    "هجده",
    "نوزده",
    "بیست",
]
CARDINALS = {word: value for value, word in enumerate(_UNITS, 1)} | {"سی": 30, "سی و یک": 31}
CARDINALS |= {f"بیست و {word}": 20 + value for value, word in enumerate(_UNITS[:9], 1)}
NUMBERS = CARDINALS | {f"{word}م": value for word, value in CARDINALS.items()}
NUMBERS |= {"اول": 1, "سوم": 3, "بیست و سوم": 23, "سی ام": 30, "هیجدهم": 18}
NUMBER = "|".join([r"\d{1,2}", *sorted(NUMBERS, key=len, reverse=True)])

DATE = re.compile(
    r"(?<![\d/])(?P<digits>\d{4} ?[/.-] ?\d{1,2} ?[/.-] ?\d{1,2}|\d{1,2} ?[/.-] ?\d{1,2} ?[/.-] ?\d{4})(?![\d/])"
    rf"|(?<![\w:])(?P<day>{NUMBER})(?: ?ام)? ?(?P<month>{'|'.join(MONTHS_FA)})(?: ?ماه)?(?![^\W\d])"
    r"(?:،? ?(?:سال )?(?P<year>1[34]\d\d)(?![\d/]))?"
)
WEEKDAY = re.compile(r"(?<!\w)(?:(?:یک|دو|سه|چهار|پنج) ?)?شنبه|جمعه")
TIME = re.compile(
    r"(?:(?<![\d:])(?P<hour>\d{1,2}):(?P<minute>\d\d)(?::\d\d)?"
    rf"|ساعت:? ?(?P<said>{NUMBER})(?:[/.](?P<part>\d\d)| و (?P<half>نیم))?(?![\w:]))"
    r" ?(?P<late>عصر|بعد ?از ?ظهر|شب(?!\w))?"
)
PURPOSE = re.compile(
    r"(?P<other>(?:دریافت|خرید|فروش|اخذ|تهیه|دانلود|توزیع) (?:\w+ )?اسناد|گشایش|بازگشایی|اعتبار|انتشار|اعلام نیاز"
    r"|تاریخ (?:ایجاد|نیاز|شروع|درج)|بازدید|تحویل کالا|جلسه|(?:ارسال|طرح) (?:سوال|سؤال|پرسش))"
    r"|(?P<bids>(?:ارسال|ارائه|ارایه|تحویل|تسلیم|بارگذاری|بارگزاری|ثبت|قبول|دریافت|اعلام) (?:\w+ ){0,2}?"
    r"(?:پیشنهاد|پاکت|پاکات|پاسخ|قیمت)|(?:ارسال|تحویل|بارگذاری|عودت) اسناد|مهلت (?:پاسخ|پیشنهاد|شرکت)"
    r"|(?:پیشنهاد|پاکت|پاکات|قیمت)\w*(?: \w+){0,3}? را(?!\w))"
    r"|(?P<any>(?:مهلت|فرصت|تاریخ پایان)(?= ?(?:[:\n\t\d]|تا |حداکثر |فقط )))"
)
RANGE = re.compile(r"[^\n.]{0,20}?(?<!\w)(?:تا|لغایت|الی|به)(?!\w)(?=[^\n.]{0,45}\Z)")
DOCUMENTS_AFTER = re.compile(r"[^\n.،؛]{0,25}?(?:اسناد(?: \w+)? را (?:دریافت|خرید)|نسبت به (?:دریافت|خرید) اسناد)")
OPENING = re.compile(r"(?:شروع|آغاز)(?: (?:مهلت|زمان|تاریخ))? \Z")
NEW_FIELD = re.compile(r"\n.*(?:\n|(?<!\d):)")


@dataclass(frozen=True)
class Mention:
    """``day`` is None for a date that is impossible or may have another purpose; ``time`` is "" if it is unclear."""

    purpose: str
    day: dt.date | None
    time: str


def read_deadline(text: str) -> dict[str, str]:
    """The form's two boxes, or nothing if the notice names no deadline for bids or more than one."""
    found = list(mentions(to_latin(text).replace(ZWNJ, " ")))
    named = [one for one in found if one.purpose == "bids"] or [one for one in found if one.purpose == "any"]
    days = {one.day for one in named if one.day}
    if not days or any(one.day is None for one in named) or (len(days) > 1 and "تمدید" not in text):
        return {}
    times = {one.time for one in named if one.day == max(days)} - {LAST_MINUTE} or {LAST_MINUTE}
    return {"deadline_0": format_day(max(days), "numeric", "fa"), "deadline_1": times.pop() if len(times) == 1 else ""}


def mentions(text: str) -> Iterator[Mention]:
    """Every date with its purpose. Of «از … تا …» only the end counts."""
    dates = list(DATE.finditer(text))
    starts = [0, *(date.end() for date in dates)]
    gaps = [text[start:end] for start, end in zip(starts, [*(date.start() for date in dates), len(text)], strict=True)]
    purpose = ""
    for place, date in enumerate(dates):
        before, after = gaps[place], gaps[place + 1]
        if place and (joint := range_joint(before)):
            before = before[joint.end() :]
        else:
            purpose, before = purpose_of(before)
        is_start = place + 1 < len(dates) and range_joint(after)
        if not is_start and not re.search(r"(?<!\w)از (?:تاریخ |روز |مورخ )?\Z", before):
            tail = PURPOSE.split(after.split("\n")[0][:LONGEST_TAIL])[0]
            yield Mention(purpose, None if is_doubtful(gaps, place) else day_of(date, before), time_of(before, tail))


def is_doubtful(gaps: list[str], place: int) -> bool:
    """Whether the nearest phrase before a date may be about another date. ``gaps``: the texts around the dates."""
    before, after = gaps[place], gaps[place + 1]
    phrases = list(PURPOSE.finditer(before))
    if DOCUMENTS_AFTER.match(after):
        return True
    if place and phrases and not re.search(r"\w", gaps[place - 1].rpartition("\n")[2]):
        is_on_earlier_line = "\n" not in before[: phrases[-1].start()] and "\n" in before[phrases[-1].end() :]
        if is_on_earlier_line:  # each date is followed by its label
            return True
    if place + 2 == len(gaps) or PURPOSE.search(after):
        return False
    is_next_bare = not re.search(r"[^\W\dو]", WEEKDAY.sub("", TIME.sub("", after)))
    return is_next_bare or any(phrase.lastgroup == "other" for phrase in phrases)  # labels first, then their dates


def range_joint(gap: str) -> re.Match[str] | None:
    return None if PURPOSE.search(gap) else RANGE.match(gap)


def purpose_of(before: str) -> tuple[str, str]:
    """What the nearest phrase says of a date, and the text between the two."""
    phrases = list(PURPOSE.finditer(before))
    rest = before[phrases[-1].end() :] if phrases else ""
    if not phrases or len(rest) > LONGEST_GAP or NEW_FIELD.search(rest):
        return "", ""
    if OPENING.search(before[: phrases[-1].start()]):  # the first day for bids
        return "other", rest
    return phrases[-1].lastgroup or "", rest


def value_of(number: str) -> int:
    return NUMBERS.get(number) or int(number)


def day_of(date: re.Match[str], before: str) -> dt.date | None:
    try:
        day: dt.date | None = parse_any_day(date["digits"]) if date["digits"] else named_day(date)
    except ValueError:
        return None
    weekdays = WEEKDAY.findall(before[-LONGEST_TAIL:])
    return None if day and weekdays and WEEKDAYS[weekdays[-1].replace(" ", "")] != day.weekday() else day


def named_day(date: re.Match[str]) -> dt.date | None:
    """Without a year it is the coming one, if that is near. Raises ValueError."""
    month, day = MONTHS_FA.index(date["month"]) + 1, value_of(date["day"])
    year = int(date["year"] or year_of(today()))
    if not date["year"] and to_gregorian(year, month, 1) + dt.timedelta(days=day - 1) < today():
        year += 1
    found: dt.date = parse_any_day(f"{year}/{month}/{day}")
    return found if date["year"] or found - today() <= FARTHEST else None


def time_of(before: str, tail: str) -> str:
    """A day alone lasts until its last minute. “The end of office hours” differs from buyer to buyer."""
    found = TIME.search(before) or TIME.search(tail)
    if not found:
        return "" if re.search("اداری|ساعت|ظهر|صبح|عصر", before + tail) else LAST_MINUTE
    hour = value_of(found["hour"] or found["said"])
    minute = 30 if found["half"] else int(found["minute"] or found["part"] or 0)
    if found["late"] and hour < 12:
        hour += 12
    if (hour, minute) == (24, 0) or (hour == 12 and found["late"] == "شب"):
        return LAST_MINUTE
    return f"{hour:02d}:{minute:02d}" if hour < 24 and minute < 60 else ""
