"""A column with no number above 1 may hold percentages or fractions of one."""

from persian.numbers import number, with_percent_sign
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Missing

FRACTIONS = "fractions"
PERCENTAGES = "percentages"


def ask_for_scale(line: Line, key: str, question: str, hint: str = "") -> str:
    """Return FRACTIONS, PERCENTAGES, or '' while the user is being asked what 1 means."""
    choices = {FRACTIONS: with_percent_sign(number(100)), PERCENTAGES: with_percent_sign(number(1))}
    answer = line.answers.values.get(key, "")
    if answer in choices:
        return answer
    line.checked.ask(Missing(key, question, tuple(choices.items()), hint))
    return ""
