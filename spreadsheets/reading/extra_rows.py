"""Detect rows that are not records: totals, signatures, remarks, group titles, repeated headings and units."""

import datetime as dt
import re
from collections.abc import Collection, Iterable, Sequence
from typing import Any

from django.utils.translation import gettext as _

from persian.text import normalise, plain, search_key
from spreadsheets.reading.cells import Fault, cell_text, is_blank, is_merged
from spreadsheets.reading.columns import NUMBERING, head_key

LONGEST_TITLE = 1000  # more than a plan's title holds, so that none is cut unnoticed
LETTER = re.compile(r"[^\W\d_]")
IN_BRACKETS = re.compile(r"[(\[].*[)\]]")
UNIT = re.compile(
    r"(?:(?:هزار|میلیون|میلیارد|thousand|million|billion)\s*)?"
    r"(?:ریال|﷼|تومان|rials?|irr|tomans?|درصد|[%٪]|percent|نفر|people|persons?|عدد|فقره|مورد|ساعت|hours?|روز|days?|ماه|سال)",
    re.IGNORECASE,
)
# These are matched against ``search_key``, which has no accents and a space for a ZWNJ.
TOTAL = re.compile(
    r"(?:جمع(?: ?کل)?|مجموع|سرجمع|(?:grand |sub[ -]?)?totals?|sum)\b(?! (?:اوری|بندی|سپاری|خوانی|کردن|up))"
)
PLAIN_TOTAL = re.compile(rf"{TOTAL.pattern}(?: (?:کل|جزء?|برنامه|پروژه|طرح|plan|project))?[\d :]*")
AMOUNT_IN_WORDS = re.compile(r".*(?:ریال|تومان|درصد|نفر|rials?|tomans?)\)?")
DAY = re.compile(r"\d{2,4}[-/.]\d{1,2}[-/.]\d{1,4}")
NOT_A_NAME = re.compile(r"[\d@]")
SIGNATURE = re.compile(
    r"(?:(?:محل|مهر و|نام و|نام و نام خانوادگی و) )*امضا[ءی]?"
    r"(?: و (?:مهر|تاریخ)| (?:مدیر|رییس|دبیر|عامل|مسوول|مسیول|ناظر|کارشناس|حسابدار|مدرس).*)? ?(?::.*)?"
    r"|(?:(?:تهیه|تنظیم|تایید|تصویب|کنترل)(?: و \w+)? ?کننده|(?:prepared|approved|checked|signed) by|signature)"
    r" ?(?::.*)?"
)
REMARK = re.compile(
    r"(?:توضیح|توضیحات|تذکر|نکته|منبع|ماخذ|یادداشت|notes?|source) ?:.+"
    r"|\W*(?:(?:کلیه|همه|تمام|all) )?(?:ارقام|مبالغ|اعداد|واحد|amounts|figures)\b.*(?:ریال|تومان|rial|toman).*"
)
# What the patterns above can begin with; it saves normalising the cells of ordinary rows.
HINT = re.compile(r"جمع|مجموع|امض|ننده|total|sum|sign| by", re.IGNORECASE)


def is_nothing(cell: Any) -> bool:
    return is_blank(cell) or is_merged(cell)


def find_words(cells: list[Any]) -> list[str]:
    """Return the cells that contain a letter."""
    return [cell for cell in cells if isinstance(cell, str) and LETTER.search(cell)]


class RowSorter:
    """Classifies the rows below the headings, from top to bottom."""

    RECORD, EMPTY, TOTAL, BAND, REMARK, HEADINGS, OTHER = range(7)

    def __init__(
        self, heads: list[str], head_cells: Sequence[Any], free_text: Collection[int], marks: Collection[int]
    ) -> None:
        """``free_text``: the columns in which «مجموع …» may be a name, such as that of an indicator.

        ``marks``: the columns that the portal fills in for each record.
        """
        self.free_text = free_text
        self.marks = marks
        self.heads = heads
        self.head_cells = [cell for cell in head_cells if not is_nothing(cell)]
        numbering = set(map(head_key, NUMBERING))
        self.numbering = {at for at, head in enumerate(heads) if head_key(head) in numbering}
        self.above: tuple[Any, ...] = ()
        self.signed: set[int] = set()  # where the row above has the labels of signatures

    def sort(self, cells: tuple[Any, ...]) -> tuple[int, str]:
        """The kind of the row, and the text of a band or remark, or the reason why it is skipped."""
        places = [at for at, cell in enumerate(cells) if not is_nothing(cell)]
        filled = [cells[at] for at in places]
        words = find_words(filled)
        if not words and self.numbering.issuperset(places):
            return self.EMPTY, ""
        may_have_label = any(map(HINT.search, words))
        if may_have_label and self.is_total(cells, filled, words):
            return self.TOTAL, _("This row is a total or subtotal.")
        if self.track_signatures(places, words, may_have_label=may_have_label):
            return self.OTHER, _("Signatures.")
        if self.is_repeated_heading(cells, filled):
            return self.HEADINGS, _("Repeated headings.")
        if len(filled) == len(words) == 1:
            kind = self.classify_lone_text(cells, places[0])
            if kind != self.RECORD:
                return kind, normalise(words[0], one_line=True)[:LONGEST_TITLE]
        self.above = cells
        return self.RECORD, ""

    def track_signatures(self, places: list[int], words: list[str], *, may_have_label: bool) -> bool:
        """Return whether a row holds labels such as “Prepared by”, or the names right below such labels.

        The labels' positions are remembered for the next row.
        """
        is_labelled = may_have_label and bool(SIGNATURE.fullmatch(search_key(words[0])))
        is_below_labels = self.signed.issuperset(places) and not NOT_A_NAME.search(" ".join(words))
        has_only_words = len(words) == len(places)
        self.signed = set(places) if is_labelled else set()
        return has_only_words and (is_labelled or is_below_labels)

    def is_repeated_heading(self, cells: tuple[Any, ...], filled: list[Any]) -> bool:
        is_exact_copy = len(filled) > 1 and filled == self.head_cells
        return is_exact_copy or is_heads(cells, self.heads)

    def classify_lone_text(self, cells: tuple[Any, ...], place: int) -> int:
        """Return the kind of a row with one text and nothing else. A band is a title for the rows below it."""
        if REMARK.fullmatch(search_key(cells[place])):
            return self.REMARK
        if place in self.numbering or self.spans_columns(cells, place):
            return self.BAND
        return self.RECORD

    def is_total(self, cells: tuple[Any, ...], filled: list[Any], words: list[str]) -> bool:
        """«جمع …» beside numbers. Other words make it a record, unless a subtotal repeats those of the row above."""
        label = next((word for word in words if TOTAL.match(search_key(word))), None)
        if label is None or any(isinstance(one, dt.date) or DAY.fullmatch(plain(str(one))) for one in filled):
            return False
        marks = [cell for at, cell in enumerate(cells) if at in self.marks and cell is not label]
        if not all(map(is_nothing, marks)):
            return False
        if cells.index(label) in self.free_text and not PLAIN_TOTAL.fullmatch(search_key(label)):
            return False
        others = [word for word in words if word is not label and not AMOUNT_IN_WORDS.fullmatch(search_key(word))]
        is_plain = bool(PLAIN_TOTAL.fullmatch(search_key(label))) and any(map(is_nothing, cells))
        return not others or (is_plain and all(word in self.above for word in others))

    def spans_columns(self, cells: tuple[Any, ...], place: int) -> bool:
        """Whether the cell is merged into a column that has a heading of its own."""
        for cell, head in zip(cells[place + 1 :], self.heads[place + 1 :], strict=False):
            if not (is_merged(cell) and cell.is_across):
                return False
            if head:
                return True
        return False


def is_heads(cells: tuple[Any, ...], heads: list[str]) -> bool:
    """Whether the row repeats the headings."""
    named = 0
    for head, cell in zip(heads, cells, strict=False):
        if not is_nothing(cell):
            text = normalise(cell, one_line=True) if isinstance(cell, str) and len(cell) <= len(head) + 20 else ""
            if not text or not (head.startswith(text) or text.replace("(", "").replace(")", "") in head[1:]):
                return False
            named += len(text) > 1
    return named > 1


def why_under_heads(cells: Iterable[Any]) -> str:
    """Why the row below the headings is part of them; '' if it is not."""
    texts = [plain(cell_text(cell)) for cell in cells if not (is_nothing(cell) or isinstance(cell, Fault))]
    if texts and all(UNIT.fullmatch(text) or IN_BRACKETS.fullmatch(text) for text in texts):
        return _("Column units.")
    if len(texts) > 2 and texts == [str(number) for number in range(1, len(texts) + 1)]:
        return _("Column numbers.")
    return ""


def with_unit(head: str, cell: Any) -> str:
    """«بودجه» over «میلیون ریال» is «بودجه (میلیون ریال)»."""
    unit = normalise(cell_text(cell), one_line=True).strip("()[] ") if isinstance(cell, str) else ""
    return f"{head} ({unit[:40]})" if head and UNIT.search(unit) else head
