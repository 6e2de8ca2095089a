"""Firms of a network answer a buyer together: who may be asked, who reads what, and that nobody is named unasked."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse

from filing.models import StateChange
from market.domain.needs.links import partner_token
from market.models import AnswerPartner, NeedAnswer
from market.services import joint
from market.services.answers import file_answer, withdraw_answer
from market.services.needs import decide_need
from members.models import NetworkMember
from persian.jalali import today
from post.models import Message
from tests.market import build_joint, build_needs
from tests.support import build

pytestmark = pytest.mark.django_db
OFFER, PRICE = "پیشنهاد محرمانه دو بنگاه", 7_654_321


@pytest.fixture
def firms():
    build.cluster()
    return build_joint.neighbours("کارون", "دز", "اروند")


@pytest.fixture
def answer(firms):
    need = build_needs.need(institution=build_needs.buyer(build.user()))
    return file_answer(need=need, firm=firms[0], text=OFFER, price=PRICE, by=firms[0].person)


def ask(answer, firm, share=40, task="نصب در محل"):
    return joint.ask_partner(answer=answer, firm=firm, share=Decimal(share), task=task, by=answer.firm.person)


def confirm(partner, **fields):
    return joint.confirm_partner(**{"partner": partner, "seen": partner.stamp} | fields)


def partners(answer):
    return [(row.firm.name, row.share, bool(row.confirmed_at)) for row in answer.partners.all()]


def readers(answer, firms):
    return [firm.name for firm in firms if answer in NeedAnswer.objects.visible_to(firm.person)]


def letters(kind):
    return [*Message.objects.filter(key__startswith=f"joint-{kind}/").order_by("pk").values_list("to", flat=True)]


def test_a_partner_is_asked_once_and_again_when_its_share_is_another(answer, firms):
    for share in (40, 40, 30):
        partner = ask(answer, firms[1], share)
    assert partners(answer) == [("دز", 30, False)]
    assert letters("asked") == [firms[1].person.email] * 2

    confirm(partner)
    confirm(partner)
    assert partners(answer) == [("دز", 30, True)]
    assert StateChange.objects.filter(model="market.answerpartner", new="confirmed").count() == 1
    ask(answer, firms[1], 35)
    assert partners(answer) == [("دز", 35, False)]


def test_all_shares_leave_something_to_the_leader(answer, firms):
    ask(answer, firms[1], 60)
    for share in (40, 100):
        with pytest.raises(ValidationError) as refused:
            ask(answer, firms[2], share)
        assert list(refused.value.error_dict) == ["share"]
    ask(answer, firms[2], "39.99")
    for share in (0, 100):
        with pytest.raises(IntegrityError), transaction.atomic():
            AnswerPartner.objects.update(share=share)


def test_only_active_firms_of_an_own_network_are_asked(answer, firms):
    stranger, gone, suspended = build_needs.firm_of(), *firms[1:]
    build_joint.network(stranger, key="two")
    yesterday = today() - dt.timedelta(days=1)
    NetworkMember.objects.filter(firm=gone).update(joined_on=yesterday, left_on=yesterday)
    suspended.state = "suspended"
    suspended.save()
    for firm in (stranger, gone, suspended, firms[0]):
        with pytest.raises(ValidationError) as refused:
            ask(answer, firm)
        assert list(refused.value.error_dict) == ["firm"]


def test_who_is_asked_reads_the_offer_and_nobody_else_of_the_network_does(answer, firms, client):
    assert readers(answer, firms) == ["کارون"]
    partner = ask(answer, firms[1])
    assert readers(answer, firms) == ["کارون", "دز"]
    link = reverse("market:need_together", args=[partner_token(partner)])
    assert (OFFER in client.get(link).text, partners(answer)) == (True, [("دز", 40, False)])

    build_needs.past(answer.need)
    assert readers(answer, firms) == ["کارون"]  # it never said yes
    assert OFFER not in client.get(link).text


def test_a_firm_with_an_answer_of_its_own_reads_no_rival_s_and_joins_none(answer, firms, client):
    own = file_answer(need=answer.need, firm=firms[1], text="پیشنهاد دز", by=firms[1].person)
    partner = ask(answer, firms[1])
    link = reverse("market:need_together", args=[partner_token(partner)])

    assert readers(answer, firms) == ["کارون"]
    assert OFFER not in client.get(link).text
    with pytest.raises(ValidationError) as refused:
        confirm(partner)
    assert refused.value.code == "twice"
    withdraw_answer(answer=own, by=firms[1].person)
    confirm(partner)
    with pytest.raises(ValidationError) as refused:
        file_answer(need=answer.need, firm=firms[1], text="باز هم", by=firms[1].person, seen=2)
    assert refused.value.code == "partner"


def test_who_acts_for_the_buyer_reads_nothing_early_because_a_firm_was_asked(answer, firms):
    agent = answer.need.institution.agents.get().user
    build_needs.build_firms.representative(firms[1], agent)
    partner = ask(answer, firms[1])

    assert answer not in NeedAnswer.objects.visible_to(agent)
    with pytest.raises(ValidationError) as refused:
        confirm(partner, by=agent)
    assert refused.value.code == "interest"

    confirm(partner, by=firms[1].person)
    rival = build_needs.answer(answer.need, firms[2])
    build_needs.past(answer.need)
    assert rival not in NeedAnswer.objects.visible_to(agent)
    with pytest.raises(ValidationError) as refused:
        decide_need(need=answer.need, outcome="cancelled", why="نشد", by=agent)
    assert refused.value.code == "interest"


def test_a_changed_offer_is_confirmed_anew(answer, firms):
    partner = confirm(ask(answer, firms[1]))
    same = {"need": answer.need, "firm": firms[0], "by": firms[0].person, "price": PRICE}
    file_answer(**same, text=OFFER, seen=1)
    assert partners(answer) == [("دز", 40, True)]

    file_answer(**same, text="ارزان‌تر", seen=2)
    assert (partners(answer), len(letters("asked"))) == ([("دز", 40, False)], 2)
    with pytest.raises(ValidationError) as refused:
        confirm(partner)
    assert refused.value.code == "changed"


def test_who_leaves_is_taken_out_and_the_leader_is_told_until_the_deadline(answer, firms):
    first, second = confirm(ask(answer, firms[1])), confirm(ask(answer, firms[2], 10))
    for _press in range(2):
        joint.leave_answer(partner=first)
    assert (partners(answer), letters("left")) == ([("اروند", 10, True)], [firms[0].person.email])

    build_needs.past(answer.need)
    for act in (joint.leave_answer, joint.drop_partner):
        with pytest.raises(ValidationError):
            act(partner=second, by=None)
    assert partners(answer) == [("اروند", 10, True)]


def test_a_withdrawn_offer_has_no_partners_until_it_is_sent_again(answer, firms):
    confirm(ask(answer, firms[1]))
    withdraw_answer(answer=answer, by=firms[0].person)
    assert (partners(answer), letters("ended")) == ([("دز", 40, False)], [firms[1].person.email])
    assert readers(answer, firms) == ["کارون"]

    file_answer(need=answer.need, firm=firms[0], text=OFFER, price=PRICE, by=firms[0].person, seen=2)
    assert len(letters("asked")) == 2


def test_nothing_of_it_stands_where_staff_read(answer, firms, client, administrator):
    confirm(ask(answer, firms[1]))
    letter = Message.objects.get(key__startswith="joint-asked/")
    client.force_login(administrator)

    page = client.get(reverse("admin:post_message_change", args=[letter.pk])).text
    assert [word for word in ("کارون", str(answer.need), "/together/") if word in page] == []
    told = " ".join(f"{line.object_key} {line.why}" for line in StateChange.objects.all())
    assert (firms[1].tracking_code in told, "نصب در محل" in told) == (False, False)


def test_the_buyer_reads_who_confirmed_and_calls_all_of_them_once_it_chose(answer, firms, client):
    confirm(ask(answer, firms[1]))
    ask(answer, firms[2], 10)
    agent = answer.need.institution.agents.get().user
    client.force_login(agent)
    page = reverse("market:need_desk", args=[answer.need.number])
    assert "دز" not in client.get(page).text
    build_needs.past(answer.need)

    opened = client.get(page).text
    assert [word in opened for word in ("دز", "۴۰٫۰ درصد", "۶۰٫۰ درصد", "اروند", "۰۶۱۳۳۳۳۰۰۰۰")] == [
        True, True, True, False, False,
    ]  # fmt: skip
    decide_need(need=answer.need, outcome="local", winner=answer.pk, why="بهتر بود", by=agent)
    assert client.get(page).text.count("۰۶۱۳۳۳۳۰۰۰۰") == 2
    told = Message.objects.filter(key__startswith="need-outcome/").values_list("to", flat=True)
    assert set(told) == {firms[0].person.email, firms[1].person.email}
    client.force_login(firms[1].person)
    won = client.get(reverse("market:firm_need", args=[firms[1].tracking_code, answer.need.number])).text
    assert answer.need.posted_by.full_name in won


def test_both_sides_act_at_their_desks(answer, firms, client):
    def desk(firm, part=""):
        return reverse("market:firm_need", args=[firm.tracking_code, answer.need.number]) + part

    client.force_login(firms[0].person)
    typed = {"firm": firms[1].pk, "share": "۱۲۰", "task": "نصب در محل"}
    refused = client.post(desk(firms[0], "partners/"), typed)
    assert (refused.status_code, 'value="۱۲۰"' in refused.text, "نصب در محل" in refused.text) == (422, True, True)
    client.post(desk(firms[0], "partners/"), typed | {"share": "۱۲٫۵"})
    partner = AnswerPartner.objects.get()
    assert partner.share == Decimal("12.5")

    client.force_login(firms[1].person)
    assert OFFER in client.get(desk(firms[1])).text
    assert str(answer.need) in client.get(reverse("accounts:home")).text
    stale = client.post(desk(firms[1], "join/"), {"partner": partner.pk, "seen": "1", "yes": "1"}, follow=True)
    assert "تغییر کرد" in stale.text
    client.post(desk(firms[1], "join/"), {"partner": partner.pk, "seen": partner.stamp, "yes": "1"})
    assert partners(answer) == [("دز", Decimal("12.5"), True)]

    client.force_login(firms[2].person)
    client.post(desk(firms[2], "join/"), {"partner": partner.pk, "no": "1"})
    assert client.post(desk(firms[2], "partners/"), {"out": partner.pk}).status_code == 404
    assert AnswerPartner.objects.exists()
    client.force_login(firms[0].person)
    client.post(desk(firms[0], "partners/"), {"out": partner.pk})
    assert not AnswerPartner.objects.exists()
