"""A query that names a record by its number: “plan 7”, «برنامه شماره ۷ سال ۱۴۰۳», “1403/07”, «یافته سوم»."""

import re

from django.db.models import Q

from persian.trigrams import stands
from search.models import Kind
from search.years import YEAR_WORDS, read_year

# The languages' own words, as ``words_of()`` gives them.
KINDS = {
    Kind.PLAN: {"plan", "action", "برنامه", "عمل", "طرح"},
    Kind.FINDING: {"finding", "یافته"},
    Kind.NEED: {"request", "buyer", "درخواست", "خرید"},
    Kind.JOB: {"job", "اگهی", "شغل"},
}
FILLERS = {"no", "number", "#", "شماره", "ی", "ام", *YEAR_WORDS}
NUMBER_WORDS = (
    "one first یک اول یکم اولین",
    "two second دو دوم دومین",
    "three third سه سوم سومین",
    "four fourth چهار چهارم چهارمین",
    "five fifth پنج پنجم پنجمین",
    "six sixth شش ششم ششمین",
    "seven seventh هفت هفتم هفتمین",
    "eight eighth هشت هشتم هشتمین",
    "nine ninth نه نهم نهمین",
    "ten tenth ده دهم دهمین",
    "eleven eleventh یازده یازدهم یازدهمین",
    "twelve twelfth دوازده دوازدهم دوازدهمین",
)
IN_WORDS = {word: number for number, words in enumerate(NUMBER_WORDS, 1) for word in words.split()}
NUMBER = re.compile(r"[#-]?([0-9]{1,6})(?:st|nd|rd|th|ام|م)?")
PLAN_KEY = re.compile(r"(1[34]\d\d)[/-]([0-9]{1,3})|([0-9]{1,3})[/-](1[34]\d\d)")
GLUED = re.compile(r"(?<=[^\W\d])(?=[#-]?\d)")  # “plan7”


def find_numbered(words: list[str]) -> Q | None:
    """The entries that the words name, or None if they say anything but a kind, a number and a plan's year."""
    parts = [part for word in words for part in GLUED.split(word) if part not in FILLERS]
    if key := next(filter(None, map(PLAN_KEY.fullmatch, parts)), None):
        parts.remove(key[0])
        parts += ["plan", *filter(None, key.groups())]
    years = {part: year for part in parts if (year := read_year(part))}
    numbers = {part: number for part in parts if part not in years and (number := read_number(part))}
    rest = set(parts) - years.keys() - numbers.keys()
    kind = next((kind for kind, names in KINDS.items() if rest and rest <= names), None)
    if kind is None or len(numbers) != 1 or len(years) > (kind == Kind.PLAN):
        return None
    (number,) = numbers.values()
    if kind != Kind.PLAN:
        return Q(stands(f"| {number} |", "names"), kind=kind)
    of_year = "".join(map(str, years.values()))  # empty for every year's plan of that number
    return Q(stands(f"{of_year}/{number} |", "names"), kind=kind)


def read_number(word: str) -> int | None:
    found = NUMBER.fullmatch(word)
    return int(found[1]) if found else IN_WORDS.get(word)
