"""List filters that are shown as tabs. Their counts follow the search and the other filters, in one query."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from django.contrib import admin
from django.db.models import Count, Q
from django.http import HttpRequest
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

ALL = "all"
Condition = Q | Callable[[Any], Any]


@dataclass(frozen=True)
class Tab:
    key: str
    label: Any
    url: str
    count: int
    is_selected: bool


class TabFilter(admin.SimpleListFilter):
    """Base class of ``tab_filter()``."""

    title = _("status")
    parameter_name: str
    conditions: Mapping[str, tuple[Any, Condition]]
    default = ALL

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, Any]]:
        return [*((key, label) for key, (label, _condition) in self.conditions.items()), (ALL, _("All"))]

    def value(self) -> str:
        asked = super().value() or ""
        return asked if asked == ALL or asked in self.conditions else self.default

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        if self.value() == ALL:
            return queryset
        condition = self.conditions[self.value()][1]
        return queryset.filter(condition) if isinstance(condition, Q) else condition(queryset)

    def tabs(self, changelist: Any) -> list[Tab]:
        counts = count_rows(self, changelist, {key: condition for key, (_label, condition) in self.conditions.items()})
        url = changelist.get_query_string
        return [
            Tab(key, capfirst(label), url({self.parameter_name: key}), counts[key], key == self.value())
            for key, label in self.lookup_choices
        ]


def tab_filter(parameter: str, tabs: Mapping[str, tuple[Any, Condition]], default: str = ALL) -> type[TabFilter]:
    """``tabs`` maps each value to its label and a ``Q``, or a function that filters a queryset. “All” is added."""
    return type("Tabs", (TabFilter,), {"parameter_name": parameter, "conditions": tabs, "default": default})


class ChoiceTabs(admin.ChoicesFieldListFilter):
    """“All”, then a tab for each of a field's choices that has rows. The query parameter is Django's."""

    def tabs(self, changelist: Any) -> list[Tab]:
        labels = {str(key): label for key, label in self.field.flatchoices}
        counts = count_rows(self, changelist, {key: Q(**{self.field_path: key}) for key in labels})
        selected, url = self.lookup_val or [ALL], changelist.get_query_string
        return [
            Tab(
                key,
                capfirst(label),
                url({self.lookup_kwarg: None if key == ALL else key}),
                counts[key],
                key in selected,
            )
            for key, label in {ALL: _("All"), **labels}.items()
            if counts[key] or key in (ALL, *selected)
        ]


def count_rows(spec: Any, changelist: Any, conditions: Mapping[str, Condition]) -> dict[str, int]:
    rows = changelist.get_queryset(spec.request, exclude_parameters=spec.expected_parameters()).order_by()
    filters = [one if isinstance(one, Q) else Q(pk__in=one(rows).values("pk")) for one in conditions.values()]
    counts = rows.aggregate(**{f"tab_{index}": Count("pk", filter=one) for index, one in enumerate([*filters, None])})
    return {key: counts[f"tab_{index}"] for index, key in enumerate([*conditions, ALL])}
