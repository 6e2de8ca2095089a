"""The city filter of the members list."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as _

from persian.cities import canonical_city, city_name, stored_cities
from persian.ordering import by_name


class CityFilter(admin.SimpleListFilter):
    """One option for each city, however its name was typed."""

    title = _("city")
    parameter_name = "city"

    def lookups(self, request: HttpRequest, model_admin: Any) -> list[tuple[str, Any]]:
        self.cities = {stored: canonical_city(stored) for stored in stored_cities(model_admin.get_queryset(request))}
        cities = sorted(set(self.cities.values()), key=lambda city: by_name(city_name(city)))
        return [(city, city_name(city) or _("Not stated")) for city in cities]

    def value(self) -> str | None:
        typed = super().value()
        return typed and canonical_city(typed)

    def queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> QuerySet[Any]:
        chosen = self.value()
        if chosen is None:
            return queryset
        return queryset.filter(city__in=[chosen, *(stored for stored, city in self.cities.items() if city == chosen)])
