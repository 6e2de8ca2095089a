"""Readings that still publish jobs figures which staff have withdrawn (see ``filing.data_checks``)."""

from collections.abc import Iterator

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext_lazy

from accounts.domain import roles
from accounts.models import User
from actionplans.models import IndicatorReading
from core.governance import gettext as _
from filing.data_checks import DataCheck, Finding
from members.models import ReturnRound


def readings_of_withdrawn_jobs() -> Iterator[Finding]:
    years = set(ReturnRound.objects.exclude(jobs_withdrawn_on=None).values_list("year__year", flat=True))
    totals = Q(indicator__measure="jobs", indicator__plan__year__year__in=years)
    changes = Q(indicator__measure="jobs-added", indicator__plan__year__year__in=years | {year + 1 for year in years})
    text = _(
        "“%(reading)s” still counts, although the survey’s jobs figures were withdrawn. If it came from them, withdraw "
        "it; the supervisor first returns a verified one. A corrected value could reveal a firm’s answer."
    )
    for reading in IndicatorReading.objects.counting().filter(totals | changes).select_related("indicator"):
        url = reverse("admin:actionplans_indicatorreading_change", args=[reading.pk])
        yield Finding(str(reading.pk), text % {"reading": reading}, url, _("Open the reading"))


def readings_for_supervisor() -> Iterator[Finding]:
    """A separate list, which the office cannot mark as reviewed. An owner who works alone needs only one."""
    if User.objects.filter(is_active=True, groups__name=roles.SUPERVISOR).exists():
        yield from readings_of_withdrawn_jobs()


WITHDRAWN_JOBS = DataCheck(
    "withdrawn-jobs",
    gettext_lazy("Readings of withdrawn jobs figures"),
    "actionplans.add_indicatorreading",
    readings_of_withdrawn_jobs,
)
SUPERVISED_JOBS = DataCheck(
    "withdrawn-jobs-supervisor", WITHDRAWN_JOBS.title, "actionplans.verify_progress", readings_for_supervisor
)
