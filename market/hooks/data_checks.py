"""Outcomes of requests that an earlier release may have recorded wrongly, for staff to review."""

from collections.abc import Iterator
from typing import cast

from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.db.models.functions import TruncDate
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from filing.data_checks import DataCheck, Finding
from filing.models import StateChange
from market.models import Need, NeedAnswer, ProcurementCase
from market.models.need import POST
from market.services.need_cases import contradicts
from members.domain.past_standing import active_on
from members.models import Firm, FirmReview, MembershipGap


def finding_about(need: Need, problem: str) -> Finding:
    url = reverse("market:need_desk", args=[need.number])
    return Finding(key=need.key, problem=problem % {"request": need}, url=url, action=_("View request"))


def won_by_former_members() -> Iterator[Finding]:
    states = StateChange.objects.filter(
        model=Firm._meta.label_lower,
        object_key=OuterRef("firm__tracking_code"),
        new__in=Firm.State.values,
        at__lte=OuterRef("need__changed_at"),
        at__date__lte=OuterRef("need__decided_on"),
    )
    won = NeedAnswer.objects.filter(state=NeedAnswer.State.CHOSEN, need__outcome=Need.Outcome.LOCAL)
    won = won.annotate(membership=Subquery(states.order_by("-at", "-pk").values("new")[:1]))
    problem = _("“%(request)s” is recorded as bought within the cluster, but the winner was not an active member then.")
    day = OuterRef("need__decided_on")
    gaps = MembershipGap.objects.filter(firm=OuterRef("firm"), left_on__lt=day, rejoined_on__gt=day)
    had_left = Q(firm__left_on__lt=F("need__decided_on")) | Exists(gaps)
    # The audit log says when a step was entered, and staff may have dated it earlier.
    is_redated = Exists(FirmReview.objects.filter(firm=OuterRef("firm"), effective_on__lt=TruncDate("at")))
    was_active = Exists(Firm.objects.filter(active_on(day), pk=OuterRef("firm")))
    is_logged_as_inactive = Q(membership__in=[Firm.State.SUSPENDED, Firm.State.LEFT])
    was_inactive = (is_redated & ~was_active) | (~is_redated & is_logged_as_inactive)
    for bid in won.filter(had_left | was_inactive).select_related("need"):
        yield finding_about(bid.need, problem)


def differing_cases() -> Iterator[Finding]:
    needs = Need.objects.filter(case__isnull=False).exclude(case__state=ProcurementCase.State.REJECTED)
    for need in needs.select_related("case"):
        case = cast("ProcurementCase", need.case)
        amounts_differ = need.amount is not None and need.amount != case.amount
        if amounts_differ or need.decided_on != case.decided_on or contradicts(need, case.winner):
            yield finding_about(need, _("“%(request)s” and its case have a different outcome, amount or date."))


CHECKS = (
    DataCheck("market.former_members", gettext_lazy("Requests won by former members"), POST, won_by_former_members),
    DataCheck("market.differing_cases", gettext_lazy("Requests that differ from their case"), POST, differing_cases),
)
