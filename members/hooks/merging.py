"""How the members app's own rows are merged."""

import datetime as dt
from itertools import groupby

from django.db.models import Q
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from members.models import FirmChange, FirmReturn, PublishedReturn, Representative, ReturnRound, VerdictBallot
from members.registries.merging import NO_FIRM, Merge, Move, OnePer, Stay, delete_other, register
from members.services.changes import decide
from members.services.growth import grown_anew
from members.services.returns import summed_anew
from persian.digits import localised
from persian.jalali import format_moment
from persian.numbers import number

DETAILS = "members.domain.merging_details writes them"


def end_other_access(retained: Representative, other: Representative, _merge: Merge) -> None:
    retained.position = retained.position or other.position
    retained.save(update_fields=["position"])
    other.left_at = timezone.now()
    other.save(update_fields=["left_at"])


def withdraw_pending_change(merge: Merge) -> None:
    """The change was requested against values that the surviving record may not have."""
    for change in merge.duplicate.changes.filter(state=FirmChange.State.PENDING):
        decide(change, by=merge.by, state=FirmChange.State.WITHDRAWN)


def join_overlapping_periods(merge: Merge) -> None:
    rows = merge.keep.networks.order_by("network_id", "joined_on", "pk")
    for _network, periods in groupby(rows, key=lambda row: row.network_id):
        current, *later = periods
        for row in later:
            if current.left_on and current.left_on < row.joined_on:
                current = row
                continue
            current.left_on = max(current.left_on, row.left_on, key=lambda day: day or dt.date.max)
            row.delete()
            current.save(update_fields=["left_on"])


def describe_response(row: FirmReturn) -> str:
    facts = {"firm": row.firm, "when": format_moment(row.filed_at), "staff": number(row.staff)}
    text = _("%(firm)s, %(when)s: %(staff)s employed, sales %(sales)s")
    return text % (facts | {"sales": row.get_sales_band_display()})


def published_follow_response(retained: FirmReturn, _other: FirmReturn, merge: Merge) -> None:
    """If both responses are in the public totals, the retained one must not enter them again as a correction."""
    rows = PublishedReturn.objects.filter(round__year=retained.year_id)
    if retained.firm_id == merge.duplicate.pk and rows.filter(firm=merge.duplicate).exists():
        rows.filter(firm=merge.keep).update(firm=NO_FIRM)
        rows.filter(firm=merge.duplicate).update(firm=merge.keep)
        rows.filter(firm=NO_FIRM).update(firm=merge.duplicate)


def recount_surveys(merge: Merge) -> None:
    """The private sums count the firm once. Published totals do not move: the difference would be its answers."""
    own = PublishedReturn.objects.filter(firm=merge.keep).values_list("round", flat=True)
    PublishedReturn.objects.filter(firm=merge.duplicate).exclude(round__in=list(own)).update(firm=merge.keep)
    for survey in ReturnRound.objects.filter(year__returns__firm=merge.keep).select_related("year"):
        survey.sums = summed_anew(survey)
        survey.growth = grown_anew(survey)
        survey.save(update_fields=["sums", "growth"])


def join_ballots(retained: VerdictBallot, other: VerdictBallot, _merge: Merge) -> None:
    """A question that was counted for either record is not asked or counted again."""
    retained.counted = sorted({*retained.counted, *other.counted})
    pending = other.pending | retained.pending
    retained.pending = {question: answer for question, answer in pending.items() if question not in retained.counted}
    other.delete()
    retained.save(update_fields=["pending", "counted"])


def register_rules() -> None:
    register("members.JointAction_firms.firm", OnePer(fields=("jointaction",), settle=delete_other))
    for label in ("Firm_sections", "Firm_capabilities", "MembershipGap"):
        register(f"members.{label}.firm", Stay(DETAILS))
    register("members.FirmReview.firm", Stay("append-only; the member's history shows those of both records"))
    register("members.DirectoryEntry.firm", Stay("publishing rebuilds it"))
    register("members.PublishedReturn.firm", Stay("they follow the responses"))
    register("members.VerdictBallot.firm", OnePer(fields=("round",), settle=join_ballots, is_confidential=True))
    register("members.Firm.merged_into", Move(is_confidential=True))
    register("members.RegistrationDraft.firm", Move(is_confidential=True))
    register("members.Enquiry.firm", Move(is_confidential=True))
    register("members.RepresentativeInvitation.firm", Move())
    register("members.FirmDocument.firm", Move())
    register("members.FirmChange.firm", OnePer(among=Q(state=FirmChange.State.PENDING), before=withdraw_pending_change))
    register(
        "members.Representative.firm",
        OnePer(fields=("user",), among=Q(left_at=None), settle=end_other_access),
    )
    register(
        "members.NetworkMember.firm",
        OnePer(
            fields=("network",),
            among=Q(left_on=None),
            rank=lambda row: -row.joined_on.toordinal(),
            settle=delete_other,
            after=join_overlapping_periods,
            subject=lambda row, _other: _("Both are in the network “%(network)s”") % {"network": row.network},
            outcome=gettext_lazy("One membership remains, from the earlier date."),
        ),
    )
    register(
        "members.FirmReturn.firm",
        OnePer(
            fields=("year",),
            rank=lambda row: row.filed_at,
            settle=published_follow_response,
            after=recount_surveys,
            subject=lambda row, _other: _("Both answered the %(year)s survey") % {"year": localised(row.year.year)},
            describe=describe_response,
            outcome=gettext_lazy("Choose the response that counts. Totals that are already published do not change."),
        ),
    )
