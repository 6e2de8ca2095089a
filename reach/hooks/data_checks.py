"""Imported members whose joining date may be only the day of the import."""

from collections.abc import Iterator

from django.db.models import F
from django.db.models.functions import Coalesce
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.data_checks import DataCheck, Finding
from members.models import Firm, FirmReview
from members.services.corrections import has_joined
from persian.jalali import format_day
from reach.domain.sources import BIDS, sources


def reached_before_joining() -> Iterator[Finding]:
    """Bids are left out, because not all staff may know who made them."""
    imported = FirmReview.objects.filter(act=FirmReview.Act.IMPORTED).values_list(Coalesce("firm__merged_into", "firm"))
    first, *others = (
        source.rows.filter(firm__in=imported, day__lt=F("firm__active_since")).order_by().values_list("firm", "day")
        for source in sources()
        if source.kind != BIDS
    )
    earliest = dict(sorted(first.union(*others).order_by(), reverse=True))
    text = _("%(firm)s joined on %(joined)s, but was visited or took part in an activity on %(day)s.")
    for firm in filter(has_joined, Firm.objects.filter(pk__in=earliest)):
        facts = {"firm": firm, "joined": format_day(firm.active_since), "day": format_day(earliest[firm.pk])}
        url = reverse("admin:members_firm_action", args=[firm.pk, "joining-date"])
        yield Finding(f"{firm.pk}/{firm.active_since}", text % facts, url, _("Correct the joining date"))


JOINING_DATES = DataCheck(
    "reach.joining_dates",
    gettext_lazy("Imported members who may have joined earlier"),
    "members.approve_firm",
    reached_before_joining,
)
