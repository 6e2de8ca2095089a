"""The audit log of one row, as the history on its record page."""

from typing import Any

from core.admin.record_parts import Event
from filing.audit.labels import reason_in_words, state_in_words
from filing.models import StateChange


def audit_events(row: Any) -> list[Event]:
    """Newest first. The caller decides who may read them."""
    entries = StateChange.objects.filter(model=row._meta.label_lower, object_key=row.key).select_related("by")
    return [
        Event(state_in_words(entry.model, entry.new), entry.at, entry.by or "", reason_in_words(entry.why))
        for entry in entries.order_by("-pk")
    ]
