"""Column widths of Word tables, estimated here because word processors do not measure the text."""

from collections.abc import Iterable, Sequence

from documents.word.texts import Line

LETTER = 112  # width of a letter or digit, in twentieths of a point
SIGN = 66  # of a dot or dash
PADDING = 230  # of both sides of a cell
WIDEST_WORD = 12 * LETTER  # for which a column gets room before the rest is shared
WIDEST_LINE = 18 * LETTER  # likewise

Cells = Sequence[list[Line]]


def column_widths(shares: Sequence[float], head: Cells, rows: Sequence[Cells], total: int) -> list[int]:
    """In twentieths of a point, adding up to ``total`` or little less.

    Each column has room for its words, one with a share of 0 for its lines; what is left goes by the shares.
    """
    needs = []
    for place, share in enumerate(shares):
        lines = [line for row in rows for line in row[place]]
        named = widest(words_of(head[place])) + LETTER if head else 0  # heads are bold
        words = min(max(named, widest(words_of(lines))), WIDEST_WORD)
        needs.append(PADDING + max(words, 0 if share else min(widest(map(signs_of, lines)), WIDEST_LINE)))
    left = total - sum(needs)
    shared = sum(shares)
    if left < 0 or not shared:
        return [need * total // sum(needs) for need in needs]
    return [need + int(left * share / shared) for need, share in zip(needs, shares, strict=True)]


def widest(texts: Iterable[str]) -> int:
    return max((sum(LETTER if sign.isalnum() else SIGN for sign in text) for text in texts), default=0)


def words_of(lines: Iterable[Line]) -> Iterable[str]:
    return (word for line in lines for run in line for word in run.text.split())


def signs_of(line: Line) -> str:
    return "".join(run.text for run in line)
