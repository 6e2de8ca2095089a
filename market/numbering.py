"""Numbers of requests and findings."""

from django.db.models import Max

from core.db.numbering import insert_with_unique
from filing.models import StateChange
from market.models import Finding, Need


def insert_numbered(row: Finding | Need) -> None:
    """A deleted record's number is not reused, because the audit log and sent links still refer to it."""
    deleted = StateChange.objects.filter(model=row._meta.label_lower, new="deleted")
    retired = max(map(int, deleted.values_list("object_key", flat=True)), default=0)
    rows = type(row).objects
    insert_with_unique(row, "number", lambda: max(rows.aggregate(last=Max("number"))["last"] or 0, retired) + 1)
