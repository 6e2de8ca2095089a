"""The contents of a cell of the report (``documents.cells``), and texts as it prints them."""

import re

from actionplans.domain.progress.facts import Status
from actionplans.domain.progress.looks import LOOKS
from documents.cells import beside, code, figure, quiet, stacked
from documents.typesetting import TURNING, known_signs

__all__ = ["beside", "code", "figure", "marks", "quiet", "report_text", "stacked"]
LONGEST_WORD = 40
_TURNING = str.maketrans("", "", TURNING)
_UNBROKEN = re.compile(rf"\S{{{LONGEST_WORD}}}(?=\S)")


def marks(headline):
    """The marks of a row's headline on one line; empty if it has none. The key of a mark selects its shape."""
    keys = {look: status.value for status, look in LOOKS.items()}
    cells = [
        ["s", Status.AT_RISK.value if look == headline.delay else keys.get(look, ""), str(look.label)]
        for look in headline.marks
    ]
    return beside(*cells) if cells else ""


def report_text(text):
    """A text as the report prints it: what turns the direction around it is left out, a very long word may break.

    The snapshot has every text as it is.
    """
    text = known_signs(text.translate(_TURNING))
    return _UNBROKEN.sub(lambda part: part[0] + "\u200b", text) if len(text) > LONGEST_WORD else text
