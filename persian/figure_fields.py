"""Form fields for a typed figure and a typed percentage."""

import re
from decimal import Decimal
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext_lazy as _

from persian.amounts import read_percent

LARGEST = 10**15
DECIMAL_COMMA = re.compile(r"\A\s*(\d+)[,،](\d\d?)\s*\Z")


class FigureField(forms.Field):
    """A number as ``persian.amounts`` reads it, with or without its sign of percent."""

    smallest, largest = -LARGEST, LARGEST
    default_error_messages = {"invalid": _("Enter a number with up to two decimal places.")}

    def widget_attrs(self, widget: forms.Widget) -> dict[str, str]:
        """An iPhone's decimal keypad has no minus sign."""
        return {"inputmode": "text" if self.smallest < 0 else "decimal"}

    def to_python(self, value: Any) -> Decimal | None:
        """None when empty. In some regions the decimal keypad has a comma and no point."""
        if self.smallest >= 0 and isinstance(value, str):
            value = DECIMAL_COMMA.sub(r"\1.\2", value)
        figure: Decimal | None = read_percent(value, refusal=self.error_messages["invalid"])
        if figure is not None and not self.smallest <= figure <= self.largest:
            raise ValidationError(self.error_messages["invalid"], code="invalid")
        return figure


class PercentField(FigureField):
    """A figure from 0 to 100."""

    smallest, largest = 0, 100
    default_error_messages = {"invalid": _("Enter a number between 0 and 100, with up to two decimal places.")}
