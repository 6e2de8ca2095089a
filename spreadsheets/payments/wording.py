"""How an import's questions describe the money that counts."""

from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class Wording:
    """``accept`` and ``reject``: the answers about a row. ``rule``: what counts, as a hint below a question.

    ``status``: the meaning of a status word whose rows count. The others are about a sheet with two directions.
    """

    accept: Any
    reject: Any
    rule: Any
    status: Any
    direction_question: Any
    direction_note: Any
    other_direction: Any
    direction_hint: Any = ""
