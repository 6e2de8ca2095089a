"""The changelist behind every admin list: its tabs, filters, sample tag and pages."""

from functools import cached_property
from typing import Any

from django.contrib import messages
from django.contrib.admin.options import IS_POPUP_VAR, TO_FIELD_VAR, IncorrectLookupParameters
from django.contrib.admin.views.main import ALL_VAR, ORDER_VAR, PAGE_VAR, ChangeList
from django.http import HttpRequest
from django.utils.translation import gettext

from core.admin.table import column_name
from core.admin.tabs import ALL, ChoiceTabs, Tab, TabFilter


def sorted_field(model: Any) -> str | None:
    """The field whose Persian alphabetical order the model stores in ``sort_text``."""
    return next((field.source for field in model._meta.fields if field.name == "sort_text"), None)


class DeclaredList(ChangeList):
    """Accepts only declared filters. Django filters by any column, which would reveal hidden ones letter by letter."""

    model_admin: Any
    filter_params: dict[str, list[str]]
    filters: Any = None

    def __init__(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        self.hides_sample_marks = getattr(request, "hides_sample_marks", False)
        super().__init__(request, *args, **kwargs)

    def get_filters(self, request: HttpRequest) -> Any:
        """Built once: filters query for their choices, and counting the tabs asks for them again."""
        if self.filters is None:
            specs, _has_filters, unknown, *_rest = self.filters = super().get_filters(request)
            if name := next((name for name in unknown if not self.is_by_day(name)), None):
                text = gettext("This list has no “%(name)s” filter, so it is shown unfiltered.")
                messages.warning(request, text % {"name": name[:60]}, fail_silently=True)
                raise IncorrectLookupParameters(name)
            for spec in specs:
                if isinstance(spec, TabFilter) and spec.default != ALL:
                    self.choose_tab(spec, specs)
        return self.filters

    def choose_tab(self, tabs: TabFilter, specs: list[Any]) -> None:
        """A search or filter without a tab covers all rows, so the list's own links and search name their tab."""
        if self.query or any(spec.used_parameters for spec in specs if spec is not tabs):
            tabs.default = ALL
        self.params[tabs.parameter_name] = tabs.value()
        self.filter_params[tabs.parameter_name] = [tabs.value()]

    def is_by_day(self, name: str) -> bool:
        return bool(self.date_hierarchy) and name in {f"{self.date_hierarchy}__gte", f"{self.date_hierarchy}__lt"}

    def is_link_filter(self, spec: Any) -> bool:
        declared = [one[0] if isinstance(one, tuple) else one for one in self.model_admin.link_filters]
        return getattr(spec, "field_path", type(spec)) in declared

    @cached_property
    def alphabetical_column(self) -> int | None:
        """The index of the name column, if the list is in its default order and that is by name."""
        default = self.model_admin.ordering or self.opts.ordering or ()
        if self.params.get(ORDER_VAR) or list(default[:1]) != ["sort_text"]:
            return None
        names, field = [column_name(column) for column in self.list_display], sorted_field(self.model)
        return names.index(field) if field in names else None

    def get_ordering(self, request: HttpRequest, queryset: Any) -> list[Any]:
        ordering = super().get_ordering(request, queryset)
        if self.alphabetical_column is None:
            return ordering
        return [self.get_ordering_field(self.list_display[self.alphabetical_column]), *ordering]

    def get_ordering_field_columns(self) -> Any:
        if self.alphabetical_column is None:
            return super().get_ordering_field_columns()
        return {self.alphabetical_column: "asc"}

    @cached_property
    def tab_spec(self) -> TabFilter | ChoiceTabs | None:
        return next((spec for spec in self.filter_specs if isinstance(spec, TabFilter | ChoiceTabs)), None)

    @cached_property
    def tabs(self) -> list[Tab]:
        """A list that has no rows at all has no tabs."""
        tabs = self.tab_spec.tabs(self) if self.tab_spec else []
        return tabs if self.is_narrowed or any(tab.count for tab in tabs) else []

    @property
    def selected_tab(self) -> Tab | None:
        return next((tab for tab in self.tabs if tab.is_selected and tab.key != ALL), None)

    @property
    def tabs_with_rows(self) -> list[Tab]:
        found = [tab for tab in self.tabs if tab.count]
        return [tab for tab in found if tab.key != ALL] or found

    @cached_property
    def pills(self) -> list[Any]:
        specs = [spec for spec in self.filter_specs if spec is not self.tab_spec]
        return [spec for spec in specs if spec.used_parameters or self.is_offered(spec)]

    def is_offered(self, spec: Any) -> bool:
        if getattr(spec, "field_path", "") == "is_sample":
            return self.is_mixed
        return not self.is_link_filter(spec)

    @property
    def is_narrowed(self) -> bool:
        return bool(self.query) or any(spec.used_parameters for spec in self.pills)

    @property
    def clear_url(self) -> str:
        """The same tab without the search and filters."""
        staying = [IS_POPUP_VAR, TO_FIELD_VAR, *(self.tab_spec.expected_parameters() if self.tab_spec else ())]
        return self.get_query_string({name: None for name in self.params if name not in staying})

    @cached_property
    def sample_values(self) -> set[bool]:
        if self.hides_sample_marks or "is_sample" not in map(column_name, self.list_display):
            return set()
        values = self.root_queryset.order_by().values_list(self.model_admin.sample_field, flat=True)
        return set(map(bool, values.distinct()))

    @property
    def is_sample(self) -> bool:
        return self.sample_values == {True}

    @property
    def is_mixed(self) -> bool:
        return len(self.sample_values) > 1

    def pages(self) -> dict[str, Any]:
        if not self.multi_page or (self.show_all and self.can_show_all):
            return {"first": 1, "last": self.result_count}
        page = self.page_num
        numbers = list(self.paginator.get_elided_page_range(page, on_each_side=1, on_ends=1))
        urls = {one: self.get_query_string({PAGE_VAR: one}) for one in numbers if isinstance(one, int)}
        return {
            "first": (page - 1) * self.list_per_page + 1,
            "last": min(page * self.list_per_page, self.result_count),
            "previous": urls.get(page - 1),
            "next": urls.get(page + 1),
            "numbers": [(one, urls[one] if isinstance(one, int) else "") for one in numbers if len(numbers) > 2],
            "show_all": self.can_show_all and self.get_query_string({ALL_VAR: ""}),
        }
