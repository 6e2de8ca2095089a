"""Read a cell of progress: a percentage, a fraction of one, or a word."""

from decimal import ROUND_HALF_UP, Decimal
from functools import cached_property

from django.db.models import Max
from django.utils.translation import gettext as _

from actionplans.importing.fractions import FRACTIONS, PERCENTAGES, ask_for_scale
from actionplans.importing.progress.columns import is_own_sheet
from actionplans.models import ProgressEntry
from persian.numbers import number, with_percent_sign
from spreadsheets.importing.rows import LETTER, Line
from spreadsheets.reading.columns import head_key, question_key

COLUMN = "progress"
LONGEST_WORD = 100
FACTORS = {FRACTIONS: 100, PERCENTAGES: 1}


def percent_text(value: Decimal | int) -> str:
    return str(with_percent_sign(number(value)))


def word_key(word: str) -> str:
    return head_key(word) or word


class Percentages:
    """``words``: by key, each word that was read and its percentage, '' for “no report”."""

    def __init__(self, lines: list[Line]) -> None:
        self.words: dict[str, tuple[str, str]] = {}
        self.choices = tuple((str(value), percent_text(value)) for value in range(101))
        self.largest: dict[str, Decimal] = {}  # by sheet, among numbers without a percent sign
        for line in lines:
            value, unit = line.quiet().quantity(COLUMN, is_percent=True)
            if value and not unit:
                self.largest[line.sheet.name] = max(value, self.largest.get(line.sheet.name, value))

    @cached_property
    def known_words(self) -> dict[str, str]:
        """Each word's percentage in its latest report. Undoing an import therefore forgets its answers."""
        worded = ProgressEntry.objects.not_undone().exclude(progress_word="").values("progress_word", "percent")
        rows = worded.annotate(latest=Max("pk")).order_by("latest")
        return {word_key(row["progress_word"]): f"{row['percent'].normalize():f}" for row in rows}

    def answers(self) -> list[tuple[str, str, str]]:
        return [(key, word, answer) for key, (word, answer) in self.words.items()]

    def read(self, line: Line) -> tuple[Decimal | None, str]:
        """Return the percentage and the word, if it is one. None if the cell is refused, skipped or asked about."""
        text = line.text(COLUMN)
        value = line.quiet().percent(COLUMN)
        if text and value is None and (LETTER.search(text) or not any(map(str.isdigit, text))):
            return self.read_word(line, text), text
        if value is None or not 0 <= value <= 100:
            if COLUMN not in line.bad:
                line.refuse(COLUMN, _("Enter a number between 0 and 100, with up to two decimal places."))
            return None, ""
        if value and not line.quantity(COLUMN, is_percent=True)[1]:
            value = self.scale(line, value)
        return None if value is None else value.quantize(Decimal("0.01"), ROUND_HALF_UP), ""

    def read_word(self, line: Line, word: str) -> Decimal | None:
        if len(word) > LONGEST_WORD:
            line.refuse(COLUMN, _("Enter a percentage or a few words. Longer text belongs under “What was done”."))
            return None
        answer = line.known(COLUMN, word, self.known_words, self.choices, _("no report"))
        self.words.setdefault(word_key(word), (word, answer))
        return Decimal(answer) if answer else None

    def scale(self, line: Line, value: Decimal) -> Decimal | None:
        """In a sheet with no number above 1, the person says whether 1 means complete."""
        if self.largest[line.sheet.name] > 1:
            return confirm_small_figure(line, value) if value < 1 and not is_own_sheet(line) else value
        title = _("No number under “%(head)s” is greater than 1. What does 1 mean?") % {"head": line.head(COLUMN)}
        answer = ask_for_scale(line, question_key("scale", line.sheet.name), title, line.sheet.name)
        return value * FACTORS[answer] if answer else None


def confirm_small_figure(line: Line, value: Decimal) -> Decimal | None:
    """Among percentages, 0.5 may be a cell that lost its percent format."""
    title = _("The progress is %(figure)s, among numbers above 1. What does it mean?") % {"figure": number(value)}
    choices = {FRACTIONS: _("a fraction: 0.5 is 50 percent"), PERCENTAGES: _("less than one percent")}
    answer = line.decide("small_progress", title, choices, for_all=_("For all progress below 1"))
    return value * FACTORS[answer] if answer else None
