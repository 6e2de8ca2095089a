"""The roles in which users acted, as the audit log recorded them."""

import datetime as dt
from bisect import bisect_left
from collections import defaultdict

from django.db.models import QuerySet

from filing.models import StateChange

MAX_DELAY = dt.timedelta(minutes=10)  # an import saves all its rows before it writes their audit entries


class AuditedRoles:
    """One query. A row and its entry are matched by author and time: all verdicts on a report share its key."""

    def __init__(self, entries: QuerySet[StateChange]) -> None:
        self.by_user: dict[int | None, list[tuple[dt.datetime, str]]] = defaultdict(list)
        rows = entries.order_by().values_list("at", "pk", "by", "role")  # ordering in SQL makes SQLite scan the log
        for moment, _pk, user, role in sorted(rows):
            self.by_user[user].append((moment, role))

    def at(self, user: int, moment: dt.datetime) -> list[str] | None:
        """The user's groups when saving a row at ``moment``; None if the log has no entry for it."""
        entries = self.by_user[user]
        index = bisect_left(entries, moment, key=lambda entry: entry[0])
        if index == len(entries) or entries[index][0] - moment > MAX_DELAY:
            return None
        return [name for name in entries[index][1].split(", ") if name != "-"]
