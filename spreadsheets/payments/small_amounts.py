"""An amount that is far too small for its debt may be in another unit than the file says."""

from django.utils.translation import gettext as _

from persian.numbers import number
from spreadsheets.payments.transfers import SKIP, PaymentRow

IMPLAUSIBLE = 1000  # times smaller than the debt
PLAUSIBLE_RIALS = 1_000_000  # for any debt
FACTORS = {str(factor): factor for factor in (10**3, 10**4, 10**6, 10**7)}  # thousands and millions, also of tomans


def is_implausible(amount: int, debt: int) -> bool:
    return amount < PLAUSIBLE_RIALS and amount * IMPLAUSIBLE <= debt


def confirm_unit(row: PaymentRow, amount: int) -> int:
    """Return the amount in the chosen unit: 0 to skip the row, and unchanged while it is being asked."""
    choices = {"1": _("The amount is right")}
    choices |= {key: _("Multiply it by %(factor)s") % {"factor": number(factor)} for key, factor in FACTORS.items()}
    choices[SKIP] = _("Skip it")
    hint = _("This is a thousandth of what was to be paid, or less. Is its unit right?")
    answer = row.ask("unit", choices, hint, for_all=_("All very small amounts that you leave unanswered"))
    return 0 if answer == SKIP else amount * FACTORS.get(answer, 1)
