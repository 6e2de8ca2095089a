"""The filters of the plans' lists: by what waits."""

from django.contrib import admin
from django.db.models import Q

from actionplans.domain.working_years import years_at_work
from actionplans.hooks import queues
from actionplans.models import Funding
from core.governance import gettext_lazy as _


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
