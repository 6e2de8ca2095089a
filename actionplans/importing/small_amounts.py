"""A budget of a few rials was probably written in a larger unit than its heading names."""

from django.utils.translation import gettext as _

from persian.numbers import number, rial
from spreadsheets.importing.rows import LETTER, Line

PLAUSIBLE = 100_000  # rials
FACTORS = (10**3, 10**4, 10**6, 10**7, 10**9, 10**10)


def confirm_small_amount(line: Line, amount: int | None) -> int | None:
    """Return the amount in rials, or None while it is asked about. A cell that names its own unit is believed."""
    if amount is None or not 0 < amount < PLAUSIBLE or LETTER.search(line.text("amount")):
        return amount
    choices = {"1": _("yes, it is right")}
    choices |= {str(factor): _("no, multiply it by %(factor)s") % {"factor": number(factor)} for factor in FACTORS}
    answer = line.decide(
        "small_amount",
        _("%(amount)s is very small for a budget. Is it right?") % {"amount": rial(amount)},
        choices,
        for_all=_("For all very small amounts"),
    )
    return amount * int(answer) if answer else None
