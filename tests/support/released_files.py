"""The text of a PDF or Word file, as plain values that can be stored and compared."""

import gzip
import json
import re
from io import BytesIO
from pathlib import Path
from typing import Any

from pypdf import PdfReader

from tests.support.word_text import Word

DATA = Path(__file__).parents[1] / "data"
PREFIXES = {"fa": "", "en": "/en"}


def stored_paper(commit: str, kind: str, name: str) -> Any:
    """Minutes or a certificate, with what this commit printed of it in each language."""
    return json.loads(gzip.decompress((DATA / f"papers-{commit}.json.gz").read_bytes()))[kind][name]


def pdf_text(content: bytes) -> list[str]:
    return [re.sub(r"\s", "", page.extract_text()) for page in PdfReader(BytesIO(content)).pages]


def word_text(content: bytes) -> list[str]:
    lines: list[str] = Word(content).text().splitlines()
    return lines
