"""A schedule as a Word table: a column of names, then a narrow column for each period.

The periods' names are not rotated, because LibreOffice misplaces rotated cells in a right-to-left table.
"""

from collections.abc import Sequence

from documents.word.markup import Element, made, paragraph
from documents.word.tables import RULED, frame
from documents.word.widths import Cells, signs_of

NARROWEST_PERIOD = 460  # twentieths of a point
HEAD_LETTER = 90  # likewise
MOST_ON_ONE_PAGE = 12  # rows


def schedule(head: Cells, rows: Sequence[Cells], total: int, *, is_rtl: bool, shade: str) -> Element:
    """A period's cell is shaded if it has a mark. ``shade``: the colour, as ``RRGGBB``."""
    periods = [max(NARROWEST_PERIOD, *(len(signs_of(line)) * HEAD_LETTER for line in lines)) for lines in head[1:]]
    name_width = total - sum(periods)

    def row(cells: Cells, *, is_head: bool = False, with_next: bool = True) -> Element:
        style = "TableHead" if is_head else "TableText"
        name, *others = (
            [paragraph(line, style, is_rtl=is_rtl, is_cell=True, with_next=with_next) for line in lines]
            for lines in cells
        )
        repeated = [made("w:tblHeader")] if is_head else []
        element = made("w:tr", made("w:trPr", made("w:cantSplit"), *repeated), _cell(name, name_width))
        for lines, paragraphs, width in zip(cells[1:], others, periods, strict=True):
            is_marked = any(lines) and not is_head
            element.append(_period(paragraphs, width, shade if is_marked else ""))
        return element

    first_tied = 0 if len(rows) <= MOST_ON_ONE_PAGE else len(rows) - 2
    return made(
        "w:tbl",
        *frame([name_width, *periods], RULED, is_rtl=is_rtl),
        row(head, is_head=True),
        *(row(cells, with_next=first_tied <= at < len(rows) - 1) for at, cells in enumerate(rows)),
    )


def _period(paragraphs: list[Element], width: int, shade: str) -> Element:
    for one in paragraphs:
        one.pPr.append(made("w:jc", val="center"))
    shading = [made("w:shd", val="clear", color="auto", fill=shade)] if shade else []
    margins = made("w:tcMar", made("w:left", w=0, type="dxa"), made("w:right", w=0, type="dxa"))
    return _cell(paragraphs, width, *shading, margins)


def _cell(paragraphs: list[Element], width: int, *properties: Element) -> Element:
    size = made("w:tcW", w=width, type="dxa")
    return made("w:tc", made("w:tcPr", size, *properties, made("w:vAlign", val="center")), *paragraphs)
