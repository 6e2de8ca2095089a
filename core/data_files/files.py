"""Data files of a cluster: TOML that is checked whole before a row is written; a refusal names all that is wrong.

A schema is a plain dictionary of the keys that a table may have. A key ends in ``?`` when it may be missing; its value
is a rule (a function that gives the clean value or raises ``ValueError``), a dictionary (a table) or a list of one rule
or dictionary. Keys are counted from 0, as in ``meeting[0].agenda[3].kind``.
"""

import datetime as dt
import re
from contextlib import suppress
from decimal import Decimal, InvalidOperation
from difflib import get_close_matches
from fractions import Fraction
from pathlib import Path
from zlib import crc32

from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.db import models
from django.utils import timezone
from django.utils.translation import gettext as _

from core.choice_lists import ListField
from core.data_files.toml_text import read_toml
from persian import jalali
from persian.amounts import read_percent, read_whole
from persian.digits import localised
from persian.encodings import decode_text

MOST_SHOWN = 50
FRIDAY = 4
FIRST_GREGORIAN = 1500  # an earlier year is one of the Jalali calendar


class DataFileError(Exception):
    """Data files are refused. ``problems`` are (file, key, reason), and the line where it is known.

    The key is empty when a line or the whole file is meant.
    """

    def __init__(self, *problems):
        self.problems = problems
        lines = [self.line(*problem) for problem in problems[:MOST_SHOWN]]
        if len(problems) > MOST_SHOWN:
            lines.append(_("And %(count)s more.") % {"count": localised(len(problems) - MOST_SHOWN)})
        super().__init__("\n".join(lines))

    @staticmethod
    def line(file, key, reason, line=0):
        values = {"file": file, "key": key, "reason": reason, "line": localised(line)}
        if line and key:
            return _("Line %(line)s of %(file)s, %(key)s: %(reason)s") % values
        if line:
            return _("Line %(line)s of %(file)s: %(reason)s") % values
        return (_("%(file)s, %(key)s: %(reason)s") if key else _("%(file)s: %(reason)s")) % values

    def with_lines(self, folder):
        """The same refusal in the order of the files, each problem with its line."""
        readings, located = {}, []
        for file, key, reason, *known in self.problems:
            if key and file not in readings:
                with suppress(DataFileError):
                    readings[file] = read_toml(read_text(Path(folder) / file))
            line = known[0] if known else readings[file].line_of(key) if key and file in readings else 0
            located.append((file, key, reason, line))
        files = list(dict.fromkeys(problem[0] for problem in located))
        return DataFileError(*sorted(dict.fromkeys(located), key=lambda one: (files.index(one[0]), one[3])))


class Place:
    """Where in which file a value stands. As a context manager it turns a ValidationError into a located refusal."""

    def __init__(self, file, key=""):
        self.file, self.key = file, key

    def at(self, name):
        return Place(self.file, f"{self.key}.{name}" if self.key else str(name))

    def each(self, table, name):
        """Pairs of (place, row) of the list ``name`` of a table; nothing when the list is missing."""
        for index, row in enumerate(table.get(name, [])):
            yield self.at(f"{name}[{index}]"), row

    def refuse(self, reason):
        return DataFileError((self.file, self.key, reason))

    def known(self, key, rows):
        """What has this key: in a dictionary, or the first of a query."""
        found = rows.get(key) if isinstance(rows, dict) else rows.first()
        if found is None:
            raise self.refuse(_("Nothing was found with the key “%(key)s”.") % {"key": key})
        return found

    def find(self, row, name, rows):
        """What a row names by its key under ``name``; None where it names nothing."""
        return self.at(name).known(row[name], rows) if name in row else None

    def find_all(self, row, name, rows):
        return [at.known(key, rows) for at, key in self.each(row, name)]

    def numbers(self, text, signs):
        """Whole numbers that these signs part: ``1403-02/3`` by ``-/``."""
        found = re.fullmatch("([0-9]{1,5})".join(["", *map(re.escape, signs), ""]), text)
        return [int(part) for part in self.known(text, {text: found}).groups()]

    def day(self, row, name):
        """A day that is named (``opens_on``), or counted from the day of loading (``opens_in``)."""
        if f"{name}_on" not in row and f"{name}_in" not in row:
            raise self.at(f"{name}_on").refuse(missing())
        return row.get(f"{name}_on") or jalali.today() + dt.timedelta(days=row[f"{name}_in"])

    def __enter__(self):
        return self

    def __exit__(self, kind, error, traceback):
        if isinstance(error, ValidationError):
            raise DataFileError(*self.problems(error)) from error

    def problems(self, error):
        """The model's own refusals, each at the key of its field."""
        if not hasattr(error, "error_dict"):
            return [(self.file, self.key, text) for text in error.messages]
        return [
            (self.file, self.key if field == NON_FIELD_ERRORS else self.at(field).key, text)
            for field, texts in error.message_dict.items()
            for text in texts
        ]


class DataFile(Place):
    """One file: its checked content and the place that is its root. Raises DataFileError with every problem found."""

    def __init__(self, path, schema):
        super().__init__(path.name)
        reading = read_toml(read_text(path))
        if reading.is_too_deep:
            raise self.refuse(_("The lists or tables in this file are nested too deeply to read."))
        problems = []
        self.path, self.content = path, check(reading.table, schema, self, problems)
        # What could not be read is told as such, and not once more as missing.
        told = [one for one in problems if not (one[2].startswith(missing()) and reading.misses(one[1]))]
        told += [(path.name, "", reason, line) for line, reason in reading.mistakes]
        if told:
            raise DataFileError(*told)

    def rows(self, name):
        """Pairs of (place, row) of a list at the top of the file."""
        return self.each(self.content, name)


def rows_of(data, name):
    """Pairs of (place, row) of a list at the top of all files."""
    return [pair for file in data for pair in file.rows(name)]


def made(model, row, **values):
    """A new row of a table: what the file says under the names of its columns, and ``values`` in place of that."""
    own = {field.name for field in model._meta.concrete_fields if not field.is_relation}
    return model(**{name: value for name, value in row.items() if name in own} | values)


def read_text(path):
    """A text file in whichever way it was saved. Raises DataFileError."""
    try:
        return decode_text(Path(path).read_bytes())
    except OSError as error:
        raise DataFileError((path.name, "", _("The file does not exist or cannot be read."))) from error
    except ValueError as error:
        raise DataFileError((path.name, "", _("This is not a text file. Save it as plain text (UTF-8)."))) from error


def missing():
    return _("This key is missing.")


def missing_such_as(name, rule):
    """With what may be written there."""
    if isinstance(rule, dict | list):
        example = (
            f"[{name}]" if isinstance(rule, dict) else f"[[{name}]]" if isinstance(rule[0], dict) else f"{name} = []"
        )
    else:
        example = f"{name} = {EXAMPLES.get(rule) or getattr(rule, 'example', '…')}"
    return f"{missing()} " + _("Use %(example)s.") % {"example": example}


def unknown(name, known):
    """Names the known key that was probably meant."""
    near = get_close_matches(name.lower(), known, n=1)
    if near:
        return _("Unknown key. Did you mean “%(near)s”?") % {"near": near[0]}
    return _("Unknown key. Allowed keys: %(known)s.") % {"known": ", ".join(known)}


def check(value, rule, place, problems):
    """The clean value; what is wrong is added to ``problems``."""
    if isinstance(rule, dict):
        return check_table(value, rule, place, problems)
    if isinstance(rule, list):
        if not isinstance(value, list):
            problems.append((place.file, place.key, _("Expected a list.")))
            return []
        start = place.key
        return [check(row, rule[0], Place(place.file, f"{start}[{i}]"), problems) for i, row in enumerate(value)]
    try:
        return rule(value)
    except ValueError as error:
        problems.append((place.file, place.key, str(error)))
        return None


def check_table(value, schema, place, problems):
    if not isinstance(value, dict):
        problems.append((place.file, place.key, _("Expected a table of keys and values.")))
        return {}
    rules = {name.rstrip("?"): rule for name, rule in schema.items()}
    for name in value:
        if name not in rules:
            problems.append((place.file, place.at(name).key, unknown(name, rules)))
    for name in schema:
        if not name.endswith("?") and name not in value:
            problems.append((place.file, place.at(name).key, missing_such_as(name.rstrip("?"), schema[name])))
    return {name: check(value[name], rule, place.at(name), problems) for name, rule in rules.items() if name in value}


# Rules -----------------------------------------------------------------------
def text(value):
    if not isinstance(value, str) or not value.strip():
        raise ValueError(_("Expected text in quotation marks."))
    if value.startswith("‹") and value.endswith("›"):
        raise ValueError(_("Replace %(words)s with your own text.") % {"words": value})
    return value


def whole(value):
    """Bare, or in quotation marks as people write it: ``"1,500,000"``."""
    try:
        number = read_whole(value) if isinstance(value, str) else value
    except ValidationError:
        number = None
    if not isinstance(number, int) or isinstance(number, bool) or number < 0:
        raise ValueError(_("Expected a whole number."))
    return number


def flag(value):
    if not isinstance(value, bool):
        raise ValueError(_("Expected true or false."))
    return value


def yes(value):
    """A mark that is either there or not: it cannot be switched off."""
    if value is not True:
        raise ValueError(_("The only allowed value is true."))
    return value


def amount(value):
    """A decimal number, bare or in quotation marks."""
    try:
        if isinstance(value, bool) or not isinstance(value, int | str | Decimal):
            raise InvalidOperation
        number = exact(value)
        if number is None or not number.is_finite():
            raise InvalidOperation
    except InvalidOperation, ValidationError:
        raise ValueError(_("Expected a number.")) from None
    return number


def exact(value):
    """As a program writes it, with any number of decimals, or as a person does: «۱۲٫۵ درصد»."""
    try:
        return Decimal(value)
    except InvalidOperation:
        return read_percent(value)


def share(value):
    """A fraction such as ``"2/3"``."""
    if not isinstance(value, str) or not re.fullmatch(r"[1-9]\d?/[1-9]\d?", value, re.ASCII):
        raise ValueError(_("Expected a fraction in quotation marks, such as 2/3."))
    return Fraction(value)


def day(value):
    """A day of either calendar, bare or in quotation marks; the year tells which."""
    if isinstance(value, dt.date) and not isinstance(value, dt.datetime):
        return value if value.year >= FIRST_GREGORIAN else jalali.parse_day(value.isoformat())
    if not isinstance(value, str):
        raise ValueError(_("Expected a date.") + " " + _("Use %(example)s.") % {"example": '"1403/06/31"'})
    return jalali.parse_any_day(value)


def clock(value):
    if not isinstance(value, dt.time):
        raise ValueError(_("Expected a time such as 09:30:00."))
    return value


def one_of(choices):
    """A rule: one of the values of a model's choices, or of a list."""
    values = list(getattr(choices, "values", choices))

    def rule(value):
        if value not in values:
            allowed = ", ".join(values)
            raise ValueError(_("Expected one of: %(allowed)s.") % {"allowed": allowed})
        return value

    rule.example = f'"{values[0]}"'
    return rule


EXAMPLES = {text: '"…"', whole: "3", flag: "true", yes: "true", amount: "1.5", share: '"2/3"', day: '"1403/06/31"'}


RULES = {
    models.BooleanField: flag,
    models.DateField: day,
    models.TimeField: clock,
    models.DecimalField: amount,
    models.IntegerField: whole,
}


def columns(model, names):
    """The rules of keys that are called as the columns of a table, by what these hold: ``"title title_en? weight"``."""
    return {name: rule_of(model._meta.get_field(name.rstrip("?"))) for name in names.split()}


def rule_of(field):
    if field.choices and not isinstance(field, ListField):  # such a key is checked when its row is saved
        return one_of([value for value, _label in field.flatchoices])
    return next((rule for kind, rule in RULES.items() if isinstance(field, kind)), text)


def offset(value):
    """Days from the day of loading, before it when negative."""
    if not isinstance(value, int) or isinstance(value, bool) or not -400 <= value <= 400:
        raise ValueError(_("Expected a whole number of days from the date of loading."))
    return value


def noon(day):
    """Noon in Tehran of a day: when a loaded event took place."""
    return dt.datetime.combine(day, dt.time(8, 30), tzinfo=dt.UTC)


def moment(day, salt):
    """When something of a sample year was recorded: an hour of a working day, by the salt the same at every load."""
    if day.weekday() == FRIDAY:
        day += dt.timedelta(days=1)
    minutes = 8 * 60 + crc32(salt.encode()) % 420
    return dt.datetime.combine(day, dt.time(minutes // 60, minutes % 60), timezone.get_default_timezone())
