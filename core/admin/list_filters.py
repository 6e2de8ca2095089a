"""The admin's filter for a field whose choices the cluster edits."""

from collections.abc import Iterator
from typing import Any

from django.contrib import admin

from core.choice_lists import ListField


class ListFieldFilter(admin.ChoicesFieldListFilter):
    """Leaves out retired entries that no record has. It makes a query only where an entry is retired."""

    def choices(self, changelist: Any) -> Iterator[Any]:
        field: Any = self.field
        retired = {entry.key: entry for entry in field.choice_list.entries() if not entry.is_offered}
        used = field.model.objects.filter(**{f"{field.name}__in": retired}).values_list(field.name, flat=True)
        hidden = {field.choice_list.label(retired[key]) for key in set(retired) - set(used.order_by().distinct())}
        return (choice for choice in super().choices(changelist) if choice["display"] not in hidden)


def register() -> None:
    admin.FieldListFilter.register(lambda field: isinstance(field, ListField), ListFieldFilter, take_priority=True)
