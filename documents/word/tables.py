"""Word tables, full width and in the text direction of the page."""

from collections.abc import Sequence

from documents.word.markup import Element, made, paragraph
from documents.word.texts import Line
from documents.word.widths import Cells, column_widths

PLAIN, RULED = "TableNormal", "TableGrid"  # styles


def table(
    head: Cells, rows: Sequence[Cells], shares: Sequence[float], total: int, *, is_rtl: bool, height: int = 0
) -> Element:
    """``shares`` and ``total``: see ``widths.py``. Without a head it has no lines either.

    ``height``: of each row at least, in points. Columns of figures stand at their end, their heads with them.
    """
    widths = column_widths(shares, head, rows, total)
    ends = [any(is_figure(line) for row in rows for line in row[place]) for place in range(len(widths))]
    facts = made("w:tblPr", made("w:tblStyle", val=RULED if head else PLAIN))
    if is_rtl:
        facts.append(made("w:bidiVisual"))
    facts.extend([made("w:tblW", w=sum(widths), type="dxa"), made("w:tblLayout", type="fixed")])
    grid = made("w:tblGrid", *(made("w:gridCol", w=width) for width in widths))

    def written(cells: Cells, style: str, *row_facts: Element) -> Element:
        """A row stays on one page."""
        row = made("w:tr", made("w:trPr", made("w:cantSplit"), *row_facts))
        for lines, width, is_at_end in zip(cells, widths, ends, strict=True):
            texts = (paragraph(line, style, is_rtl=is_rtl, is_cell=True, is_at_end=is_at_end) for line in lines)
            row.append(made("w:tc", made("w:tcPr", made("w:tcW", w=width, type="dxa")), *texts))
        return row

    return made(
        "w:tbl",
        facts,
        grid,
        *([written(head, "TableHead", made("w:tblHeader"))] if head else []),
        *(written(row, "TableText", made("w:trHeight", val=height * 20)) for row in rows),
    )


def is_figure(line: Line) -> bool:
    return bool(line) and all(run.is_figure for run in line)
