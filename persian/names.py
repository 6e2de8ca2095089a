"""Tell another spelling of a name from another person's name."""

import re
from collections import defaultdict
from collections.abc import Iterable

from persian.text import search_key
from persian.typos import distance

TITLE_WORDS = """
    آقا آقای خانم جناب سرکار بانو دکتر مهندس استاد پروفسور حاج حاجی حاجیه سید سیده شیخ حجت‌الاسلام والمسلمین آیت‌الله
    سردار سرتیپ سرهنگ سرگرد سروان کاپیتان ناخدا شرکت مؤسسه تعاونی گروه سهامی‌خاص سهامی‌عام بامسئولیت‌محدود
    mr mrs ms miss sir dr doctor prof professor eng engineer phd haj haji seyed seyyed sayyid seyedeh sheikh
    hojatoleslam ayatollah col colonel capt captain co company ltd llc inc group
"""
# Longest first, and a compound title matches with or without its space.
TITLES = sorted((search_key(title).replace(" ", " ?") for title in TITLE_WORDS.split()), key=len, reverse=True)
TITLE = re.compile(rf"\b(?:{'|'.join(TITLES)})\b")
MALE_TITLES = {search_key(title) for title in ("آقا", "آقای", "mr")}
FEMALE_TITLES = {"خانم", "بانو", "mrs", "ms", "miss"}


def is_same_name(old: str, new: str, *, max_letters: int = 0) -> bool:
    """Whether only titles, spaces and ``max_letters`` letters differ.

    Names lie closer together than words do: two letters turn Karimi into Rahimi.
    """
    old = search_key(old)
    new = search_key(new)
    if is_other_gender(old, new) or re.findall(r"\d", old) != re.findall(r"\d", new):
        return False
    # A title may itself be misspelt, or joined to the name.
    pairs = [(TITLE.sub("", old), TITLE.sub("", new)), (old, new)]
    return any(distance(letters_only(one), letters_only(other)) <= max_letters for one, other in pairs)


def is_compatible_name(one: str, other: str) -> bool:
    """Whether the names are the same, or one is a shorter form of the other, such as the surname alone."""
    first, second = (set(re.findall(r"\w+", TITLE.sub("", search_key(name)))) for name in (one, other))
    is_shorter = (first < second or second < first) and not is_other_gender(one, other)
    return is_shorter or is_same_name(one, other)


def is_other_gender(one: str, other: str) -> bool:
    changed_titles = set(TITLE.findall(search_key(one))) ^ set(TITLE.findall(search_key(other)))
    return bool(changed_titles & MALE_TITLES and changed_titles & FEMALE_TITLES)


def letters_only(name: str) -> str:
    return re.sub(r"\W", "", name)


class SimilarNames:
    """Finds the names that differ from one only in titles, spaces and signs, or of which one is just the surname."""

    def __init__(self, names: Iterable[str] = ()) -> None:
        self.by_letters: dict[str, dict[str, None]] = defaultdict(dict)
        self.by_surname: dict[str, dict[str, None]] = defaultdict(dict)
        for name in names:
            self.add(name)

    def add(self, name: str) -> None:
        if words := untitled_words(name):
            self.by_letters["".join(words)][name] = None
            self.by_surname[words[-1]][name] = None

    def find(self, name: str) -> list[str]:
        """Return the closest first; the name itself is among them if it was added."""
        words = untitled_words(name)
        if not words:
            return []
        by_surname = self.by_surname if len(words) == 1 else self.by_letters
        found = self.by_letters.get("".join(words), {}) | by_surname.get(words[-1], {})
        return [other for other in found if not is_other_gender(name, other)]


def untitled_words(name: str) -> list[str]:
    return re.findall(r"\w+", TITLE.sub("", search_key(name)))
