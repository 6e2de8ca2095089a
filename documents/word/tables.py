"""Word tables, full width and in the text direction of the page."""

from collections.abc import Sequence

from documents.word.markup import Element, made, paragraph
from documents.word.texts import Line
from documents.word.widths import Cells, column_widths

PLAIN = "TableNormal"  # a table style
RULED = "TableGrid"  # a table style
MOST_ON_ONE_PAGE = 15  # rows with room to sign
SHORT_TABLE = 6  # rows


def table(
    head: Cells, rows: Sequence[Cells], shares: Sequence[float], total: int, *, is_rtl: bool, height: int = 0
) -> Element:
    """``shares`` and ``total``: see ``widths.py``. A table without a header or a height has no borders.

    ``height``: the minimum row height, in points, for signatures. A short table stays on one page, and the last row of
    a long one is never alone. Numeric columns and their headers are right-aligned in both languages.
    """
    widths = column_widths(shares, head, rows if head or not height else [], total)
    ends = [not is_rtl and any(is_figure(line) for row in rows for line in row[at]) for at in range(len(widths))]
    tied = range(0 if len(rows) <= (MOST_ON_ONE_PAGE if height else SHORT_TABLE) else len(rows) - 3, len(rows) - 1)

    def written(cells: Cells, style: str, *row_facts: Element, with_next: bool) -> Element:
        """A row stays on one page."""
        row = made("w:tr", made("w:trPr", made("w:cantSplit"), *row_facts))
        for lines, width, is_at_end in zip(cells, widths, ends, strict=True):
            texts = (
                paragraph(line, style, is_rtl=is_rtl, is_cell=True, is_at_end=is_at_end, with_next=with_next)
                for line in lines
            )
            row.append(made("w:tc", made("w:tcPr", made("w:tcW", w=width, type="dxa")), *texts))
        return row

    return made(
        "w:tbl",
        *frame(widths, RULED if head or height else PLAIN, is_rtl=is_rtl),
        *([written(head, "TableHead", made("w:tblHeader"), with_next=True)] if head else []),
        *(
            written(row, "TableText", made("w:trHeight", val=height * 20), with_next=at in tied)
            for at, row in enumerate(rows)
        ),
    )


def side_by_side(first: list[Element], second: list[Element], total: int, *, is_rtl: bool) -> Element:
    """Two lists of paragraphs in equal halves."""
    cells = (made("w:tc", made("w:tcPr", made("w:tcW", w=total // 2, type="dxa")), *part) for part in (first, second))
    row = made("w:tr", made("w:trPr", made("w:cantSplit")), *cells)
    return made("w:tbl", *frame([total // 2] * 2, PLAIN, is_rtl=is_rtl), row)


def frame(widths: Sequence[int], style: str, *, is_rtl: bool) -> list[Element]:
    facts = made("w:tblPr", made("w:tblStyle", val=style))
    if is_rtl:
        facts.append(made("w:bidiVisual"))
    facts.extend([made("w:tblW", w=sum(widths), type="dxa"), made("w:tblLayout", type="fixed")])
    return [facts, made("w:tblGrid", *(made("w:gridCol", w=width) for width in widths))]


def is_figure(line: Line) -> bool:
    return bool(line) and all(run.is_figure for run in line)
