"""Render the office's Markdown texts, without raw HTML or images."""

from functools import cache
from html import unescape
from typing import TYPE_CHECKING

from django.template.loader import render_to_string
from django.utils import translation
from django.utils.html import strip_tags
from django.utils.safestring import SafeString, mark_safe
from django.utils.translation import get_language

from council.models import Cluster, SitePage

if TYPE_CHECKING:
    from markdown_it import MarkdownIt


@cache
def _reader() -> "MarkdownIt":
    """A Markdown parser that escapes HTML and rejects unsafe link schemes."""
    from markdown_it import MarkdownIt  # noqa: PLC0415  (needed by a few pages only)

    return MarkdownIt("commonmark", {"html": False}).disable("image").enable("table")


def as_html(text: str) -> SafeString:
    """Its headings begin at the second level, below the title of the page."""
    tokens = _reader().parse(text)
    for token in tokens:
        if token.type in ("heading_open", "heading_close"):
            token.tag = f"h{min(int(token.tag[1]) + 1, 6)}"
    return mark_safe(_reader().renderer.render(tokens, _reader().options, {}))  # noqa: S308  (made from text alone)


def as_plain_text(text: str) -> str:
    """The words without their markup, on one line."""
    return " ".join(unescape(strip_tags(as_html(text))).split())


def text_of(name: str, cluster: Cluster | None) -> str:
    """The office's text, or the bundled default."""
    written = SitePage.objects.filter(name=name).first()
    return (written and written.shown_text) or given_text(name, get_language() or "fa", cluster)


def given_text(name: str, language: str, cluster: Cluster | None) -> str:
    with translation.override(language):  # its links lead to pages in the same language
        return render_to_string(f"council/office/{name}.{language}.md", {"cluster": cluster}).strip()
