"""Members of a network buy together: who is asked, who reads what and when, and that nobody else hears of it."""

import copy
import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse

from handover.models import NetworkOfficer
from members.registries.panels import panel_url
from notices import services
from notices.domain.links import read_token
from notices.models import Notice, NoticeReply
from notices.services import buying
from persian.jalali import format_day, today
from post.models import Message
from tests.market import build_joint, build_needs
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def built(shared):
    """Three of one network; ``firms[3]`` is in another one."""
    build.cluster()
    made = build_joint.neighbours("کارون", "دز", "اروند")
    stranger = build_needs.firm_of(build.user("غریبه", email="x@example.org"), name="غریبه")
    stranger.person = stranger.representatives.get().user
    build_joint.network(stranger, build_needs.firm_of(), key="two")
    return [*made, stranger]


@pytest.fixture
def firms(built):
    return copy.deepcopy(built)


def typed(firm, **more):
    network = firm.networks.get().network
    day = format_day(today() + dt.timedelta(days=5), "numeric", "fa")
    return {
        "asker": f"firm-{firm.pk}-{network.pk}", "title": "پروانه آنتی‌ویروس", "text": "یک‌ساله", "unit": "پروانه",
        "amount": "۲۰", "last_day": day, "key": "k1",
    } | more  # fmt: skip


@pytest.fixture
def call(client, firms):
    """Asked by the first firm at its own page; the last day is still to come."""
    client.force_login(firms[0].person)
    for _press in range(2):
        client.post(reverse("notices:buying_new"), typed(firms[0]))
    return Notice.objects.get()


def over(call):
    Notice.objects.filter(pk=call.pk).update(last_day=today() - dt.timedelta(days=1))


def link(call, firm):
    return reverse("notices:read", args=[read_token(call, firm)])


def needs(call):
    return {reply.firm.name: reply.amount for reply in call.replies.all()}


def test_the_members_of_the_network_are_asked_once_and_nobody_else_hears_of_it(call, firms, client):
    services.write_letters()
    letters = Message.objects.filter(key__startswith="notice-new/")
    assert {letter.to for letter in letters} == {firm.person.email for firm in firms[1:3]}
    assert "مقدار مورد نیاز بنگاه خود" in letters[0].body

    shown = []
    for firm in firms:
        client.force_login(firm.person)
        shown.append("آنتی‌ویروس" in client.get(panel_url(firm, "news")).text)
    assert shown == [True, True, True, False]
    assert client.get(reverse("notices:buying", args=[call.pk])).status_code == 404
    client.force_login(firms[1].person)
    assert client.get(reverse("notices:buying", args=[call.pk])).status_code == 404


def test_what_is_wrong_is_said_and_kept(firms, client, case):
    client.force_login(firms[0].person)
    yesterday = format_day(today() - dt.timedelta(days=1), "numeric", "fa")
    for more, field in [
        ({"amount": ""}, "amount"),
        ({"amount": "۰"}, "amount"),
        ({"last_day": yesterday}, "last_day"),
        ({"unit": ""}, "unit"),
        ({"asker": f"firm-{firms[3].pk}-1"}, "asker"),
    ]:
        with case(more=more):
            page = client.post(reverse("notices:buying_new"), typed(firms[0], **more))
            assert (page.status_code, list(page.context["form"].errors), Notice.objects.exists()) == (
                422, [field], False,
            )  # fmt: skip
            assert "یک‌ساله</textarea>" in page.text
    client.force_login(build.user())
    assert client.get(reverse("notices:buying_new")).status_code == 403


def test_members_answer_by_one_press_until_the_last_day_and_the_asker_reads_them_after_it(call, firms, client):
    page = reverse("notices:buying", args=[call.pk])
    client.get(link(call, firms[1]))
    for amount in ("۳۰", "۳۵٫۵"):
        client.post(link(call, firms[1]), {"amount": amount})
    client.post(link(call, firms[2]), {"none": "1"})
    assert needs(call) == {"کارون": 20, "دز": Decimal("35.5"), "اروند": None}
    open_page = client.get(page).text
    assert ("۲ بنگاه" in open_page, "دز" in open_page) == (True, False)

    over(call)
    client.post(link(call, firms[2]), {"amount": "5"})
    client.post(link(call, firms[2]), {"none": "1"})
    assert needs(call)["اروند"] is None
    read = client.get(page).text
    assert [word in read for word in ("دز", "۵۵٫۵", "۰۶۱۳۳۳۳۰۰۰۰", "اروند")] == [True, True, True, False]
    assert "مشاهده شرکت‌کنندگان در خرید" in client.get(reverse("accounts:home")).text


def test_the_asker_is_told_once_when_the_last_day_is_over(call, firms):
    buying.tell_askers()
    over(call)
    for _tick in range(2):
        buying.tell_askers()

    letter = Message.objects.get()
    assert (letter.to, reverse("notices:buying", args=[call.pk]) in letter.body) == (firms[0].person.email, True)


def test_what_was_bought_is_noted_once_after_the_last_day_and_told_to_who_takes_part(call, firms, client):
    page = reverse("notices:buying", args=[call.pk])
    client.post(link(call, firms[1]), {"amount": "30"})
    client.post(link(call, firms[2]), {"none": "1"})
    facts = {"bought": "۵۰ پروانه از فروشنده", "bought_on": format_day(today(), "numeric", "fa"), "price": "۹۰۰٬۰۰۰"}
    client.post(page, facts)
    Notice.objects.update(last_day=today())
    with pytest.raises(ValidationError) as refusal:
        buying.note_and_tell(notice=call, bought="زود", bought_on=today(), price=None, by=firms[0].person)
    assert refusal.value.code == "early"

    over(call)
    refused = client.post(page, facts | {"bought_on": "1390/1/1"})
    assert (refused.status_code, "۵۰ پروانه" in refused.text) == (422, True)
    for _press in range(2):
        client.post(page, facts)
    call.refresh_from_db()
    assert (call.bought, call.price, call.bought_on) == ("۵۰ پروانه از فروشنده", 900_000, today())
    letter = Message.objects.get(key__startswith="notice-bought/")
    assert (letter.to, "۵۰ پروانه" in letter.body, "۹۰۰٬۰۰۰" in letter.body) == (firms[1].person.email, True, True)
    with pytest.raises(ValidationError) as refusal:
        buying.note_and_tell(notice=call, bought="دیگر", bought_on=today(), price=None, by=firms[0].person)
    assert refusal.value.code == "done"
    assert "۵۰ پروانه" in client.get(link(call, firms[1])).text


def test_who_takes_part_is_told_when_it_is_called_off(call, firms, client):
    client.post(link(call, firms[1]), {"amount": "30"})
    client.post(reverse("notices:buying", args=[call.pk]), {"why": "گران شد"})

    told = Message.objects.filter(key__startswith="notice-cancelled/")
    assert [letter.to for letter in told] == [firms[1].person.email]
    assert "گران شد" in told[0].body
    client.post(link(call, firms[2]), {"amount": "5"})
    assert not NoticeReply.objects.filter(firm=firms[2]).exists()


def test_an_officer_asks_for_the_network_without_an_amount(firms, client):
    network, person = firms[0].networks.get().network, build.user("دبیر شبکه", email="officer@example.org")
    NetworkOfficer.objects.create(network=network, user=person, valid_from=today())
    client.force_login(person)
    page = client.post(reverse("notices:buying_new"), typed(firms[0], asker=f"network-{network.pk}"), follow=True)

    call = Notice.objects.get()
    assert (page.status_code, call.from_network, call.to_network, needs(call)) == (200, network, network, {})
    assert client.get(reverse("notices:notice", args=[call.pk])).url == reverse("notices:buying", args=[call.pk])
    over(call)
    buying.tell_askers()
    assert Message.objects.get().to == "officer@example.org"


def test_the_database_keeps_calls_within_a_network_and_amounts_above_zero(call, firms):
    wrong = [
        {"to_network": None}, {"last_day": None}, {"held_on": today()}, {"unit": ""}, {"bought": "بی‌روز"},
        {"bought_on": today()}, {"from_network": firms[0].networks.get().network},
    ]  # fmt: skip
    for fields in wrong:
        with pytest.raises(IntegrityError), transaction.atomic():
            Notice.objects.filter(pk=call.pk).update(**fields)
    with pytest.raises(IntegrityError), transaction.atomic():
        NoticeReply.objects.update(amount=0)
