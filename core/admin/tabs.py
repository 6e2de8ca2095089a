"""List filters that are shown as tabs. Their counts follow the search and the other filters, in one query."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from django.contrib import admin
from django.db.models import Count, Q
from django.http import HttpRequest
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from core.db.periods import in_force
from persian.jalali import today

ALL = "all"
CURRENT = "current"
Condition = Q | Callable[[Any], Any]


@dataclass(frozen=True)
class Tab:
    key: str
    label: Any
    url: str
    count: int
    is_selected: bool


class Tabs:
    """``default`` is the tab of open rows. The changelist sets ``selected`` to it if the URL asks for nothing."""

    request: HttpRequest
    parameter_name: str
    conditions: Mapping[str, tuple[Any, Condition]]
    selected: list[str]
    default = ALL

    def queryset(self, request: HttpRequest, queryset: Any) -> Any:
        if ALL in self.selected:
            return queryset
        conditions = [self.conditions[key][1] for key in self.selected if key in self.conditions]
        if len(conditions) == 1 and not isinstance(conditions[0], Q):
            return conditions[0](queryset)
        return queryset.filter(Q(Q(pk__in=[]), *(as_q(one, queryset) for one in conditions), _connector=Q.OR))

    def count(self, rows: Any) -> dict[str, int]:
        filters = [*(as_q(condition, rows) for _label, condition in self.conditions.values()), None]
        counts = rows.aggregate(**{f"tab_{index}": Count("pk", filter=one) for index, one in enumerate(filters)})
        return {key: counts[f"tab_{index}"] for index, key in enumerate([*self.conditions, ALL])}

    def tabs(self, changelist: Any) -> list[Tab]:
        labels = {key: label for key, (label, _condition) in self.conditions.items()}
        everything = {ALL: _("All")}
        counts = changelist.tab_counts
        url = changelist.get_query_string
        return [
            Tab(key, capfirst(label), url({self.parameter_name: key}), counts[key], key in self.selected)
            for key, label in (everything | labels if self.default == ALL else labels | everything).items()
        ]


class TabFilter(Tabs, admin.SimpleListFilter):
    """Base class of ``tab_filter()``."""

    title = _("status")
    parameter_name: str

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.value() not in (ALL, *self.conditions):
            self.used_parameters.clear()
        self.selected = [self.value() or ALL]

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, Any]]:
        return [(key, label) for key, (label, _condition) in self.conditions.items()]


def tab_filter(parameter: str, tabs: Mapping[str, tuple[Any, Condition]], default: str = ALL) -> type[TabFilter]:
    """``tabs`` maps each value to its label and a ``Q``, or a function that filters a queryset. “All” is added."""
    return type("Tabs", (TabFilter,), {"parameter_name": parameter, "conditions": tabs, "default": default})


def period_tabs(end: str, *, end_included: bool = True, now: Callable[[], Any] = today) -> type[TabFilter]:
    """For rows that are open until the day in the column ``end``; see ``core.db.periods``."""

    def lasts() -> Q:
        return in_force(now(), start=None, end=end, end_included=end_included)

    tabs = {
        CURRENT: (_("Current"), lambda rows: rows.filter(lasts())),
        "ended": (_("Ended"), lambda rows: rows.exclude(lasts())),
    }
    return tab_filter("tab", tabs, default=CURRENT)


class ChoiceTabs(Tabs, admin.ChoicesFieldListFilter):
    """A tab for each of a field's choices that has rows, and one for the admin's ``open_states`` together.

    The query parameter is Django's.
    """

    def __init__(
        self, field: Any, request: HttpRequest, params: Any, model: Any, model_admin: Any, field_path: str
    ) -> None:
        super().__init__(field, request, params, model, model_admin, field_path)
        self.parameter_name = self.lookup_kwarg
        self.selected = list(self.lookup_val or [ALL])
        states = [str(state) for state in model_admin.open_states]
        together = {CURRENT: (_("Current"), self.condition(states))} if len(states) > 1 else {}
        self.conditions = together | {str(key): (label, self.condition([key])) for key, label in field.flatchoices}
        self.default = ALL if model_admin.opens_on_all else next(iter(together or states), ALL)

    def condition(self, values: list[str]) -> Condition:
        return Q(**{f"{self.field_path}__in": values})

    def tabs(self, changelist: Any) -> list[Tab]:
        tabs = super().tabs(changelist)
        return [tab for tab in tabs if tab.count or tab.is_selected or tab.key in (ALL, self.default)]


def as_q(condition: Condition, rows: Any) -> Q:
    return condition if isinstance(condition, Q) else Q(pk__in=condition(rows).values("pk"))
