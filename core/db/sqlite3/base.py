"""SQLite backend: reconnects when the database file is replaced, as a restore does, and states two features."""

from pathlib import Path
from typing import Any

from django.db.backends.sqlite3 import base, features

from core.db.change_tracking import TrackedDatabase


class DatabaseFeatures(features.DatabaseFeatures):
    # Django would ask the database in the system checks of every command. That creates a lost file, and stops
    # `restore` on a damaged one.
    supports_json_field = True
    # Stored databases have partial indexes on `NOT is_seen`. Django would ask for `is_seen = 0`, which cannot use them.
    has_native_boolean_field = True


class DatabaseWrapper(TrackedDatabase, base.DatabaseWrapper):
    """Detects at the next request that the database file was replaced."""

    features_class = DatabaseFeatures
    opened: tuple[int, int] | None = None

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        connection = super().get_new_connection(conn_params)
        self.opened = self.file()
        return connection

    def is_usable(self) -> bool:
        return self.opened == self.file()

    def file(self) -> tuple[int, int] | None:
        try:
            found = Path(self.settings_dict["NAME"]).stat()
        except OSError:
            return None  # in memory, or deleted
        return found.st_dev, found.st_ino
