"""Distinguish a typo from a change of meaning. Doubtful cases go to the council."""

import re
from difflib import SequenceMatcher

from persian.digits import to_latin

MOST_LETTERS = 6  # in the whole text
MOST_LETTERS_IN_A_WORD = 3
WORD = re.compile(r"[^\W\d_]+")
FIGURE = re.compile(r"[-−+]?\d+(?:[.,/٫٬]\d+)*|[%٪‰<>≤≥=≠±×$€£¥﷼¼½¾²³]")
DIGITS = re.compile(r"\d+(?:[,٬]\d{3})*")
YEAR = re.compile(r"(?:13|14|19|20)\d\d")
NUMBER_WORDS = """
    zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen
    eighteen nineteen twenty thirty forty fifty sixty seventy eighty ninety hundred thousand million billion half
    first second third fourth fifth sixth seventh eighth ninth tenth once twice trillion dozen ii iii iv vi vii viii ix
    صفر یک دو سه چهار پنج شش هفت هشت نه ده یازده دوازده سیزده چهارده پانزده شانزده هفده هجده نوزده بیست سی چهل پنجاه
    شصت هفتاد هشتاد نود صد دویست سیصد چهارصد پانصد ششصد هفتصد هشتصد نهصد هزار میلیون میلیارد نیم
    اول دوم سوم چهارم پنجم ششم هفتم هشتم نهم دهم
"""
NEGATIONS = "no not non nor none never neither without cannot cant t عدم بدون غیر بی نا نیست نیستند هیچ هرگز نمی"
NUMBERS = frozenset(NUMBER_WORDS.split())
SIGNIFICANT = frozenset(f"{NUMBER_WORDS} {NEGATIONS}".split())
# Words that differ only in these are opposites: paid and unpaid, import and export, شود and نشود.
PREFIXES: tuple[str, ...] = (
    "",
    "un",
    "in",
    "im",
    "ir",
    "il",
    "de",
    "dis",
    "ex",
    "non",
    "ن",
    "نا",
    "نی",
    "ب",
    "بی",
    "غیر",
)
PREFIXES += ("بر", "برن", "در", "درن", "bi", "semi", "fe", "wo", "min", "max", "kilo", "mega", "giga", "milli", "centi")
# Words that differ only in these are other quantities: دومین and سومین, millions and billions, kWh and MWh.
QUANTITIES = (*NUMBERS, "روز", "هفت", "ماه", "فصل", "سال", "کیلو", "مگا", "گیگا", "میلی")
UNITS = frozenset({"kwh", "mwh", "gwh", "kbps", "mbps", "gbps", "irr", "irt", "usd", "eur"})


def is_typo(before: str, after: str) -> bool:
    """Whether only a few letters differ, and no number or negation."""
    if not before or not after or FIGURE.findall(to_latin(before)) != FIGURE.findall(to_latin(after)):
        return False
    old, new = (WORD.findall(text.casefold()) for text in (before, after))
    if [word for word in old if word in SIGNIFICANT] != [word for word in new if word in SIGNIFICANT]:
        return False
    total = 0
    for action, start, end, new_start, new_end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        was, now = old[start:end], new[new_start:new_end]
        if action == "equal" or "".join(was) == "".join(now):
            continue
        pairs = zip(was, now, strict=True) if len(was) == len(now) else [("".join(was), "".join(now))]
        for one, other in pairs:
            letters = distance(one, other)
            if letters > min(MOST_LETTERS_IN_A_WORD, max(len(one), len(other)) // 3) or are_opposites(one, other):
                return False
            total += letters
    return total <= MOST_LETTERS


def are_opposites(one: str, other: str) -> bool:
    if {one, other} <= UNITS or stems(one, PREFIXES) & stems(other, PREFIXES):
        return True
    return bool(stems(one, QUANTITIES) & stems(other, QUANTITIES))


def stems(word: str, prefixes: tuple[str, ...]) -> set[str]:
    return {word.removeprefix(prefix) for prefix in ("", *prefixes)}


def can_translate(original: str, english: str) -> bool:
    """False if there is nothing to translate, or the English has other figures. Years differ by calendar."""
    stated = figures(original)
    translated = figures(english)
    is_spelled_out = not stated and bool(NUMBERS.intersection(WORD.findall(original)))
    return bool(original) and (translated <= stated or is_spelled_out)


def figures(text: str) -> set[str]:
    return {re.sub(r"\D", "", one) for one in DIGITS.findall(to_latin(text)) if not YEAR.fullmatch(one)}


def can_shorten(title: str, short: str) -> bool:
    """False if the short title has a number or negation that the title lacks."""

    def marks(text: str) -> set[str]:
        return {*FIGURE.findall(to_latin(text)), *SIGNIFICANT.intersection(WORD.findall(text.casefold()))}

    return marks(short) <= marks(title)


def distance(one: str, other: str) -> int:
    """How many letters are added, removed or replaced; two that changed places count once."""
    steps = [step for step in SequenceMatcher(None, one, other, autojunk=False).get_opcodes() if step[0] != "equal"]
    letters = sum(max(end - start, new_end - new_start) for _action, start, end, new_start, new_end in steps)
    return 1 if letters == 2 and sorted(one) == sorted(other) else letters
