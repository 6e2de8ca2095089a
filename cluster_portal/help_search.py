"""Search of the admin's Help, in the active language."""

import re
from dataclasses import dataclass
from functools import lru_cache
from html import unescape

from django.template.loader import render_to_string
from django.utils.html import strip_tags

from cluster_portal.help import PAGES, offered, template_of
from persian.text import search_key
from search.words import without_question_words, words_of

HEADING = re.compile(r"<h2[^>]*>(.*?)</h2>", re.DOTALL)
# Everyday words for a guide's subject that its text may not use. They are not translations of each other.
KEYWORDS = {
    "applications": "ثبت‌نام تقاضا قبول تأیید عضو جدید new member register accept admit",
    "backups": "بکاپ بک‌آپ کامپیوتر لپ‌تاپ فلش بازیابی recover laptop",
    "changes": "اصلاحیه amendment",
    "courses": "کلاس کارگاه مدرک چاپ class workshop print",
    "leaving": "استعفا اخراج جانشین resign quit",
    "members": "عضو اضافه اکسل Excel",
    "messages": "اطلاعیه اس‌ام‌اس announcement notice",
    "money": "هزینه فاکتور اکسل expense invoice Excel",
    "navigation": "حجم سقف اکسل size maximum Excel",
    "news": "درج خبر اطلاعیه post announcement",
    "periods": "پاورپوینت پرزنت ارائه حامی مالی تلگرام ایتا واتساپ PowerPoint presentation sponsor donor Telegram",
    "planning": "اضافه اکسل Excel",
    "publishing": "اینترنت آنلاین سایت هاست انتشار لوکال‌هاست internet online publish host localhost",
    "recording": "اکسل Excel",
    "seats": "تغییر رئیس استعفا اکسل change chair resign Excel",
    "settings": "آرم لوگو",
    "surveys": "مخفی",
    "users": "کاربر جدید اضافه پسورد رمز رمزم عوض فراموشی حریم خصوصی new user login forgot privacy retention",
}


@dataclass(frozen=True)
class Section:
    """A part of a guide. The text before its first heading has an empty ``heading``."""

    heading: str
    heading_key: str
    text_key: str


@dataclass(frozen=True)
class Match:
    """``score`` counts the query as a phrase, and then its words, in the title, heading, keywords and text."""

    name: str
    title: str
    heading: str
    score: tuple[int, ...]


def search_guides(query: str) -> list[Match]:
    """The guides with every search term in one section, best first. Those of disabled modules are left out."""
    words = _key(query).split()
    if not words:
        return []
    phrase = _pattern("".join(words))
    patterns = [_pattern(word) for word in without_question_words(words_of(" ".join(words)))]
    matches = [match for name in offered() if (match := _best_section(name, phrase, patterns))]
    return sorted(matches, key=lambda match: match.score, reverse=True)


def _best_section(name: str, phrase: re.Pattern[str], words: list[re.Pattern[str]]) -> Match | None:
    title = str(PAGES[name])
    title_key = _key(title)
    keywords = _key(KEYWORDS.get(name, ""))
    matches = []
    for section in _sections(render_to_string(template_of(name))):
        parts = (title_key, section.heading_key, keywords, section.text_key)
        as_phrase = [len(phrase.findall(part)) for part in parts]
        if any(as_phrase) or all(any(map(word.search, parts)) for word in words):
            as_words = [sum(bool(word.search(part)) for word in words) for part in parts]
            matches.append(Match(name, title, section.heading, (*as_phrase, *as_words)))
    return max(matches, key=lambda match: match.score, default=None)


def _pattern(word: str) -> re.Pattern[str]:
    """Matches from the start of a word, and across spaces, because Persian compounds are typed joined or apart."""
    first, *others = list(word)
    # Not “\b” in front: a pattern that begins with a letter skips to that letter, which is several times faster.
    return re.compile(" ?".join([rf"{first}(?<!\w.)", *others]))


def _key(text: str) -> str:
    """Without punctuation, so that it is also safe in a pattern."""
    return " ".join(re.findall(r"\w+", search_key(text)))


@lru_cache(maxsize=256)
def _sections(html: str) -> list[Section]:
    parts = ["", *(unescape(strip_tags(part)).strip() for part in HEADING.split(html))]
    return [Section(heading, _key(heading), _key(text)) for heading, text in zip(parts[::2], parts[1::2], strict=True)]
