"""SQLite keeps texts of any length, PostgreSQL refuses what is longer than its column: here both refuse."""

from django.db import DataError, connection, models

from persian.fields import NormalisedMixin


def strict(get_db_prep_save):
    """``CharField.get_db_prep_save`` that refuses on SQLite what PostgreSQL would refuse.

    Fields of normalised text refuse it themselves, on both.
    """

    def checked(self, value, connection):
        ready = get_db_prep_save(self, value, connection)
        refuses_itself = isinstance(self, NormalisedMixin)
        if not refuses_itself and self.max_length and isinstance(ready, str) and len(ready) > self.max_length:
            raise DataError(f"{self} takes {self.max_length} characters, not the {len(ready)} of {ready[:80]}")
        return ready

    return checked


def write(column, value):
    """Put a text into a column of this type, without the rest of its row."""
    if connection.vendor == "sqlite":
        models.CharField.get_db_prep_save(column, value, connection)
        return
    table, name = column.model._meta.db_table, column.column
    with connection.cursor() as cursor:
        cursor.execute(f'CREATE TEMP TABLE tried AS SELECT "{name}" FROM "{table}" WITH NO DATA')  # noqa: S608  (ours)
        cursor.execute("INSERT INTO tried VALUES (%s)", [value])
        cursor.execute("DROP TABLE tried")
