"""A database cache backend that can be read on a read-only server, and on which rate limits queue."""

import uuid
from contextlib import ExitStack
from typing import Any

from django.apps import apps
from django.core.cache.backends.base import DEFAULT_TIMEOUT
from django.core.cache.backends.db import DatabaseCache
from django.db import transaction
from django.utils import timezone

from core.db.failover import is_reading_only


def is_counter_lock(key: str) -> bool:
    """allauth adds such a key before it reads a rate limit's counter, and always deletes it afterwards."""
    return key.startswith("allauth:rl:") and key.endswith(":lock")


class CacheTable(DatabaseCache):
    """Does not delete expired rows on a read-only connection, as Django's would on every read."""

    def __init__(self, table: str, params: dict[str, Any]) -> None:
        super().__init__(table, params)
        self.transactions: dict[str, ExitStack] = {}  # by lock; each thread has its own cache object

    def add(self, key: str, value: Any, timeout: Any = DEFAULT_TIMEOUT, version: int | None = None) -> bool:
        """Raises the database's error if the row cannot be written.

        Django returns False for that too, which a rate limit reads as "too many attempts".
        """
        if is_counter_lock(key):
            self.lock_counter(key, version)
            return True
        is_added = super().add(key, value, timeout, version)
        if not is_added and not self.has_key(key, version) and not is_reading_only():
            rows = apps.get_model("accounts", "CacheRow").objects
            rows.create(cache_key=f"write-probe:{uuid.uuid4()}", value="", expires=timezone.now()).delete()
        return is_added

    def lock_counter(self, key: str, version: int | None) -> None:
        """Write the lock's row in a transaction that ``delete()`` ends, so that others wait for it in the database.

        allauth would poll a committed row for a second, and then refuse the person as if the limit were reached.
        """
        rows = apps.get_model("accounts", "CacheRow").objects
        row = rows.model(cache_key=self.make_and_validate_key(key, version), value="", expires=timezone.now())
        with ExitStack() as ended_on_failure:
            ended_on_failure.enter_context(transaction.atomic())
            # A process of an earlier release may have died and left this row.
            rows.bulk_create([row], update_conflicts=True, unique_fields=["cache_key"], update_fields=["expires"])
            self.transactions[key] = ended_on_failure.pop_all()

    def delete(self, key: str, version: int | None = None) -> bool:
        with self.transactions.pop(key, ExitStack()):
            return super().delete(key, version)

    def _base_delete_many(self, keys: Any) -> bool:
        return not is_reading_only() and super()._base_delete_many(keys)  # type: ignore[misc]  # not in the stubs
