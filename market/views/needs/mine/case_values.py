"""The values with which a decided request prefills the form that reports it as a purchase."""

from typing import Any

from django.utils.translation import gettext as _

from accounts.models import User
from council.models import Institution, InstitutionAgent
from market.models import Need, NeedAnswer, ProcurementCase
from market.views.cases.forms import CaseForm
from market.views.purchases.forms import WonForm
from persian.digits import localised
from persian.jalali import format_day, today

Winner = ProcurementCase.Winner
Supply = ProcurementCase.Supply
WINNERS: dict[str, str] = {Need.Outcome.LOCAL: Winner.LOCAL, Need.Outcome.CANCELLED: Winner.CANCELLED}


def known_values(need: Need) -> dict[str, str]:
    """The fields' values, as they would be typed. Two queries."""
    offered = need.answers.exclude(state=NeedAnswer.State.WITHDRAWN).filter(former_member=False).exists()
    leaf = need.capabilities.filter(children=None).first()
    facts = {"number": localised(need.number), "title": need.title}
    return {
        "buyer_name": need.buyer_name or need.institution.name[:160],
        "need_number": need.setad_number or "",
        "category": leaf.key if leaf else "",
        "decided_on": format_day(need.decided_on or today(), "numeric"),
        "amount": str(need.amount or ""),
        "winner": WINNERS.get(need.outcome, ""),
        "claimed_supply": Supply.YES if offered else Supply.UNKNOWN,
        "text": _("Request %(number)s: %(title)s") % facts,
    }


def case_form(need: Need, user: User, data: Any = None, files: Any = None) -> CaseForm:
    """Prefilled on GET. On POST it holds what was typed, or the known values if they were sent with one click."""
    known = known_values(need)
    return CaseForm(known if data and data.get("as_it_is") else data, files, by=user, initial=known)


def won_form(need: Need, user: User) -> WonForm:
    """Asks who won a state purchase."""
    return WonForm(by=user, initial=known_values(need) | {"text": ""})


def is_whole(need: Need) -> bool:
    """Whether the known values are enough. Only a purchase from a member needs no reason."""
    facts = known_values(need) if need.outcome == Need.Outcome.LOCAL else {}
    return bool(facts.get("amount") and facts["category"])


def filer_of(need: Need, user: User) -> Institution | None:
    """The buyer if the user acts for it; None for staff, who report as the office."""
    agents = InstitutionAgent.objects.current().filter(user=user, institution=need.institution_id)
    return need.institution if agents.exists() else None
