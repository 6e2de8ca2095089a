"""The earlier states of rows: as the library keeps them, with fewer questions and less work for each."""

from functools import cache
from typing import Any

from django.db.models import Model
from simple_history.manager import HistoryManager
from simple_history.models import HistoricalRecords
from simple_history.utils import get_m2m_field_name


class Manager(HistoryManager):
    """The library makes its class anew whenever somebody asks a row for its history."""

    @classmethod
    @cache
    def from_queryset(cls, queryset_class: Any, class_name: str | None = None) -> Any:
        return super().from_queryset(queryset_class, class_name)


class History(HistoricalRecords):
    def __init__(self, **named: Any) -> None:
        super().__init__(history_manager=Manager, **named)

    def create_historical_record_m2ms(self, history_instance: Any, instance: Model) -> None:
        """What the row is linked to. A new one is linked to nothing yet."""
        if history_instance.history_type == "+":
            return
        for field in history_instance._history_m2m_fields:  # noqa: SLF001  (the library's own)
            links = field.remote_field.through
            columns = [column.attname for column in links._meta.concrete_fields]
            rows = links.objects.filter(**{get_m2m_field_name(field): instance}).values(*columns)
            kept = self.m2m_models[field]
            kept.objects.bulk_create([kept(history=history_instance, **row) for row in rows])
