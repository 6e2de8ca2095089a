"""The filters of the plans' lists: by programme year in the reader's digits, and by what waits."""

from django.contrib import admin
from django.db.models import Q

from actionplans import queues
from actionplans.models import Funding
from actionplans.working_years import years_at_work
from core.governance import gettext_lazy as _
from council.models import ProgramYear
from persian.digits import localised
from persian.jalali import asked_year


def program_year_filter(path):
    """A filter by the Jalali year of a programme year; ``path`` leads to it. One query."""

    class ProgramYearFilter(admin.SimpleListFilter):
        title = _("year")
        parameter_name = "year"

        def lookups(self, request, model_admin):
            return [(str(year), localised(year)) for year in ProgramYear.objects.values_list("year", flat=True)]

        def queryset(self, request, queryset):
            year = asked_year(self.value())
            return queryset if year is None else queryset.filter(**{f"{path}__year": year})

    return ProgramYearFilter


class WaitsFilter(admin.SimpleListFilter):
    """The queues of the first page, as lists: of every year in which something is to be done."""

    title = _("pending")
    parameter_name = "waits"
    words = {
        queues.RETURNED: _("returned by the supervisor"),
        queues.OVERDUE: _("overdue"),
        queues.SILENT: _("no report for 60 days"),
        queues.LEFT: _("unfinished, to copy to next year"),
    }

    def lookups(self, request, model_admin):
        return list(self.words.items())

    def queryset(self, request, queryset):
        if self.value() not in self.words:
            return queryset
        found = Q(pk__in=[])
        for year in years_at_work():
            found |= Q(pk__in=queues.activities_that_wait(self.value(), year).values("pk"))
        return queryset.filter(found)


class UnpaidFilter(admin.SimpleListFilter):
    """Commitments of which something is still to be paid."""

    title = _("pending")
    parameter_name = "waits"

    def lookups(self, request, model_admin):
        return [(queues.UNPAID, _("approved but not fully paid"))]

    def queryset(self, request, queryset):
        if self.value() != queues.UNPAID:
            return queryset
        return queryset.filter(pk__in=Funding.objects.unpaid().values("pk"))
