"""What a box of the editor holds: how a value is shown, and how what was typed is read back. All digits are taken."""

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from council.forms import LARGEST
from persian.amounts import NOT_WHOLE, read_whole
from persian.digits import localised
from persian.jalali import format_day, parse_typed_day
from persian.text import normalise
from persian.times import read_time


class Box:
    """What all boxes share."""

    def canonical(self, typed):
        """What was typed, in the one form in which it is compared with what was shown."""
        try:
            return self.show(self.read(typed))
        except ValidationError:
            return typed.strip()

    def words(self, value):
        """A shown value as it is told to people."""
        return value


class Text(Box):
    """Words: one line or several."""

    def __init__(self, longest=20_000, *, one_line=False, required=""):
        self.longest, self.one_line, self.required = longest, one_line, required

    def show(self, value):
        return value or ""

    def canonical(self, typed):
        return normalise(typed, one_line=self.one_line)

    def read(self, typed):
        text = self.canonical(typed)
        if len(text) > self.longest:
            raise ValidationError(_("Enter no more than %(limit)s characters.") % {"limit": localised(self.longest)})
        if self.required and not text:
            raise ValidationError(self.required)
        return text


class Choice(Box):
    """One of a few words, sent by a button of a group. ``choices``: pairs of value and label."""

    LOOKS = {"absent": "bad", "against": "bad", "abstain": "no", "apology": "no", "cancelled": "no"}
    UNSAID = ("", "unknown")  # what holds as long as no button is pressed

    def __init__(self, choices):
        self.values = dict(choices)

    @property
    def buttons(self):
        """(value, words, look) of each."""
        offered = [(value, words) for value, words in self.values.items() if value not in self.UNSAID]
        return [(value, words, self.LOOKS.get(value, "")) for value, words in offered]

    def show(self, value):
        return value or ""

    def canonical(self, typed):
        return typed.strip()

    def read(self, typed):
        value = self.canonical(typed)
        if value not in self.values:
            raise ValidationError(_("Choose one of the available options."))
        return value

    def words(self, value):
        return str(self.values.get(value, value))


class Count(Box):
    """A number of votes."""

    def show(self, value):
        return "" if value is None else localised(value)

    def read(self, typed):
        count = read_whole(typed)
        if count is not None and not 0 <= count <= LARGEST:
            raise ValidationError(NOT_WHOLE)
        return count


class Clock(Box):
    """A time of the day such as 9:40."""

    def show(self, value):
        return localised(f"{value:%H:%M}") if value else ""

    def read(self, typed):
        try:
            return read_time(typed)
        except ValueError as error:
            raise ValidationError(str(error)) from error


class Day(Box):
    """A day, Jalali on Persian pages."""

    def show(self, value):
        return format_day(value, "numeric") if value else ""

    def read(self, typed):
        text = typed.strip()
        if not text:
            return None
        try:
            return parse_typed_day(text)
        except ValueError as error:
            raise ValidationError(str(error)) from error
