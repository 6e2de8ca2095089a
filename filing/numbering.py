"""Numbers of records that can be deleted."""

from django.db.models import Model

from core.db.numbering import insert_with_next_number
from filing.models import StateChange


def insert_numbered(row: Model) -> None:
    """A deleted record's number is not reused, because the audit log and sent links still refer to it."""
    deleted = StateChange.objects.filter(model=row._meta.label_lower, new="deleted")
    insert_with_next_number(row, above=max(map(int, deleted.values_list("object_key", flat=True)), default=0))
