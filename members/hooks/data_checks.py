"""Members whose wishes or details were dropped when two records were joined, or whose listing may be wrong."""

from collections import defaultdict
from collections.abc import Iterator

from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from filing.data_checks import DataCheck, Finding
from members.domain.closed_applications import closed_applications
from members.domain.consents import CONSENTS, statements
from members.domain.firm_fields import firm_field
from members.domain.merging_details import default_sides
from members.models import Firm, FirmReview
from persian.jalali import format_day, today
from persian.numbers import number


def ignores_refusal(firm: Firm, other: Firm) -> bool:
    if not firm.is_listed:
        return False
    own = statements(firm)
    theirs = statements(other)
    return any(theirs[name].overrides(own[name]) for name in CONSENTS)


def dropped_answers() -> Iterator[Finding]:
    merged = Firm.objects.filter(merged_into__is_listed=True).select_related("merged_into")
    for other, firm in [*closed_applications(), *((row, row.merged_into) for row in merged)]:
        if firm is None or firm.state not in Firm.MEMBER_STATES:
            continue
        if ignores_refusal(firm, other):
            text = _("%(firm)s asked in record %(code)s to hide details that are still public.")
        elif not other.merged_into_id and default_sides(firm, other):
            text = _("%(firm)s gave details in application %(code)s that are not in its record.")
        else:
            continue
        url = reverse("admin:members_firm_change", args=[firm.pk])
        action = _("View the firm")
        if not other.merged_into_id and other.is_sample == firm.is_sample:
            url = f"{reverse('admin:members_firm_merge', args=[firm.pk])}?duplicate={other.pk}"
            action = _("Merge the records")
        yield Finding(str(other.pk), text % {"firm": firm, "code": other.tracking_code}, url, action)


CHECK = DataCheck(
    "members.dropped_answers",
    gettext_lazy("Members whose choices were not applied"),
    "members.approve_firm",
    dropped_answers,
)


def unlisted_members() -> Iterator[Finding]:
    """Releases up to 0.4.0 hid profiles that nobody confirmed. They return only once somebody does."""
    text = _("%(firm)s is not in the directory because its profile was not confirmed. Confirm the details to list it.")
    for firm in Firm.objects.active().filter(is_listed=True, entry=None, confirmed_until__lt=today()):
        url = reverse("admin:members_firm_change", args=[firm.pk])
        yield Finding(f"{firm.pk}/{firm.confirmed_until}", text % {"firm": firm}, url, _("View the firm"))


UNLISTED = DataCheck(
    "members.unlisted", gettext_lazy("Members missing from the directory"), "members.review_firm", unlisted_members
)


def doubted_consents() -> Iterator[Finding]:
    """Earlier releases published every detail of a firm that had refused all of them. These cases are not certain."""
    firms = Firm.objects.filter(doubted_consents__isnull=False, is_listed=True, state__in=Firm.MEMBER_STATES)
    imports = FirmReview.objects.filter(
        firm__in=firms.filter(declined_consents__isnull=True), act=FirmReview.Act.IMPORTED
    )
    lost_lists = {firm: (job, localdate(at)) for firm, job, at in imports.values_list("firm", "note", "at")}
    by_list = defaultdict(list)
    for firm in firms:
        public = [name for name in firm.doubted_consents or () if getattr(firm, name)]
        if public and firm.pk in lost_lists:
            by_list[lost_lists[firm.pk]].append(firm)
        elif public:
            text = _("%(firm)s may once have refused these, which listing it switched on: %(consents)s. Ask the firm.")
            consents = _(", ").join(str(firm_field(name).verbose_name) for name in public)
            url = reverse("admin:members_firm_change", args=[firm.pk])
            yield Finding(str(firm.pk), text % {"firm": firm, "consents": consents}, url, _("View the firm"))
    for (job, day), members in by_list.items():
        text = ngettext(
            "%(count)s member from the list imported on %(day)s shows its details. The file is no longer stored. If "
            "your copy says that a detail is not public, hide it on the member’s page.",
            "%(count)s members from the list imported on %(day)s show their details. The file is no longer stored. If "
            "your copy says that a detail is not public, hide it on the member’s page.",
            len(members),
        )
        facts = {"count": number(len(members)), "day": format_day(day)}
        yield Finding(f"import/{job}", text % facts, reverse("admin:members_firm_changelist"), _("All members"))


DOUBTED = DataCheck(
    "members.doubted_consents",
    gettext_lazy("Public details that a member may have refused"),
    "members.approve_firm",
    doubted_consents,
)
