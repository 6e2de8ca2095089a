"""A colleague joins, bids, changes address and is removed, while a gathering is moved and then cancelled."""

import datetime as dt
import re

import pytest
from django.core import mail
from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from market.models import NeedAnswer
from notices import services as notices
from persian.digits import to_latin
from persian.jalali import format_day, today
from tests.accounts.codes import code_sent_to
from tests.browser.buttons import press
from tests.market import build_needs
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build

pytestmark = pytest.mark.release
OWNER, OLD, NEW = "owner@example.org", "sara@example.org", "sara.nouri@example.org"
BID = "نصب با دو سال ضمانت"


@pytest.fixture
def browser_of(visit):
    """A browser on a phone, signed in if a user is given."""

    def open_browser(user=None):
        browser = visit(360, 2000)
        for status in ("403", "404"):  # the former colleague is refused on purpose
            browser.forgive(status)
        if user:
            browser.sign_in(Client(), user)
        return browser.page

    return open_browser


def delivered():
    """The emails that leave in the worker's next round, by recipient. Nobody gets two."""
    mail.outbox.clear()
    notices.write_letters()
    call_command("worker", "--once")
    sent = {message.to[0]: message for message in mail.outbox}
    assert len(sent) == len(mail.outbox)
    return sent


def link_in(message, part):
    return re.search(rf"https?://[^/\s]+(/\S*{part}\S+)", message.body)[1]


def join(owner, colleague, people):
    owner.goto(people)
    owner.fill("#id_contact", OLD)
    press(owner, "#invite button")
    colleague.goto(link_in(delivered()[OLD], "desk/join/"))
    colleague.fill("#id_full_name", "سارا نوری")
    press(colleague, "main form .btn")
    delivered()


def change_address(page):
    page.goto(reverse("account_email"))
    page.fill("#id_email", NEW)
    press(page, "[name=action_add]")
    page.fill("#id_code", code_sent_to(NEW))
    with page.expect_navigation():
        page.press("#id_code", "Enter")
    delivered()


def add_to_request(buyer, need, text):
    buyer.goto(reverse("market:need_desk", args=[need.number]))
    buyer.fill("#extend textarea", text)
    press(buyer, "#extend button")


def test_access_and_messages_follow_a_colleague_who_comes_and_goes(browser_of, facilitator):
    build.cluster()
    person, agent = build.user("کریم اهوازی", email=OWNER), build.user(email="buyer@example.org")
    firm, need = build_needs.firm_of(person), build_needs.need(institution=build_needs.buyer(agent))
    owner, colleague, buyer, office = (browser_of(user) for user in (person, None, agent, facilitator))
    people = reverse("members:desk_people", args=[firm.tracking_code])
    bid_page = reverse("market:firm_need", args=[firm.tracking_code, need.number])

    join(owner, colleague, people)
    colleague.goto(bid_page)
    colleague.fill("#id_text", BID)
    press(colleague, "#answer button")
    add_to_request(buyer, need, "تحویل در آبادان")
    assert set(delivered()) == {OWNER, OLD}

    gathering = build_notices.notice(facilitator, day=5)
    first_link = link_in(delivered()[OLD], "notices/read/")
    colleague.goto(first_link)
    colleague.check("[name=is_coming][value=yes]")
    colleague.fill("#id_people", "۳")
    press(colleague, "main form .btn")

    change_address(colleague)
    mailbox = browser_of()
    assert mailbox.goto(first_link).status == 403

    later = today() + dt.timedelta(days=9)
    office.goto(reverse("notices:correct", args=[gathering.pk]))
    office.fill("#id_held_on", format_day(later, "numeric", "fa"))
    press(office, "main form button.btn")
    moved = delivered()
    assert set(moved) == {OWNER, NEW}
    assert f"{later:%Y%m%d}T" in moved[NEW].attachments[0][1]
    second_link = link_in(moved[NEW], "notices/read/")
    mailbox.goto(second_link)
    assert to_latin(mailbox.input_value("#id_people")) == "3"

    add_to_request(buyer, need, "نمونه کار بفرستید")  # still queued when she is removed
    owner.goto(people)
    press(owner, "#people a.btn")
    owner.fill("#id_reason", "از شرکت رفته است")
    press(owner, "main form button.btn")
    call_command("worker", "--once")
    assert [message.to for message in mail.outbox if "نمونه کار" in message.body] == [[OWNER]]
    assert (colleague.goto(bid_page).status, BID in colleague.content()) == (404, False)
    assert (mailbox.goto(second_link).status, colleague.goto(second_link).status) == (403, 403)

    office.goto(reverse("notices:notice", args=[gathering.pk]))
    office.locator("main summary").last.click()
    office.locator("details[open] textarea").fill("سالن آماده نیست")
    press(office, "details[open] button")
    cancelled = delivered()
    assert set(cancelled) == {OWNER}
    assert "STATUS:CANCELLED" in cancelled[OWNER].attachments[0][1]

    owner.goto(bid_page)
    assert (BID in owner.inner_text("#own"), NeedAnswer.objects.get().state) == (True, "submitted")


def test_the_pages_of_a_corrected_tender_and_of_a_former_member_s_bid(look_over, groups):
    build.cluster()
    agent = build.user()
    facts = {"institution": build_needs.buyer(agent), "capabilities": [build_firms.capability()]}
    tender, request = build_needs.need(setad_number="1103", **facts), build_needs.need("closed", **facts)
    tender.addenda.create(corrections={"city": ["اهواز", "آبادان"]}, deadline=tender.deadline, written_by=agent)
    build_needs.answer(request, build_needs.firm_of(state="suspended"))

    pages = (("purchase_correct", tender), ("need_desk", tender), ("need_desk", request))
    assert look_over(*(reverse(f"market:{name}", args=[need.number]) for name, need in pages), user=agent) == []
