"""The changelist behind every admin list: its tabs, filters, sample tag and pages."""

from functools import cached_property
from typing import Any

from django.contrib import messages
from django.contrib.admin.options import IS_POPUP_VAR, TO_FIELD_VAR, IncorrectLookupParameters
from django.contrib.admin.views.main import ALL_VAR, ORDER_VAR, PAGE_VAR, SEARCH_VAR, ChangeList
from django.http import HttpRequest
from django.utils.translation import gettext

from core.admin.table import column_name
from core.admin.tabs import ALL, Tab, Tabs
from core.admin.years import YearFilter

SHORT = 10  # a list with fewer rows shows them all, without filters


def sorted_field(model: Any) -> str | None:
    """The field whose Persian alphabetical order the model stores in ``sort_text``."""
    return next((field.source for field in model._meta.fields if field.name == "sort_text"), None)


def is_active(spec: Any) -> bool:
    return bool(spec.year if isinstance(spec, YearFilter) else spec.used_parameters)


class DeclaredList(ChangeList):
    """Accepts only declared filters. Django filters by any column, which would reveal hidden ones letter by letter."""

    model_admin: Any
    filter_params: dict[str, list[str]]
    filters: Any = None

    def __init__(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        self.hides_sample_marks = getattr(request, "hides_sample_marks", False)
        self.request = request
        self.defaults: list[str] = []  # parameters that the list has added to those of the URL
        super().__init__(request, *args, **kwargs)

    def get_filters(self, request: HttpRequest) -> Any:
        """Built once: filters query for their choices, and counting the tabs asks for them again."""
        if self.filters is None:
            specs, _has_filters, unknown, *_rest = self.filters = super().get_filters(request)
            if name := next((name for name in unknown if not self.is_by_day(name)), None):
                text = gettext("This list has no “%(name)s” filter, so it is shown unfiltered.")
                messages.warning(request, text % {"name": name[:60]}, fail_silently=True)
                raise IncorrectLookupParameters(name)
            self.filter_specs = specs
            if not self.query and not any(spec.used_parameters for spec in specs):
                self.apply_default()
        return self.filters

    def apply_default(self) -> None:
        """Open on the open rows of every year; if there are none, on the current year."""
        tabs = self.tab_spec
        years = self.year_spec
        has_tab = tabs is not None and tabs.default != ALL
        if self.model_admin.opens_on_all or not (has_tab or (years and years.default)) or self.is_short:
            return
        if tabs and has_tab and self.tab_counts[tabs.default]:
            tabs.selected = [tabs.default]
            self.add_default(tabs.parameter_name, tabs.default)
        elif years and years.default and len(years.lookup_choices) > 1:
            years.year = years.default
            self.add_default(years.parameter_name, str(years.default))
            self.__dict__.pop("tab_counts", None)

    def add_default(self, name: str, value: str) -> None:
        """The list's own links name the default, because a URL with any other filter covers all rows."""
        self.params[name] = value
        self.filter_params[name] = [value]
        self.defaults.append(name)

    @cached_property
    def is_short(self) -> bool:
        if not self.is_narrowed and self.tab_spec:
            return self.tab_counts[ALL] < SHORT
        if hasattr(self, "result_count") and (self.result_count >= SHORT or not self.is_narrowed):
            return self.result_count < SHORT
        return not self.root_queryset.order_by()[SHORT - 1 :].exists()

    @property
    def has_tools(self) -> bool:
        """A short list shows only the search and filters of its URL, so that they can be cleared."""
        return self.is_narrowed or not self.is_short

    @property
    def search_params(self) -> list[tuple[str, str]]:
        """What a search retains. It covers all rows unless the user has chosen a tab or year."""
        left_out = (SEARCH_VAR, *self.defaults)
        return [(name, one) for name, values in self.filter_params.items() if name not in left_out for one in values]

    @property
    def action_url(self) -> str:
        """Names the default, so that a bulk action reaches the rows that were shown, whatever has changed since."""
        query = self.get_query_string({PAGE_VAR: self.page_num if self.page_num > 1 else None})
        return self.request.path + query.removesuffix("?")

    def get_results(self, request: HttpRequest) -> None:
        """A page that no longer exists, as after deleting its only row, gives way to the first."""
        try:
            super().get_results(request)
        except IncorrectLookupParameters:
            self.page_num = 1
            super().get_results(request)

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
        names = [column_name(column) for column in self.list_display]
        field = sorted_field(self.model)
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

    @property
    def tab_spec(self) -> Any:
        return next((spec for spec in self.filter_specs if isinstance(spec, Tabs)), None)

    @property
    def year_spec(self) -> YearFilter | None:
        return next((spec for spec in self.filter_specs if isinstance(spec, YearFilter)), None)

    @cached_property
    def tab_counts(self) -> dict[str, int]:
        rows = self.get_queryset(self.request, exclude_parameters=self.tab_spec.expected_parameters())
        return dict(self.tab_spec.count(rows.order_by()))

    @cached_property
    def tabs(self) -> list[Tab]:
        """A short list has tabs only if its URL names one."""
        if self.tab_spec is None or (ALL in self.tab_spec.selected and self.is_short):
            return []
        return list(self.tab_spec.tabs(self))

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
        return [spec for spec in specs if is_active(spec) or (not self.is_short and self.is_offered(spec))]

    @cached_property
    def hidden_fields(self) -> set[str]:
        return set(self.model_admin.get_hidden_fields(self.request))

    def is_offered(self, spec: Any) -> bool:
        if getattr(spec, "field_path", "") == "is_sample":
            return self.is_mixed
        return not self.is_link_filter(spec) and getattr(spec, "field_path", "") not in self.hidden_fields

    @property
    def is_narrowed(self) -> bool:
        return bool(self.query) or any(is_active(spec) for spec in self.filter_specs if spec is not self.tab_spec)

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
