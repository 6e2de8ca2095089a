"""What seat holders and institutions were called at a moment in the past, for records that must not change."""

import datetime as dt
from collections import defaultdict
from collections.abc import Iterable
from typing import Any

from django.db.models import QuerySet

from council.models import Institution, Seat

Name = tuple[str, str]  # Persian, English


class PastNames:
    """The names that some rows have had, read from their history in one query."""

    def __init__(self, history: QuerySet[Any], key: str, name: str) -> None:
        self.versions: defaultdict[Any, list[tuple[dt.datetime, Name]]] = defaultdict(list)
        rows = history.order_by("history_date", "history_id").values_list(key, "history_date", name, f"{name}_en")
        for row, since, persian, english in rows:
            self.versions[row].append((since, (persian, english)))

    def at(self, row: Any, moment: dt.datetime) -> Name | None:
        """The name at that moment, or the first one for a time before the row was entered. None without a history.

        A translation that was added later is used as long as the Persian name had not changed.
        """
        versions = self.versions.get(row)
        if not versions:
            return None
        persian, english = next((name for since, name in reversed(versions) if since < moment), versions[0][1])
        return persian, english or next((name[1] for _since, name in versions if name[0] == persian and name[1]), "")


def of_seats(seat_ids: Iterable[int]) -> PastNames:
    """Ask it by the seat's id."""
    return PastNames(Seat.history.filter(id__in=list(seat_ids)), "id", "person")


def of_institutions(keys: Iterable[str]) -> PastNames:
    """Ask it by the institution's key."""
    return PastNames(Institution.history.filter(key__in=list(keys)), "key", "name")
