"""The text and layout of a PDF or Word file, as plain values that can be stored and compared."""

import gzip
import json
import re
from collections.abc import Iterable, Iterator
from hashlib import sha256
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

from pypdf import PdfReader

from tests.support.word_text import Word

DATA = Path(__file__).parents[1] / "data"
PREFIXES = {"fa": "", "en": "/en"}
SHAPES = re.compile(r"<(?:svg|g|rect|line|path|polyline|polygon|circle|text)\b[^>]*>")
WORD_PARTS = re.compile(r"word/(document|styles|header\d*|footer\d*)\.xml")


def stored_paper(commit: str, kind: str, name: str) -> Any:
    """Minutes or a certificate, with what this commit printed of it in each language."""
    return json.loads(gzip.decompress((DATA / f"papers-{commit}.json.gz").read_bytes()))[kind][name]


def stored_layout(commit: str, *key: str) -> Any:
    return json.loads((DATA / f"layouts-{commit}.json").read_bytes())[" ".join(key)]


def pdf_text(content: bytes) -> list[str]:
    return [re.sub(r"\s", "", page.extract_text()) for page in PdfReader(BytesIO(content)).pages]


def word_text(content: bytes) -> list[str]:
    lines: list[str] = Word(content).text().splitlines()
    return lines


def pdf_layout(content: bytes) -> str:
    """A digest of all that the pages draw, including bars, charts and QR codes."""
    pages = PdfReader(BytesIO(content)).pages
    return _digest(part for page in pages for part in (page["/Contents"].get_data(), *_drawings(page)))


def word_layout(content: bytes) -> str:
    archive = ZipFile(BytesIO(content))
    return _digest(archive.read(name) for name in sorted(archive.namelist()) if WORD_PARTS.fullmatch(name))


def page_layout(markup: str) -> str:
    """A digest of a page's charts and bars."""
    return _digest(shape.encode() for shape in SHAPES.findall(" ".join(markup.split())))


TEXTS = {"pdf": pdf_text, "docx": word_text}
LAYOUTS = {"pdf": pdf_layout, "docx": word_layout}


def _drawings(owner: Any) -> Iterator[bytes]:
    resources = owner["/Resources"] if "/Resources" in owner else {}  # noqa: SIM401  (get() resolves no reference)
    for name in sorted(resources["/XObject"]) if "/XObject" in resources else ():
        drawing = resources["/XObject"][name]
        yield drawing.get_data()
        yield from _drawings(drawing)


def _digest(parts: Iterable[bytes]) -> str:
    return sha256(b"".join(parts)).hexdigest()[:16]
