"""English for the demo's texts that have no English field, such as progress notes and minutes.

The translations are applied when a page is rendered. Stored rows, checksums and documents do not change.
"""

import html
import re
import tomllib
from functools import cache

from django.conf import settings
from django.http import HttpResponse, HttpResponseBase
from django.utils.text import Truncator
from django.utils.translation import get_language

from persian.cities import city_name
from persian.text import search_key
from persian.typed_days import MONTHS_FA

SHORTEST_EXCERPT = 30  # characters that identify a text which a list has cut short
SHORTEST_SEARCH = 3
TEXT_NODE = re.compile(
    r"<(textarea|script|code|pre|option(?![^>]*value=))\b.*?</\1>"  # code or a form's value, which is skipped
    r'|(?P<marked><(?P<name>\w+)\b[^<>]*\slang="fa"[^<>]*>)(?P<content>.*?)(?=</(?P=name)>)'
    r"|(?P<tag><[^<>]*>|^(?!<))(?P<text>[^<>]*)",
    re.DOTALL,
)
LABEL = re.compile(r'(\s(?:aria-label|title|alt|data-label)=")([^"]*)')
MARKED_PERSIAN = re.compile(r'\blang="fa"(\s+dir="rtl")?')
PERSIAN_RUN = re.compile(r"[\u0600-\u06ff](?:[\u0600-\u06ff\u200c .]*[\u0600-\u06ff.])?")


def sample_english(text: object) -> str:
    """The English of a sample text on an English page of a demo; otherwise empty."""
    if not (text and settings.DEMO and get_language() == "en"):
        return ""
    lines = [translations().get(search_key(line), "") for line in str(text).splitlines()]
    return "\n".join(lines) if all(lines) else ""


def sample_name(name: str) -> str:
    """A sample person's name as an English page of a demo shows it; any other name as it is."""
    return PERSIAN_RUN.sub(_translated_run, name) if settings.DEMO and get_language() == "en" else name


def stored_names(typed: str) -> list[list[str]]:
    """For searching a demo: for each typed word, the Persian names whose English begins with it; or else empty."""
    if not settings.DEMO or len(typed) < SHORTEST_SEARCH:
        return []
    found = [
        [persian for persian, english in _names().items() if f" {word}" in f" {english.lower()}"]
        for word in dict.fromkeys(typed.lower().split())
    ]
    return found if all(found) else []


def stored_texts(typed: str) -> list[str]:
    """For searching a demo: the sample texts whose English contains every typed word."""
    if not settings.DEMO or len(typed) < SHORTEST_SEARCH:
        return []
    words = typed.lower().split()
    return [persian for persian, english in _pairs() if all(word in english.lower() for word in words)]


def translate_sample_page(response: HttpResponseBase) -> None:
    """Translate the sample texts of a whole page. Form values stay as they are stored."""
    if not (settings.DEMO and get_language() == "en"):
        return
    if isinstance(response, HttpResponse) and response.get("Content-Type", "").startswith("text/html"):
        response.content = TEXT_NODE.sub(_translated_node, response.content.decode())


def _translated_node(found: re.Match[str]) -> str:
    """A tag and the text after it. An element that is marked as Persian is translated whole or not at all."""
    if found[1] or not PERSIAN_RUN.search(found[0]):
        return found[0]
    if not found["marked"]:
        tag = LABEL.sub(lambda label: label[1] + _translated_text(label[2]), found["tag"])
        return tag + _translated_text(found["text"])
    content = TEXT_NODE.sub(_translated_node, found["content"])
    if PERSIAN_RUN.search(content):
        return found[0]
    return MARKED_PERSIAN.sub('lang="en" dir="ltr"', found["marked"]) + content


def _translated_text(markup: str) -> str:
    text = markup.strip().strip("“”")
    english = sample_english(html.unescape(text))
    if text.endswith("…") and len(start := search_key(text[:-1])) >= SHORTEST_EXCERPT:
        whole = next((english for key, english in translations().items() if key.startswith(start)), "")
        english = Truncator(whole).chars(len(text))
    if english:
        return markup.replace(text, html.escape(english))
    return PERSIAN_RUN.sub(lambda run: html.escape(_translated_run(run)), markup)


def _translated_run(found: re.Match[str]) -> str:
    """A sample text, person or city, which may be part of a longer line."""
    text = found[0]
    parts = [_names().get(word, "") for word in text.split()]
    name = " ".join(parts) if len(parts) > 1 and all(parts) else ""
    is_quoted = found.string[: found.start()].endswith("«")  # the help pages' examples of Persian
    return sample_english(text) or name or (text if is_quoted or text in MONTHS_FA else city_name(text))


@cache
def _names() -> dict[str, str]:
    lines = (settings.BASE_DIR / "samples/names.tsv").read_text(encoding="utf-8").splitlines()
    return dict(line.split("\t") for line in lines)


@cache
def translations() -> dict[str, str]:
    return {search_key(persian): english for persian, english in _pairs()}


@cache
def _pairs() -> list[list[str]]:
    folder = settings.BASE_DIR / "samples"
    pairs = [line.split("\t") for line in (folder / "english.tsv").read_text(encoding="utf-8").splitlines()]
    live = tomllib.loads((folder / "live-texts.toml").read_text(encoding="utf-8"))
    pairs += [[row["fa"], row["en"]] for row in live["text"]]
    return pairs
