"""English for the demo's texts that have no English field, such as progress notes and minutes.

The translations are applied when a page is rendered. Stored rows, checksums and documents do not change.
"""

import html
import re
import tomllib
from functools import cache

from django.conf import settings
from django.http import HttpResponse, HttpResponseBase
from django.template.response import SimpleTemplateResponse
from django.utils.text import Truncator
from django.utils.translation import get_language

from persian.cities import city_name
from persian.text import search_key

SHORTEST_EXCERPT = 30  # characters that identify a text which a list has cut short
TEXT_NODE = re.compile(r"<(textarea|script)\b.*?</\1>|(?<=>)(?P<text>[^<>]+)(?=<)", re.DOTALL)
PERSIAN_RUN = re.compile(r"[\u0600-\u06ff](?:[\u0600-\u06ff\u200c .]*[\u0600-\u06ff.])?")


def sample_english(text: object) -> str:
    """The English of a sample text on an English page of a demo; otherwise empty."""
    if not (text and settings.DEMO and get_language() == "en"):
        return ""
    lines = [translations().get(search_key(line), "") for line in str(text).splitlines()]
    return "\n".join(lines) if all(lines) else ""


def sample_name(name: str) -> str:
    """A sample person's name as an English page of a demo shows it; any other name as it is."""
    return html.unescape(PERSIAN_RUN.sub(_translated_run, name)) if settings.DEMO and get_language() == "en" else name


def stored_name(typed: str) -> str:
    """The reverse, for searching a demo: the Persian of a name that was typed in English, or else empty."""
    persian = {english.lower(): word for word, english in _names().items()} if settings.DEMO else {}
    parts = [persian.get(word, "") for word in typed.lower().split()]
    return " ".join(parts) if all(parts) else ""


def translate_sample_page(response: HttpResponseBase) -> None:
    """Translate the sample texts of a whole page, as in the admin's lists. Form values stay as they are stored."""
    if not (settings.DEMO and get_language() == "en"):
        return
    if isinstance(response, SimpleTemplateResponse) and not response.is_rendered:
        response.add_post_render_callback(translate_sample_page)
    elif isinstance(response, HttpResponse) and response.get("Content-Type", "").startswith("text/html"):
        response.content = TEXT_NODE.sub(_translated_node, response.content.decode())


def _translated_node(found: re.Match[str]) -> str:
    text = (found["text"] or "").strip()
    english = "" if text.isascii() else sample_english(html.unescape(text))
    if text.endswith("…") and len(start := search_key(text[:-1])) >= SHORTEST_EXCERPT:
        whole = next((english for key, english in translations().items() if key.startswith(start)), "")
        english = Truncator(whole).chars(len(text))
    if english:
        return found[0].replace(text, html.escape(english))
    return found[0] if text.isascii() else PERSIAN_RUN.sub(_translated_run, found[0])


def _translated_run(found: re.Match[str]) -> str:
    """A sample text, person or city, which may be part of a longer line."""
    text = found[0]
    parts = [_names().get(word, "") for word in text.split()]
    name = " ".join(parts) if len(parts) > 1 and all(parts) else ""
    return html.escape(sample_english(text) or name or city_name(text))


@cache
def _names() -> dict[str, str]:
    lines = (settings.BASE_DIR / "samples/names.tsv").read_text(encoding="utf-8").splitlines()
    return dict(line.split("\t") for line in lines)


@cache
def translations() -> dict[str, str]:
    folder = settings.BASE_DIR / "samples"
    pairs = [line.split("\t") for line in (folder / "english.tsv").read_text(encoding="utf-8").splitlines()]
    live = tomllib.loads((folder / "live-texts.toml").read_text(encoding="utf-8"))
    pairs += [[row["fa"], row["en"]] for row in live["text"]]
    return {search_key(persian): english for persian, english in pairs}
