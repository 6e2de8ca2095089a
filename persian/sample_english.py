"""English for the demo's texts that have no English field, such as progress notes and minutes.

The translations are applied when a page is rendered. Stored rows, checksums and documents do not change.
"""

import tomllib
from functools import cache

from django.conf import settings
from django.utils.translation import get_language

from persian.text import search_key


def sample_english(text: object) -> str:
    """The English of a sample text on an English page of a demo; otherwise empty."""
    if not (text and settings.DEMO and get_language() == "en"):
        return ""
    lines = [translations().get(search_key(line), "") for line in str(text).splitlines()]
    return "\n".join(lines) if all(lines) else ""


@cache
def translations() -> dict[str, str]:
    folder = settings.BASE_DIR / "samples"
    pairs = [line.split("\t") for line in (folder / "english.tsv").read_text(encoding="utf-8").splitlines()]
    live = tomllib.loads((folder / "live-texts.toml").read_text(encoding="utf-8"))
    pairs += [[row["fa"], row["en"]] for row in live["text"]]
    return {search_key(persian): english for persian, english in pairs}
