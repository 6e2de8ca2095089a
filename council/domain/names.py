"""What seat holders and institutions were called at a moment in the past, for records that must not change."""

import copy
import datetime as dt
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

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
    """Ask it by the institution's key. One that has no history has always had today's name."""
    keys = set(keys)
    past = PastNames(Institution.history.filter(key__in=keys), "key", "name")
    for row in Institution.objects.filter(key__in=keys - past.versions.keys()):
        past.versions[row.key].append((timezone.now(), (row.name, row.name_en)))
    return past


def institutions_as_of(document: dict[str, Any], day: dt.date) -> dict[str, Any]:
    """Minutes that were never frozen, such as reported ones, with the names their institutions had on that day."""
    document = copy.deepcopy(document)
    named = list(institutions_in(document))
    past = of_institutions(one["key"] for one in named)
    end = dt.datetime.combine(day, dt.time.max, timezone.get_default_timezone())
    for one in named:
        one["name"], one["name_en"] = past.at(one["key"], end) or (one["name"], one["name_en"])
    return document


def institutions_in(value: Any) -> Iterator[dict[str, str]]:
    if isinstance(value, dict) and value.keys() == {"key", "name", "name_en"}:
        yield value
    elif isinstance(value, dict | list):
        for part in value.values() if isinstance(value, dict) else value:
            yield from institutions_in(part)
