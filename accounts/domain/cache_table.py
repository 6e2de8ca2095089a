"""A database cache backend that can be read on a read-only server."""

import uuid
from typing import Any

from django.apps import apps
from django.core.cache.backends.base import DEFAULT_TIMEOUT
from django.core.cache.backends.db import DatabaseCache
from django.utils import timezone

from core.db.failover import is_reading_only


class CacheTable(DatabaseCache):
    """Does not delete expired rows on a read-only connection, as Django's would on every read."""

    def add(self, key: str, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        """Raises the database's error if the row cannot be written.

        Django returns False for that too, which a rate limit reads as "too many attempts".
        """
        is_added = super().add(key, value, timeout, version)
        if not is_added and not self.has_key(key, version) and not is_reading_only():
            rows = apps.get_model("accounts", "CacheRow").objects
            rows.create(cache_key=f"write-probe:{uuid.uuid4()}", value="", expires=timezone.now()).delete()
        return is_added

    def _base_delete_many(self, keys: Any) -> bool:
        return not is_reading_only() and super()._base_delete_many(keys)  # type: ignore[misc]  # not in the stubs
