"""Leaves out of a printed report whatever is empty: columns, tables, and headings with nothing below them."""

from collections.abc import Iterable
from typing import Any

from django.utils.translation import gettext as _

from documents.cells import Cell

Block = dict[str, Any]
DEPTHS = {"chapter": 0, "heading": 1, "plan": 1}
SUBHEADING = 2
CONTENT = 3


def pruned(blocks: Iterable[Block]) -> list[Block]:
    """Blocks marked ``is_empty`` only say that nothing was recorded.

    A table with nothing but the names of its rows goes too, unless it is marked ``lists_rows``.
    """
    remaining: list[Block] = []
    for block in reversed([*filter(None, map(_without_blanks, blocks))]):
        if _depth(block) == CONTENT or (remaining and _depth(remaining[-1]) > _depth(block)):
            remaining.append(block)
    return remaining[::-1]


def _depth(block: Block) -> int:
    return SUBHEADING if block["kind"] == "words" and block["text"][:1] == ["b"] else DEPTHS.get(block["kind"], CONTENT)


def _without_blanks(block: Block) -> Block | None:
    if block["kind"] != "table":
        return None if block.get("is_empty") else block
    filled = [at for at in range(len(block["head"])) if not all(is_blank(row[at]) for row in block["rows"])]
    if len(filled) < 2 and not block.get("lists_rows"):
        return None

    def narrowed(row: list[Any] | None) -> list[Any] | None:
        return row and [row[at] for at in filled]

    lines = {name: narrowed(block[name]) for name in ("head", "widths", "foot")}
    return block | lines | {"rows": [narrowed(row) for row in block["rows"]]}


def is_blank(cell: Cell) -> bool:
    if not isinstance(cell, list):
        return cell in ("", "—", _("No data"))
    return all(map(is_blank, cell[1])) if cell[0] in ("+", "j") else is_blank(cell[1])
