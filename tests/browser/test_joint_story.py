"""Firms of one network act together: they answer a hospital's request, which calls both, and buy what several need."""

import datetime as dt
import re
from urllib.parse import urlsplit

import pytest
from django.core.management import call_command
from django.test import Client

from members.models import Firm, NetworkMember
from notices.models import Notice
from persian.jalali import today
from post.models import Message
from tests.browser.buttons import press
from tests.browser.test_need_story import post_need
from tests.market import build_joint, build_needs
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release
OFFER = "سامانه و میزبانی در یک قرارداد"


@pytest.fixture
def as_person(visit):
    """``as_person(user)``: that person's telephone without script: every step works so."""

    def page_of(user=None, width=360):
        browser = visit(width, 1600, script=False)
        browser.forgive("422")  # a deadline in the past is refused on purpose
        if user:
            browser.sign_in(Client(), user)
        return browser.page

    return page_of


def path_in(kind, to):
    """Where the newest letter of this kind leads."""
    letter = Message.objects.filter(key__startswith=f"{kind}/", to=to).latest("pk")
    return re.search(r"https?://[^/\s]+(/\S*)", letter.body)[1]


def test_two_firms_answer_a_hospital_together_and_it_calls_both(as_person, groups, look_over):
    build.cluster()
    web = build_firms.capability("web", "طراحی وب", build_firms.capability("software", "نرم‌افزار"))
    leader, partner, other = firms = build_joint.neighbours("کارون داده", "دز ابر", "اروند وب")
    for firm, phone in zip(firms, ("06133330001", "06133330002", "06133330003"), strict=True):
        Firm.objects.filter(pk=firm.pk).update(contact_phone=phone, wants_requests=True)
        firm.capabilities.add(web)
    agent = build.user("مینا راد", email="buyer@example.org")
    build_needs.buyer(agent, name="بیمارستان کارون")
    need = post_need(as_person(agent))

    desk = as_person(leader.person)
    desk.goto("/accounts/")
    press(desk, f"a[href$='/{need.number}/']")
    desk.fill("#id_text", OFFER)
    press(desk, "#answer button")
    desk.locator("#ask-partner summary").click()
    desk.select_option("#id_partner_firm", label=partner.name)
    desk.fill("#id_partner_share", "۴۰")
    desk.fill("#id_partner_task", "میزبانی و پشتیبان‌گیری")
    press(desk, "#ask-partner button")
    assert "هنوز تأیید نکرده است" in desk.inner_text("main")

    letter = as_person()
    letter.goto(path_in("joint-asked", partner.person.email))
    assert OFFER in letter.inner_text("main")
    press(letter, "[name=yes]")
    assert "شریک است" in letter.inner_text("main")
    look_over(urlsplit(letter.url).path)

    build_needs.past(need)
    call_command("tick")
    buyer = as_person(agent, 1280)
    buyer.goto(path_in("need-closed", "buyer@example.org"))
    assert [name in buyer.inner_text("#answers") for name in (leader.name, partner.name, other.name)] == [
        True, True, False,
    ]  # fmt: skip
    buyer.get_by_label("خرید از بنگاه عضو").check()
    buyer.locator("[name=winner]").check()
    buyer.fill("#id_why", "همه کار در یک قرارداد")
    press(buyer, "#outcome button")
    reached = buyer.inner_text("#answers")
    assert ("۰۶۱۳۳۳۳۰۰۰۱" in reached, "۰۶۱۳۳۳۳۰۰۰۲" in reached) == (True, True)
    look(look_over, agent, leader, partner, need)


def look(look_over, agent, leader, partner, need):
    """The pages that show partners, at all widths and in both languages."""
    waits = build_needs.need(institution=need.institution, title="باز " * 20)
    asked = build_needs.answer(waits, leader)
    asked.partners.create(firm=partner, network=leader.networks.get().network, share=30, task="کار " * 40)
    look_over(f"/market/needs/mine/{need.number}/", user=agent)
    for firm in (leader, partner):
        own = f"/market/needs/firm/{firm.tracking_code}/"
        look_over(
            f"{own}{waits.number}/", f"{own}{need.number}/", f"/members/desk/{firm.tracking_code}/", user=firm.person
        )


def test_members_of_a_network_buy_together(as_person, groups, look_over):
    build.cluster()
    asker, member, stranger = build_joint.neighbours("کارون داده", "دز ابر", "اروند وب")
    NetworkMember.objects.filter(firm=stranger).delete()

    desk = as_person(asker.person)
    desk.goto(f"/members/desk/{asker.tracking_code}/activity/?show=news")
    press(desk, "a[href*='/buying/new/']")
    desk.fill("#id_title", "پروانه آنتی‌ویروس")
    desk.fill("#id_text", "یک‌ساله")
    desk.fill("#id_unit", "پروانه")
    desk.fill("#id_amount", "۲۰")
    desk.fill("#id_last_day", "۱۴۹۹/۰۱/۰۱")
    press(desk, "main form button.btn")
    call_command("worker", "--once")
    assert set(Message.objects.values_list("to", flat=True)) == {member.person.email}

    letter = as_person()
    letter.goto(path_in("notice-new", member.person.email))
    letter.fill("#id_amount", "۳۰")
    press(letter, "form button:not([name])")
    assert "بنگاه شما با مقدار ۳۰" in letter.inner_text("main")
    desk.reload()
    assert ("۲ بنگاه" in desk.inner_text("#replies"), member.name in desk.inner_text("main")) == (True, False)
    own, read = urlsplit(desk.url).path, urlsplit(letter.url).path
    look_over("/notices/buying/new/", own, user=asker.person)
    look_over(read)

    Notice.objects.update(last_day=today() - dt.timedelta(days=1))
    call_command("tick")
    desk.goto(path_in("notice-closed", asker.person.email))
    assert [word in desk.inner_text("#replies") for word in ("۵۰", member.name, "۰۶۱۳۳۳۳۰۰۰۰")] == [True] * 3
    look_over(own, user=asker.person)
    desk.fill("#id_bought", "پنجاه پروانه، یک‌پنجم ارزان‌تر")
    press(desk, "#note button")
    letter.goto(path_in("notice-bought", member.person.email))
    assert "یک‌پنجم ارزان‌تر" in letter.inner_text("main")
    look_over(own, user=asker.person)
    look_over(read)
