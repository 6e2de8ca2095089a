"""Signs that people paste and the portal's font lacks. A PDF takes them from the fonts built into Typst."""

import re

from persian.text import replace_symbol_bullets

# First and last code points. Typst refuses a PDF with a sign that no font has, so a test prints every one.
FALLBACK_RANGES = (
    (0x0391, 0x03A1),  # Greek capitals
    (0x03A3, 0x03C9),  # the other Greek letters
    (0x2023, 0x2023),  # triangular bullet
    (0x2070, 0x2071),  # superscripts
    (0x2074, 0x208E),  # superscripts and subscripts
    (0x2090, 0x209C),  # subscript letters
    (0x2103, 0x2103),  # degree Celsius
    (0x2109, 0x2109),  # degree Fahrenheit
    (0x2153, 0x217F),  # fractions and Roman numerals
    (0x2190, 0x22FF),  # arrows and mathematical operators
    (0x2460, 0x2473),  # circled numbers
    (0x25A0, 0x2606),  # geometric shapes and stars
    (0x2609, 0x262F),  # ballot boxes, telephones and pointing hands
    (0x2638, 0x266F),  # faces, card suits and notes
    (0x26A0, 0x26A1),  # warnings
    (0x26AA, 0x26AB),  # circles
    (0x2701, 0x2704),  # dingbats, here and below
    (0x2706, 0x2709),
    (0x270C, 0x2714),
    (0x2717, 0x2726),
    (0x272A, 0x274B),
    (0x274D, 0x274D),
    (0x274F, 0x2752),
    (0x2756, 0x2756),
    (0x2761, 0x277F),
    (0x2794, 0x2794),
    (0x2798, 0x27AF),
    (0x27B1, 0x27BE),
    (0x27F5, 0x27FF),  # long arrows
    (0x2B00, 0x2B2F),  # more arrows and shapes
    (0x2B50, 0x2B55),  # more stars and circles
)
FALLBACK_SIGNS = frozenset(point for first, last in FALLBACK_RANGES for point in range(first, last + 1))

# A sign that prints, and those with the same meaning that no font has.
LOOK_ALIKES = {
    "✔": "✅🗸",
    "☑": "🗹",
    "✘": "❌✕✖🗙🗴",
    "☒": "❎🗵🗷",
    "✦": "✧✨",
    "★": "✩🌟",
    "●": "🔴🔵🟠🟡🟢🟣🟤🔘",
    "■": "🟥🟦🟧🟨🟩🟪🟫",
    "◆": "🔶🔷🔸🔹",
    "▲": "🔺🔼",
    "▼": "🔻🔽",
    "←": "🡐🡠🡨🡸",
    "→": "🡒🡢🡪🡺",
    "☜": "👈",
    "☞": "👉",
    "☎": "📞",
    "?": "❓❔",
    "!": "❕❗",
    "+": "\u2795",
    "\u2212": "\u2796",
    "÷": "➗",
    "-": "\u2043",
    " ": "\t\u202f\u205f\u3000",
}
CIRCLED_NUMBERS = {first + at: chr(0x2460 + at) for first in (0x2780, 0x278A) for at in range(10)}
# Variation selectors, the keycap, skin tones, the soft hyphen, the word joiner and the byte order mark.
INVISIBLE = (*range(0xFE00, 0xFE10), 0x20E3, *range(0x1F3FB, 0x1F400), 0xAD, 0x2060, 0xFEFF)
# Typst takes joined signs, or a sign and its vowel marks, from one font, and fails if none has them all.
_EMOJI_JOINER = re.compile("(?<!\u200d)\u200d++(?=[©®\u2010-\u2bff])")
_STRAY_MARKS = re.compile("(?<=[\u0391-\u03c9\u2023-\u2bff])[\u0610-\u061a\u064b-\u065f\u0670\u06d6-\u06ed]+")
_REPLACEMENTS = (
    {ord(sign): printed for printed, signs in LOOK_ALIKES.items() for sign in signs}
    | CIRCLED_NUMBERS
    | dict.fromkeys(INVISIBLE, "")
)
_TRAILING_SIGN = re.compile(r"(?<=[A-Za-z])(#|\+\+)(?![\w#+\u200e])")


def keep_trailing_signs(text: str) -> str:
    """Add a left-to-right mark after “C#” and “C++”, or Persian text would put the sign on their other side."""
    return _TRAILING_SIGN.sub("\\1\u200e", text)


def replace_with_look_alikes(text: str) -> str:
    text = replace_symbol_bullets(text).translate(_REPLACEMENTS)
    return _STRAY_MARKS.sub("", _EMOJI_JOINER.sub("", text))
