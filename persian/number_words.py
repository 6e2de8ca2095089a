"""Whole numbers spelled out, as on a receipt or a cheque."""

from django.utils.translation import get_language

SMALL = {
    "fa": "صفر یک دو سه چهار پنج شش هفت هشت نه ده یازده دوازده سیزده چهارده پانزده شانزده هفده هجده نوزده",
    "en": "zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen "
    "seventeen eighteen nineteen",
}
TENS = {"fa": "بیست سی چهل پنجاه شصت هفتاد هشتاد نود", "en": "twenty thirty forty fifty sixty seventy eighty ninety"}
PERSIAN_HUNDREDS = ("یکصد", "دویست", "سیصد", "چهارصد", "پانصد", "ششصد", "هفتصد", "هشتصد", "نهصد")
SCALES = {
    "fa": {10**9: "میلیارد", 10**6: "میلیون", 1000: "هزار"},
    "en": {10**12: "trillion", 10**9: "billion", 10**6: "million", 1000: "thousand", 100: "hundred"},
}
HUNDRED = 100


def spelled_out(value: int) -> str:
    """In the active language. Raises ValueError for a negative number."""
    if value < 0:
        raise ValueError("A negative number cannot be spelled out.")
    language = "fa" if get_language() == "fa" else "en"
    small = SMALL[language].split()
    scales = SCALES[language]
    if value < len(small):
        return small[value]
    if unit := next((unit for unit in scales if value >= unit), 0):
        head = f"{spelled_out(value // unit)} {scales[unit]}"
        rest = value % unit
    elif value >= HUNDRED:
        head = PERSIAN_HUNDREDS[value // HUNDRED - 1]
        rest = value % HUNDRED
    else:
        head = TENS[language].split()[value // 10 - 2]
        rest = value % 10
    if not rest:
        return head
    english = "-" if value < HUNDRED else " and " if rest < HUNDRED else " "
    return head + (" و " if language == "fa" else english) + spelled_out(rest)
