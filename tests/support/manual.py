"""The commands that the manual prints."""

import re

from django.conf import settings


def code_blocks(page, heading, language):
    """The code blocks under a second-level heading. ``page`` is relative to the repository."""
    text = (settings.BASE_DIR / page).read_text(encoding="utf-8")
    section = text.partition(f"\n## {heading}\n")[2].partition("\n## ")[0]
    return re.findall(rf"```{language}\n(.*?)```", section, re.DOTALL)
