"""Persian names in Latin letters, for keys and URLs. Short vowels are not written, so it is only approximate."""

import re

from django.utils.text import slugify

from persian.digits import to_latin
from persian.text import normalise

SPELLINGS = {
    "a": "اآأإع", "b": "ب", "p": "پ", "t": "تط", "s": "ثسص", "j": "ج", "ch": "چ", "h": "حهۀة", "kh": "خ", "d": "د",
    "z": "ذزضظ", "r": "ر", "zh": "ژ", "sh": "ش", "gh": "غق", "f": "ف", "k": "ک", "g": "گ", "l": "ل", "m": "م",
    "n": "ن", "u": "وؤ", "i": "یئ", "-": "\u200c_",
}  # fmt: skip
LETTERS = str.maketrans({letter: latin for latin, letters in SPELLINGS.items() for letter in letters})
CONSONANTS = {"و": "v", "ی": "y"}
AS_CONSONANT = re.compile(r"\b[وی]|(?<=[اآ])[وی]|[وی](?=ا)")


def latin_slug(text: str) -> str:
    """``استانداری خوزستان`` → ``astandari-khuzstan``. Latin text is slugified as usual; the result may be empty."""
    text = AS_CONSONANT.sub(lambda found: CONSONANTS[found[0]], to_latin(normalise(text, one_line=True)))
    return slugify(text.translate(LETTERS))
