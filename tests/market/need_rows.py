"""What the table of access needs of this part: one row of everything that an address can speak of."""

from market.domain.needs.links import partner_token, start_token, stop_token
from market.models import AnswerPartner
from members.domain.recipients import Topic, recipients_of
from members.models import Capability, NetworkMember
from persian.jalali import today
from tests.market import build_needs
from tests.members import build_firms
from tests.support import build

FIRM_PAGES = ["firm_need", "firm_need_ask", "firm_need_withdraw", "firm_need_partners", "firm_need_join"]
BUYER_PAGES = ["need_detail", "need_own", "need_desk", "need_edit", "need_act", "need_case", "need_write"]
BUYER_PAGES += ["need_reopen", "need_restore", "need_deadline"]


def rows(cast, firm):
    """An open need of a buyer with an agent, which firm A has answered. By name of the parameter, or by address."""
    need = build_needs.need(institution=build_needs.buyer(build.user()), capabilities=Capability.objects.all()[:1])
    answer = build_needs.answer(need, firm, filed_by=cast["firm_a"])
    network, neighbour = firm.networks.first().network, build_firms.firm(contact_email="partner@example.org")
    NetworkMember.objects.create(network=network, firm=neighbour, joined_on=today())
    partner = AnswerPartner.objects.create(answer=answer, firm=neighbour, network=network, share=30, task="نصب")
    return {
        **{f"market:{name} number": need.number for name in FIRM_PAGES + BUYER_PAGES},
        "market:purchase_correct number": need.number,
        "admin:market_need_mistake pk": need.pk,
        "market:need_act act": "extend",
        "market:need_write pk": answer.pk,
        "market:need_together token": partner_token(partner),
        "market:need_letters_stop token": stop_token(firm),
        "market:need_letters_start token": start_token(firm, recipients_of(firm, Topic.MARKET)[0]),
    }
