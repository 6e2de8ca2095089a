"""The members list: its tabs, filters, status and summary."""

from functools import cached_property
from typing import Any

from django.contrib import admin
from django.db.models import Case, Count, Prefetch, Q, When
from django.http import HttpRequest
from django.utils.text import capfirst
from django.utils.translation import gettext, ngettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from core.admin import cells
from core.admin.changelist import DeclaredList
from core.admin.tabs import tab_filter
from council.models import Section
from members.models import Firm
from persian.cities import canonical_city
from persian.direction import contact
from persian.jalali import today
from persian.numbers import number

State = Firm.State
LISTED = [
    "name", "name_en", "state", "city", "size", "active_since", "confirmed_until", "is_sample",
    "contact_person", "contact_phone", "contact_email",
]  # fmt: skip
MemberTabs = tab_filter(
    "tab",
    {
        "current": (pgettext_lazy("members", "Current"), Q(state__in=Firm.MEMBER_STATES)),
        "applicants": (pgettext_lazy("members", "Applicants"), Q(state__in=[State.APPLIED, State.MORE_INFORMATION])),
        "former": (pgettext_lazy("members", "Former"), Q(state=State.LEFT)),
        "rejected": (pgettext_lazy("members", "Rejected"), Q(state=State.REJECTED)),
    },
    default="current",
)


class SectorFilter(admin.RelatedFieldListFilter):
    empty_value_display: Any

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.title = _("sector")
        self.empty_value_display = _("No sector")


class TypeFilter(admin.ChoicesFieldListFilter):
    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.title = _("type")


class SizeFilter(admin.ChoicesFieldListFilter):
    UNRECORDED = "unrecorded"  # an empty parameter would mean any size

    def choices(self, changelist: Any) -> Any:
        for choice in super().choices(changelist):
            yield {**choice, "display": size_name(choice["display"])}
        yield {
            "selected": self.lookup_val == [self.UNRECORDED],
            "query_string": changelist.get_query_string({self.lookup_kwarg: self.UNRECORDED}),
            "display": _("Not recorded"),
        }

    def queryset(self, request: Any, queryset: Any) -> Any:
        if self.lookup_val == [self.UNRECORDED]:
            return queryset.filter(size="")
        return super().queryset(request, queryset)


class FirmList(DeclaredList):
    def get_results(self, request: HttpRequest) -> None:
        super().get_results(request)
        self.result_list: Any = self.result_list.only(*LISTED).prefetch_related(
            Prefetch("sections", Section.objects.only("name", "name_en"), to_attr="listed_sectors")
        )

    def get_ordering(self, request: HttpRequest, queryset: Any) -> list[Any]:
        """Ties are in alphabetical order."""
        ordering = [one for one in super().get_ordering(request, queryset) if one not in ("pk", "-pk")]
        return [*ordering, self.get_ordering_field(self.list_display[0]), "pk"]

    def get_ordering_field(self, field_name: Any) -> Any:
        """Status sorts what needs attention first."""
        if field_name != "status":
            return super().get_ordering_field(field_name)
        first = [Q(state=state) for state in (State.APPLIED, State.MORE_INFORMATION, State.SUSPENDED)]
        last = [Q(state=state) for state in (State.ACTIVE, State.LEFT, State.REJECTED, State.DRAFT)]
        ranked = [*first, Q(state=State.ACTIVE, confirmed_until__lt=today()), *last]
        return Case(*(When(condition, then=rank) for rank, condition in enumerate(ranked)))

    @property
    def export_query(self) -> str:
        """Names the tab, because an export without one covers all firms."""
        return self.get_query_string({"tab": self.selected_tab.key if self.selected_tab else "all"})

    @cached_property
    def summary(self) -> str:
        current = self.root_queryset.filter(state__in=Firm.MEMBER_STATES)
        by_city = dict(current.order_by().values_list("city").annotate(Count("pk")))
        counts = {"members": sum(by_city.values()), "cities": len({canonical_city(city) for city in by_city if city})}
        if not counts["cities"]:
            return ""
        members = ngettext("%(number)s member", "%(number)s members", counts["members"])
        cities = ngettext("%(number)s city", "%(number)s cities", counts["cities"])
        return gettext("%(members)s in %(cities)s") % {
            "members": members % {"number": number(counts["members"])},
            "cities": cities % {"number": number(counts["cities"])},
        }


def size_name(label: object) -> str:
    """“Micro”, without the label's headcount."""
    return capfirst(str(label).partition(":")[0])


def contact_cell(firm: Firm) -> str:
    address = contact(firm.contact_phone or firm.contact_email)
    return cells.two_lines(firm.contact_person, address) if firm.contact_person else address
