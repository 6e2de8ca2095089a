"""A buyer's need from end to end: it reaches three firms, is answered under seal, and one of them wins."""

import re
import time

import pytest
from django.core.management import call_command
from django.test import Client

from market.models import Need, NeedAnswer
from members.models import Capability, Firm
from post.models import Message
from tests.browser.buttons import press
from tests.market import build_needs
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release
NAMES = ("کارون داده", "دز شبکه", "اروند وب")
OFFER = "سامانه آماده با شش ماه پشتیبانی"


@pytest.fixture
def firms(groups):
    """Three firms that can supply it and want letters, by name; a fourth that cannot."""
    build.cluster()
    branch = build_firms.capability("software", "نرم‌افزار")
    web = build_firms.capability("web", "طراحی وب", branch)
    build_needs.firm_of(
        build.user(), letters=True, name="دوربین", capabilities=[build_firms.capability("cctv", "دوربین")]
    )
    places = zip(NAMES, (web, branch, web), strict=True)
    return [
        build_needs.firm_of(build.user(name, email=f"f{n}@example.org"), letters=True, name=name, capabilities=[able])
        for n, (name, able) in enumerate(places)
    ]


@pytest.fixture
def as_person(visit):
    """``as_person(user, width)``: that person's page without script: every step works so."""

    def page_of(user, width=1280, *, script=False):
        browser = visit(width, 2400, script=script)
        browser.forgive("422")  # a deadline in the past is refused on purpose
        browser.sign_in(Client(), user)
        return browser.page

    return page_of


def letters(kind):
    return {letter.to: letter for letter in Message.objects.filter(key__startswith=f"{kind}/")}


def path_in(letter):
    return re.search(r"https?://[^/\s]+(\S*/market/needs/(?:firm|mine)/\S*)", letter.body)[1]


def post_need(page):
    """From the account's page, where the buyer's agent lands, to the open need."""
    page.goto("/accounts/")
    press(page, ".ways a[href$='/market/needs/mine/']")
    press(page, ".hero__do .btn:first-child")
    page.fill("#id_title", "سامانه نوبت‌دهی")
    page.fill("#id_text", "برای ۱۲ درمانگاه")
    page.locator("details", has_text="نرم‌افزار").locator("summary").click()
    page.get_by_label("طراحی وب").check()
    page.fill("#id_deadline_0", "۱۳۹۹/۰۱/۰۱")
    page.fill("#id_deadline_1", "۱۴:۰۰")
    press(page, ".deskform__end button")
    assert "گذشته است" in page.inner_text("#errors")
    assert page.input_value("#id_text") == "برای ۱۲ درمانگاه"
    page.fill("#id_deadline_0", "۱۴۹۹/۰۱/۰۱")
    press(page, ".deskform__end button")
    press(page, ".links form:first-of-type button")
    return Need.objects.get()


def answer(page, letter, text, price):
    page.goto(path_in(letter))
    page.fill("#id_text", text)
    page.fill("#id_price", price)
    press(page, "#answer button")


def choose_the_last_offer(page, why):
    page.get_by_label("خرید از بنگاه عضو").check()
    page.locator("[name=winner]").last.check()
    page.fill("#id_why", why)
    press(page, "#outcome button")


def test_a_need_reaches_three_firms_and_one_wins(as_person, firms, look_over):
    agent = build.user("مینا راد", email="buyer@example.org")
    build_needs.buyer(agent, name="بیمارستان کارون")
    buyer = as_person(agent)
    need = post_need(buyer)
    call_command("worker", "--once")
    told = letters("need")
    assert set(told) == {f"f{n}@example.org" for n in range(3)}

    people = [as_person(firm.representatives.get().user, 360) for firm in firms]
    answer(people[0], told["f0@example.org"], OFFER, "۳٬۲۰۰٬۰۰۰٬۰۰۰")
    answer(people[1], told["f1@example.org"], "از نو در چهار ماه", "2,900,000,000")
    assert NeedAnswer.objects.count() == 2
    buyer.goto(f"/market/needs/mine/{need.number}/")
    sealed = buyer.inner_text("#answers")
    assert ("۲ بنگاه پیشنهاد قیمت داده‌اند" in sealed, OFFER in buyer.content()) == (True, False)

    build_needs.past(need)
    call_command("tick")
    buyer.goto(path_in(letters("need-closed")["buyer@example.org"]))
    assert OFFER in buyer.inner_text("#answers")
    choose_the_last_offer(buyer, "پشتیبانی بهتر")
    assert "خرید از بنگاه عضو" in buyer.inner_text("#outcome")

    came = letters("need-outcome")
    assert set(came) == {"f0@example.org", "f1@example.org"}
    won = NeedAnswer.objects.get(state="chosen").firm
    assert {to for to, letter in came.items() if str(won) in letter.body} == {won.representatives.get().user.email}
    people[0].goto(path_in(came["f0@example.org"]))
    assert "پشتیبانی بهتر" in people[0].inner_text("#own")

    look(look_over, agent, firms[0], need)


NOTICE = """شماره نیاز: 1103005678000012
شرح کلی نیاز: تعمیر ۴۰ دستگاه رایانه
نام دستگاه خریدار: اداره کل نمونه آموزش
مهلت ارسال پاسخ: 1499/07/15 14:00
شهر محل تحویل: اهواز"""


class Hand:
    """Somebody at a page: each press and each box that is filled counts, and so does the time."""

    def __init__(self, page):
        self.page, self.steps, self.began = page, 0, time.monotonic()

    def press(self, button):
        self.steps += 1
        press(self.page, button)

    def fill(self, box, text):
        self.steps += 1
        self.page.fill(box, text)

    @property
    def seconds(self):
        return time.monotonic() - self.began


def test_one_monday_a_state_purchase_reaches_a_shop_and_a_buyer_finds_it(as_person, groups, look_over):
    build.cluster()
    repair = build_firms.capability("repair", "تعمیر رایانه")
    owner = build.user("کریم اهوازی", email="shop@example.org")
    hidden = {"is_listed": False, **dict.fromkeys(Firm.CONSENTS, False)}
    shop = build_needs.firm_of(owner, letters=True, name="تعمیرگاه کارون", capabilities=[repair], **hidden)

    desk = as_person(owner, 360)
    desk.goto("/members/desk/")
    press(desk, ".tabs a:last-child")
    press(desk, "[role=switch][aria-checked=false]")

    agent = build.user("مینا راد", email="union@example.org")
    build_needs.buyer(agent, name="اتحادیه رایانه اهواز")
    union = as_person(agent)
    union.goto("/accounts/")
    hand = Hand(union)
    hand.press(".ways a[href$='/market/needs/mine/']")
    hand.press("text=اعلام مناقصه")
    hand.fill("#id_notice", NOTICE)
    hand.press("[name=read]")
    assert union.get_by_label("تعمیر رایانه").is_checked()
    hand.press(".deskform__end button")
    call_command("worker", "--once")
    assert "1103005678000012" in letters("need")["shop@example.org"].body
    assert (hand.steps <= 10, hand.seconds <= 60) == (True, True)

    head = build.user("نرگس خریدار", email="buyer@example.org")
    buyer = as_person(head, 360)
    buyer.goto("/members/")
    press(buyer, "text=تعمیرگاه کارون")
    press(buyer, "text=ارسال پیام به این بنگاه")
    buyer.fill("#id_text", "ده رایانه مدرسه ما را تعمیر می‌کنید؟")
    press(buyer, ".deskform__end button")
    assert "ده رایانه" in letters("enquiry")["shop@example.org"].body

    need = build_needs.need("closed", [repair], institution=build_needs.buyer(head, key="school", name="مدرسه"))
    build_needs.answer(need, shop, filed_by=owner)
    Firm.objects.filter(pk=shop.pk).update(contact_phone="06133331234")
    buyer.goto(f"/market/needs/mine/{need.number}/")
    assert "۰۶۱۳۳۳۳۱۲۳۴" not in buyer.content()
    choose_the_last_offer(buyer, "نزدیک است")
    assert "۰۶۱۳۳۳۳۱۲۳۴" in buyer.inner_text("#answers")

    told = Need.objects.get(setad_number="1103005678000012")
    mine = "/market/needs/mine/"
    look_over(f"/market/needs/{told.number}/", f"/members/{shop.slug}/write/", "/contact/", "/joining/")
    look_over(f"{mine}purchase/", f"{mine}purchase/list/", f"{mine}{told.number}/", user=agent)
    look_over(f"/members/desk/{shop.tracking_code}/enquiries/", user=owner)


def look(look_over, agent, firm, need):
    """Every page of the needs at both widths, in both languages: nothing sticks out, axe finds nothing."""
    open_need = build_needs.need(capabilities=need.capabilities.all(), institution=need.institution, title="باز " * 20)
    closed = build_needs.need("closed", institution=need.institution)
    draft = build_needs.need("draft", institution=need.institution)
    Capability.objects.update(name="توانمندی " * 8, name_en="Data analysis and business intelligence of large houses")
    mine, desk = "/market/needs/mine/", f"/market/needs/firm/{firm.tracking_code}/"
    paths = {
        agent: [
            "/market/needs/", f"/market/needs/{need.number}/", f"/market/needs/{open_need.number}/", mine,
            f"{mine}new/", *[f"{mine}{one.number}/" for one in (need, open_need, draft)], f"{mine}{closed.number}/",
        ],
        firm.representatives.get().user: [desk, f"{desk}{open_need.number}/", f"{desk}{need.number}/"],
    }  # fmt: skip
    for user, addresses in paths.items():
        look_over(*addresses, user=user)


def test_staff_pages_are_accessible(look_over, staff):
    need = build_needs.need("closed")
    build_needs.answer(need, build_needs.firm_of(), price=5_000_000)
    look_over("/admin/market/need/", f"/market/needs/mine/{need.number}/", "/market/needs/mine/new/", user=staff)
