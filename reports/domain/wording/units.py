"""An indicator's English unit, which staff enter in the plural, as it reads after a number."""

import re
from decimal import Decimal

SINGULARS = (
    (r"people", "person"),
    (r"([a-z]+[^aeiou])ies", r"\1y"),
    (r"([a-z]+(?:ss|x|ch|sh))es", r"\1"),
    (r"([a-z]+[^sui])s", r"\1"),
)


def unit_for(value: Decimal | None, unit: str) -> str:
    """“1 gap”, “2 gaps”. Only a single word is changed: “billion rials” is right after any number."""
    if value == 1:
        for plural, singular in SINGULARS:
            if found := re.fullmatch(plural, unit):
                return found.expand(singular)
    return unit
