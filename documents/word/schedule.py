"""A schedule as a Word table: a column of names, then a narrow column for each period."""

from collections.abc import Sequence

from docx.oxml.ns import qn

from documents.word.markup import Element, made, paragraph
from documents.word.tables import RULED, frame
from documents.word.texts import Line
from documents.word.widths import Cells

PERIOD_WIDTH = 460  # twentieths of a point
HEAD_HEIGHT = 1120  # likewise; the periods' names are rotated
MOST_ON_ONE_PAGE = 12  # rows


def schedule(head: Cells, rows: Sequence[Cells], total: int, *, is_rtl: bool, shade: str) -> Element:
    """A period's cell is shaded if it has a mark. ``shade``: the colour, as ``RRGGBB``."""
    periods = len(head) - 1
    name_width = total - periods * PERIOD_WIDTH

    def row(cells: Cells, *, is_head: bool = False, with_next: bool = True) -> Element:
        style = "TableHead" if is_head else "TableText"
        name, *others = (
            [paragraph(line, style, is_rtl=is_rtl, is_cell=True, with_next=with_next) for line in lines]
            for lines in cells
        )
        repeated = [made("w:trHeight", val=HEAD_HEIGHT), made("w:tblHeader")] if is_head else []
        element = made("w:tr", made("w:trPr", made("w:cantSplit"), *repeated), _cell(name, name_width))
        for lines, paragraphs in zip(cells[1:], others, strict=True):
            element.append(_period_head(paragraphs) if is_head else _period(paragraphs, lines, shade))
        return element

    first_tied = 0 if len(rows) <= MOST_ON_ONE_PAGE else len(rows) - 2
    return made(
        "w:tbl",
        *frame([name_width, *[PERIOD_WIDTH] * periods], RULED, is_rtl=is_rtl),
        row(head, is_head=True),
        *(row(cells, with_next=first_tied <= at < len(rows) - 1) for at, cells in enumerate(rows)),
    )


def _period_head(paragraphs: list[Element]) -> Element:
    margins = made("w:tcMar", made("w:left", w=0, type="dxa"), made("w:right", w=0, type="dxa"))
    for one in paragraphs:
        one.pPr.spacing_before = one.pPr.spacing_after = 0
    return _cell(_centred(paragraphs), PERIOD_WIDTH, margins, made("w:textDirection", val="btLr"))


def _period(paragraphs: list[Element], lines: list[Line], shade: str) -> Element:
    shading = [made("w:shd", val="clear", color="auto", fill=shade)] if any(lines) else []
    return _cell(_centred(paragraphs), PERIOD_WIDTH, *shading)


def _centred(paragraphs: list[Element]) -> list[Element]:
    for one in paragraphs:
        one.pPr.get_or_add_jc().set(qn("w:val"), "center")
    return paragraphs


def _cell(paragraphs: list[Element], width: int, *properties: Element) -> Element:
    size = made("w:tcW", w=width, type="dxa")
    return made("w:tc", made("w:tcPr", size, *properties, made("w:vAlign", val="center")), *paragraphs)
