"""The fields of a firm by name, for code that handles them generically, and the founding year's form field."""

from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from members.models import Firm
from persian.digits import to_latin
from persian.forms import JalaliYearField
from persian.jalali import GREGORIAN_YEARS, today, year_of

CALENDAR_OFFSET = 621


def firm_field(name: str) -> Any:
    return Firm._meta.get_field(name)


class FoundingYearField(JalaliYearField):
    """A Gregorian year is stored as the Jalali year that covers most of it."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(help_text=_("Jalali or Gregorian, such as 1395 or 2016."), **kwargs)

    def to_python(self, value: Any) -> int | None:
        typed = to_latin(str(value or "")).strip()
        current = year_of(today())
        if len(typed) == 4 and typed.isdecimal() and int(typed) >= GREGORIAN_YEARS[0]:
            year = int(typed) - CALENDAR_OFFSET
            value = min(year, current) if int(typed) <= today().year else current + 1
        founded: int | None = super().to_python(value)
        return founded

    def validate(self, value: int | None) -> None:
        super().validate(value)
        if value and value > year_of(today()):
            raise ValidationError(_("This year is in the future."), code="future")
