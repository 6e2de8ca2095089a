"""Django's SQLite, made to be kept open: a new connection first reads what tables and indexes there are, and that takes
longer than all that most pages ask.
"""

from pathlib import Path
from typing import Any

from django.db.backends.sqlite3 import base, operations


class Cursor(base.SQLiteCursorWrapper):
    def convert_query(self, query: str, *, param_names: Any = None) -> str:
        """Django looks behind each letter of a statement for a doubled percent sign; few have one."""
        if param_names is None and "%%" not in query:
            return query.replace("%s", "?")
        # Django has this method; django-stubs 5.2.9 leaves it out.
        return super().convert_query(query, param_names=param_names)  # type: ignore[misc]  # not in the stubs


class Operations(operations.DatabaseOperations):
    compiler_module = "core.db.sqlite3.compiler"


class DatabaseWrapper(base.DatabaseWrapper):
    """Notices at the next request that another file lies in the place of the one that is open."""

    ops_class = Operations
    opened: tuple[int, int] | None = None

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        connection = super().get_new_connection(conn_params)
        self.opened = self.file()
        return connection

    def create_cursor(self, name: str | None = None) -> Any:
        return self.connection.cursor(factory=Cursor)

    def is_usable(self) -> bool:
        return self.opened == self.file()

    def file(self) -> tuple[int, int] | None:
        try:
            found = Path(self.settings_dict["NAME"]).stat()
        except OSError:
            return None  # in memory, or taken away
        return found.st_dev, found.st_ino
