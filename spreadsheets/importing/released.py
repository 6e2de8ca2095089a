"""The interface that ``filing.importing.records`` had in earlier releases. New importers use ``records``.

Its preview writes the rows and rolls them back, which takes the write lock, and its imports cannot be undone.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from spreadsheets.importing.records import Records as BaseRecords
from spreadsheets.importing.records import check_records, write_records
from spreadsheets.importing.rows import Line
from spreadsheets.importing.spec import Answers, Checked, Importer, Missing
from spreadsheets.reading.sheets import Kind, Sheet

Values = dict[str, Any]


@dataclass(frozen=True)
class Records:
    """``read(line)`` returns the keyword arguments of ``write``. ``columns``: the file's column for a model field."""

    read: Callable[[Line], Values]
    write: Callable[..., Any]
    heads: list[Any]
    shown: Callable[[Values], list[str]]
    columns: dict[str, str] = field(default_factory=dict)
    once: tuple[Missing, ...] = ()


class Adapter(BaseRecords):
    def __init__(self, define: Callable[[], Records], sheets: list[Sheet], checked: Checked, answers: Answers) -> None:
        super().__init__(sheets, checked, answers)
        self.definition = define()
        self.heads = tuple(self.definition.heads)
        self.rows: list[tuple[Line, Values]] = []

    def questions(self) -> tuple[Missing, ...]:
        return self.definition.once

    def read(self, line: Line) -> Values:
        values = self.definition.read(line)
        self.rows.append((line, values))
        return values

    @transaction.atomic
    def finish(self) -> None:
        for line, values in self.rows if self.checked.is_good else ():
            try:
                with transaction.atomic():
                    self.write(values)
            except ValidationError as error:
                line.refuse_all(error, self.definition.columns)
        transaction.set_rollback(True)

    def validate(self, line: Line, record: Values) -> None:
        """The trial in ``finish`` has done it."""

    def shown(self, record: Values) -> list[str]:
        return self.definition.shown(record)

    def write(self, record: Values) -> Any:
        return self.definition.write(**record)


def importer_of(key: str, kind: Kind, records: Callable[[], Records]) -> Importer:
    return Importer(key, (kind,), partial(check_records, partial(Adapter, records)), write_records)
