"""How bids, questions and cases are merged when two records of a firm become one."""

from django.db.models import F, Q
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.services import record_change
from market.models import AnswerPartner, Need, NeedAnswer
from market.services.joint import GONE, leave_answer, state_of
from market.services.partners import let_go
from members.registries.merging import Merge, Move, OnePer, delete_other, register
from persian.jalali import format_moment

State = NeedAnswer.State
STANDING = {State.CHOSEN: 2, State.SUBMITTED: 1, State.NOT_CHOSEN: 1, State.WITHDRAWN: 0}
SEALED = gettext_lazy(
    "Sealed bids are not shown here. If both records have bid on an open request, the later bid stands and the other "
    "is withdrawn."
)


def subject_of_bids(bid: NeedAnswer, other: NeedAnswer) -> str:
    """Nobody learns from a preview who has bid while the bids are sealed, or who has withdrawn one."""
    if not bid.need.is_unsealed or State.WITHDRAWN in (bid.state, other.state):
        return ""
    return _("Both bid on “%(request)s”") % {"request": bid.need}


def describe_bid(bid: NeedAnswer) -> str:
    """Staff choose only while the buyer has not decided."""
    return f"{bid.firm}, {format_moment(bid.changed_at)}" if bid.state == State.SUBMITTED else ""


def withdraw_other(_retained: NeedAnswer, other: NeedAnswer, merge: Merge) -> None:
    if other.state != State.SUBMITTED:
        return
    other.state = State.WITHDRAWN
    other.row_version = other.row_version + 1
    other.save(update_fields=["state", "row_version"])
    record_change(other, by=merge.by, old=State.SUBMITTED, new=State.WITHDRAWN)
    let_go(other)


def add_shares(retained: AnswerPartner, other: AnswerPartner, merge: Merge) -> None:
    """The shares of a decided bid remain as they were awarded."""
    if retained.answer.state not in (State.SUBMITTED, State.WITHDRAWN):
        return
    if bool(other.confirmed_at) == bool(retained.confirmed_at):
        AnswerPartner.objects.filter(pk=retained.pk).update(share=F("share") + other.share)
    remove_partner(other, merge)


def remove_partner(partner: AnswerPartner, merge: Merge) -> None:
    record_change(partner, by=merge.by, old=state_of(partner), new=GONE)
    partner.delete()


def stand_behind_one_bid(merge: Merge) -> None:
    """A firm is not its own partner, and does not compete with itself on an open request."""
    rows = AnswerPartner.objects.filter(firm=merge.keep).select_related("answer__need")
    for partner in rows.filter(answer__firm=merge.keep, answer__state__in=[State.SUBMITTED, State.WITHDRAWN]):
        remove_partner(partner, merge)
    is_open = Q(answer__need__in=Need.objects.open_at(timezone.now()), answer__state=State.SUBMITTED)
    taken = set(merge.keep.need_answers.standing().values_list("need", flat=True))
    for partner in rows.confirmed().filter(is_open).order_by("confirmed_at"):
        if partner.answer.need_id in taken:
            leave_answer(partner=partner, by=merge.by)
        taken.add(partner.answer.need_id)


def register_rules() -> None:
    register("market.ProcurementCase.firm", Move())
    register("market.NeedQuestion.firm", Move(is_confidential=True))
    register(
        "market.NeedLetters.firm", OnePer(rank=lambda row: not row.is_on, settle=delete_other, is_confidential=True)
    )
    register(
        "market.NeedAnswer.firm",
        OnePer(
            fields=("need",),
            rank=lambda bid: (STANDING[bid.state], bid.changed_at),
            settle=withdraw_other,
            subject=subject_of_bids,
            describe=describe_bid,
            outcome=gettext_lazy("Only one bid is kept. Any decision the buyer has made is unaffected."),
            is_confidential=True,
            note=SEALED,
        ),
    )
    register(
        "market.AnswerPartner.firm",
        OnePer(
            fields=("answer",),
            rank=lambda partner: partner.confirmed_at is not None,
            settle=add_shares,
            after=stand_behind_one_bid,
            is_confidential=True,
        ),
    )
