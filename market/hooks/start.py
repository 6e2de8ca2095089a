"""Start page content: matching requests, winning bids and outcomes to report."""

import datetime as dt

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.timezone import localdate
from django.utils.translation import gettext as _

from accounts.models import User
from accounts.registries.start import Ask, Offer, Panel, Part
from council.models.agent import represented_institutions
from market.models import AnswerPartner, Need, NeedAnswer
from members.domain.capability_tree import line_up
from members.hooks.start import for_firm
from members.models import Capability, Firm
from persian.jalali import format_day, today

MOST = 50  # requests loaded
SHOWN = 3  # requests shown per firm
WON_SHOWN = dt.timedelta(days=30)
WITH_ANSWER = ("firm", "answer__firm", "answer__need__institution")


def firm_parts(firms: list[Firm], user: User) -> list[Part]:
    """Five queries, whatever the number of firms and requests."""
    active = [firm for firm in firms if firm.state == Firm.State.ACTIVE]
    if not active:
        return []
    is_won = Q(state=NeedAnswer.State.CHOSEN, need__decided_on__gte=today() - WON_SHOWN)
    bids = NeedAnswer.objects.standing().filter(is_won | Q(need__state=Need.State.OPEN), firm__in=active)
    own = list(bids.select_related("need__institution"))
    won = [row for row in own if row.state == NeedAnswer.State.CHOSEN]
    answered = {(row.firm_id, row.need_id) for row in own}
    lines = lines_of_capabilities()
    needs = open_needs({key for firm in active for key in lines if is_able(firm, key, lines)})
    parts: list[Part] = [won_by(next(firm for firm in active if firm.pk == row.firm_id), row.need) for row in won]
    joint = AnswerPartner.objects.filter(firm__in=active, answer__in=NeedAnswer.objects.standing().values("pk"))
    for row in joint.filter(answer__need__in=Need.objects.open_at(timezone.now())).select_related(*WITH_ANSWER):
        answered.add((row.firm_id, row.answer.need_id))
        parts += [] if row.confirmed_at else [asked_to_join(row)]
    for firm in active:
        fitting = [
            need
            for need in needs
            if (firm.pk, need.pk) not in answered
            and any(is_able(firm, one.pk, lines) for one in need.capabilities.all())
        ]
        parts.append(needs_for(firm, fitting[:SHOWN]))
    return parts


def open_needs(able: set[int]) -> list[Need]:
    """Those that ask for one of these capabilities, the soonest deadline first. Two queries."""
    needs = Need.objects.open_at(timezone.now()).filter(capabilities__in=able).distinct().order_by("deadline", "pk")
    return list(needs.select_related("institution").prefetch_related("capabilities")[:MOST])


def lines_of_capabilities() -> dict[int, set[int]]:
    """Each capability with those above it. One query."""
    parents = dict(Capability.objects.values_list("pk", "parent_id"))
    return {key: set(line_up(key, parents)) for key in parents}


def is_able(firm: Firm, asked: int, lines: dict[int, set[int]]) -> bool:
    """Whether the firm has the capability, a descendant or an ancestor, as in ``matching_needs()``."""
    return any(own.pk in lines[asked] or asked in lines[own.pk] for own in firm.capabilities.all())


def at_desk(firm: Firm, need: Need) -> str:
    return reverse("market:firm_need", args=[firm.tracking_code, need.number])


def asked_to_join(row: AnswerPartner) -> Ask:
    need = row.answer.need
    return Ask(
        title=str(need),
        url=at_desk(row.firm, need),
        button=_("Review and respond"),
        facts=[_("%(firm)s has invited you to make a joint bid.") % {"firm": row.answer.firm}, need.buyer],
        due=localdate(need.deadline),
        place=row.firm.tracking_code,
        is_sample=need.is_sample,
    )


def won_by(firm: Firm, need: Need) -> Ask:
    return Ask(
        title=str(need),
        url=at_desk(firm, need),
        button=_("Buyer’s contact details"),
        facts=[_("Your bid was chosen."), need.buyer],
        since=need.decided_on,
        place=firm.tracking_code,
        is_sample=need.is_sample,
    )


def needs_for(firm: Firm, needs: list[Need]) -> Panel:
    rows = [
        Offer(
            title=str(need),
            url=at_desk(firm, need),
            button=_("View") if need.is_state_purchase else _("Submit a bid"),
            facts=facts_of(need),
            icon="bag",
            is_sample=need.is_sample,
        )
        for need in needs
    ]
    return for_firm(firm, rows)


def facts_of(need: Need) -> list[str]:
    return [need.buyer, _("bids due %(moment)s") % {"moment": format_day(need.deadline, "daymonth")}]


def outcomes_owed(user: User) -> list[Part]:
    """Requests of the user's institutions that lack an outcome. One query."""
    needs = Need.objects.without_outcome(timezone.now())
    needs = needs.filter(institution__in=represented_institutions(user)).order_by("deadline", "pk")
    return [
        Ask(
            title=str(need),
            url=reverse("market:need_desk", args=[need.number]),
            button=_("Record the outcome"),
            facts=[_("The deadline for bids has passed.")],
            since=localdate(need.deadline),
            is_sample=need.is_sample,
        )
        for need in needs[:MOST]
    ]
