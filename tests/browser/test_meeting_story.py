"""A meeting end to end, from invitation to published minutes: of nine running plans one is changed and one stopped."""

import re
from decimal import Decimal

import pytest
from django.test import Client
from django.urls import reverse

from actionplans.models import ActionPlan
from council.models import Invitation, Meeting, Minutes, Seat
from persian.jalali import format_day, to_jalali, today
from post.models import Message
from tests.browser.meeting_keys import Keyboard
from tests.support import build

pytestmark = pytest.mark.release
OFFICES = {
    "governorate": "استانداری خوزستان",
    "tvto": "اداره کل فنی و حرفه‌ای",
    "imt": "اداره کل صنعت، معدن و تجارت",
    "incubator": "مرکز رشد دانشگاه شهید چمران",
    "labour": "اداره کل تعاون، کار و رفاه اجتماعی",
}


@pytest.fixture
def year():
    """The Jalali year that the clock shows, running: its first meeting approved nine plans."""
    year = build.year(to_jalali(today())[0])
    decision = build.adopted_decision(
        build.agenda_item(build.meeting(year=year, held_on=year.start, state="published"))
    )
    for weight in ["10", "15", "10", "12", "15", "10", "10", "10", "8"]:
        plan = build.plan(year=year, weight=Decimal(weight))
        build.activity(plan)
        build.approve(plan, decision)
    return year


@pytest.fixture
def page(visit, year, person_in):
    """The facilitator's browser; eight invented seats with addresses, and the rule."""
    build.rule()
    for person, role in [
        ("رئیس نمونه", Seat.Role.CHAIR),
        ("معاون نمونه", Seat.Role.DEPUTY),
        ("محمود نایل", Seat.Role.ACTOR),
    ]:
        build.seat(person, role, email=f"seat{role}@example.org")
    for key, name in OFFICES.items():
        office = build.institution(key, name)
        build.seat(f"نماینده {key}", Seat.Role.SUPPORT, institution=office, email=f"{key}@example.org")
    browser = visit()
    browser.sign_in(Client(), person_in("facilitator"))
    return browser.page


def new_meeting(page):
    """Today, at ten, in the company's hall; gives the meeting, its editor open."""
    page.goto(reverse("admin:council_meeting_add"))
    page.fill("#id_held_on", format_day(today(), "numeric", "fa"))
    page.fill("#id_starts_at", "۱۰:۰۰")
    page.fill("#id_place", "شرکت شهرک‌های صنعتی خوزستان")
    page.locator("[name=_save]").click()
    page.wait_for_selector(".messagelist .success")
    return Meeting.objects.latest("pk")


def step(page, state):
    page.locator(f".stages button[value=move-{state}]").click()
    page.wait_for_selector(".messagelist .success")


def tie(page, words, plan, link):
    """From the open proposal to the year's page, to the plan's form; gives after its button the editor again."""
    page.locator(".ties > summary:visible").first.click()
    page.locator("a.tie:visible", has_text=words).first.click()
    row = page.locator("tr", has_text=plan.title)
    row.locator("summary").click()
    row.get_by_role("link", name=link).click()


def change_finish(page, day):
    page.fill("[name=activities-0-finish]", day)
    with page.expect_navigation():
        page.locator("button[name=_save]").click()
    page.fill("[name=review-council_reason]", "کار زودتر پایان می‌یابد.")


def decide(page, keys, item, text, words, plan, link, fill=None):
    """One item with one proposal that acts on a plan, adopted by consensus."""
    keys.line(f"بند: {item}")
    keys.line(f"مصوبه به اجماع: {text}")
    tie(page, words, plan, link)
    if fill:
        fill()
    with page.expect_navigation():
        page.locator("main button.primary").click()
    assert page.locator(".proposal .linked:visible").count() == 1
    keys.sends("Alt+a")
    keys.press("Escape")


def test_a_meeting_from_invitation_to_the_public_story(page, year):
    meeting = new_meeting(page)
    keys = Keyboard(page)
    fifth, seventh = ActionPlan.objects.get(number=5), ActionPlan.objects.get(number=7)
    keys.press("Escape")
    keys.line("بند: گزارش")
    step(page, "called")
    assert Invitation.objects.filter(meeting=meeting).count() == 8
    assert Message.objects.filter(attachment__contains="BEGIN:VCALENDAR").count() == 8

    keys.sends("Alt+p")
    keys.press("Escape")
    keys.sends("Control+Enter")
    earlier_finish = f"{year.year}/11/01"
    decide(
        page, keys, "زمان‌بندی برنامه ۵", "برنامه ۵ زودتر پایان یابد.", "تغییر برنامه‌ها", fifth, "ویرایش",
        fill=lambda: change_finish(page, earlier_finish),
    )  # fmt: skip
    decide(page, keys, "توقف برنامه ۷", "برنامه ۷ متوقف شود.", "تغییر برنامه‌ها", seventh, "پیشنهاد توقف")
    for state in ("confirmed", "published"):
        step(page, state)

    assert Minutes.objects.get().meeting == meeting
    read_the_story(page, year, meeting, fifth, seventh)


def read_the_story(page, year, meeting, changed, stopped):
    page.goto(reverse("reports:plan_detail", args=[year.year, changed.number]))
    page.locator("main dd > a[href$='#story']").last.click()
    page.locator("#baseline-2 a[href*='/council/decisions/']").first.click()
    page.wait_for_url(re.compile(rf"/council/decisions/{meeting.key}-\d\d/"))
    assert page.locator("#plans .diff ins").count() == 1
    page.goto(reverse("reports:plan_detail", args=[year.year, stopped.number]))
    assert "متوقف" in page.locator("main").inner_text()
    page.goto(reverse("reports:year_detail", args=[year.year]))
    assert "متوقف" in page.locator("main").inner_text()
