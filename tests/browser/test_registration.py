"""A prepared person registers a firm on a phone of 360 px, with script and without: nothing is typed twice."""

import re
import time

import pytest
from django.urls import reverse

from members.models import Firm, RegistrationDraft
from post.models import Message
from tests.members import build_firms
from tests.support import build
from tests.support.outbox import code_in, last_message

pytestmark = pytest.mark.release
WITHIN = 180  # seconds, for a prepared person
KEY = 0.15  # seconds that a person needs for one letter on a phone
TAP = 1.5  # and to find and touch a control
PDF = {"name": "آگهی.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.7\n%%EOF\n"}
# axe's rule for targets asks for 24 px; these pages promise 44.
SMALL = """() => [...document.querySelectorAll('main :is(button, .btn, input, select, textarea, summary)')]
    .filter(e => e.type !== 'hidden' && !e.classList.contains('vh') && e.offsetParent)
    .map(e => [e, (e.closest('label') || e).getBoundingClientRect()])
    .filter(([e, box]) => box.height < 43.5)
    .map(([e, box]) => e.outerHTML.slice(0, 80) + ' ' + box.height)"""
STEP_LINES = """() => [...document.querySelectorAll('.stepper li')].map(step => {
    const name = step.querySelector('a') || [...step.childNodes].find(node => node.nodeValue?.trim());
    const range = document.createRange();
    range.selectNodeContents(name);
    return new Set([...range.getClientRects()].map(box => box.top)).size;
})"""


@pytest.fixture(autouse=True)
def offered(groups):
    build.cluster()
    build_firms.section(1, "نرم‌افزار", name_en="Software")
    build_firms.section(2, "سخت‌افزار", name_en="Hardware")
    branch = build_firms.capability("software", "نرم‌افزار", name_en="Software")
    build_firms.capability("web", "طراحی وب", branch, name_en="Web")
    build_firms.capability("games", "بازی رایانه‌ای", branch, name_en="Games")
    branch = build_firms.capability("security", "امنیت", name_en="Security")
    build_firms.capability("cctv", "دوربین مداربسته", branch, name_en="Cameras")


class Person:
    """Types, taps, and counts both; looks at each page it comes to."""

    def __init__(self, page, axe, no_horizontal_scroll):
        self.page, self.axe, self.no_horizontal_scroll = page, axe, no_horizontal_scroll
        self.typed, self.taps = [], 0

    def type(self, name, text):
        assert self.page.input_value(f"#id_{name}") == "", f"{name} is filled in already"
        self.page.fill(f"#id_{name}", text)
        self.typed.append(text)
        self.taps += 1

    def tap(self, selector):
        self.page.locator(selector).first.click()
        self.taps += 1

    def choose(self, value):
        self.tap(f"label:has([value='{value}'])")

    def go_on(self):
        self.look()
        self.tap(".reg__buttons .btn")
        self.page.wait_for_load_state()

    def look(self):
        self.no_horizontal_scroll(self.page)
        assert self.axe(self.page) == []
        assert self.page.evaluate(SMALL) == []

    @property
    def seconds(self):
        return sum(map(len, self.typed)) * KEY + self.taps * TAP


def register(person, contact, name="شركت داده‌پرداز كارون"):
    """From the first address to the tracking page; gives the newest firm."""
    page = person.page
    page.goto(reverse("members:register_start"))
    person.type("contact", contact)
    person.look()
    person.tap("form .btn")
    page.wait_for_url(re.compile("/who/$"))
    person.type("national_id", "۱۰۳۸۰۲۸۴۷۹۰")
    person.type("name", name)
    person.go_on()
    person.choose("1")
    person.tap("summary:has-text('نرم‌افزار')")
    person.tap("label:has([value=web])")
    person.choose("small")
    person.type("city", "اهواز")
    person.type("contact_person", "مریم کارون")
    person.go_on()
    page.set_input_files("#id_files", [PDF])
    person.go_on()
    page.wait_for_url(re.compile("/public/$"))  # what everybody sees: all of it, unless one says otherwise
    person.go_on()
    page.wait_for_url(re.compile("/check/$"))
    person.type("code", code_in(last_message()))
    person.go_on()
    page.wait_for_url(re.compile("/track/"))
    person.look()
    return Firm.objects.latest("pk")


@pytest.mark.parametrize(("contact", "script"), [("applicant@example.org", True), ("۰۹۱۶۱۲۳۴۵۶۷", False)])
def test_a_firm_registers_on_a_phone_within_three_minutes_and_types_nothing_twice(
    visit, axe, no_horizontal_scroll, script, contact
):
    browser = visit(360, 740, script=script)
    person = Person(browser.page, axe if script else lambda page: [], no_horizontal_scroll)
    person.page.set_default_timeout(60_000)
    if not script:
        person.look = lambda: None  # axe and measuring run as scripts

    firm = register(person, contact)

    assert (firm.name, firm.state, firm.is_listed, firm.documents.count()) == (
        "شرکت داده‌پرداز کارون",
        "applied",
        True,
        1,
    )
    assert [item.key for item in firm.capabilities.all()] == ["web"]
    assert firm.tracking_code in person.page.inner_text("main").translate(str.maketrans("۰۱۲۳۴۵۶۷۸۹", "0123456789"))
    assert sorted(person.typed) == sorted(set(person.typed))
    assert person.seconds <= WITHIN


def test_errors_are_read_first_and_lead_to_their_fields(visit, axe, no_horizontal_scroll):
    browser = visit(360, 740)
    browser.forgive("422")
    page = browser.page
    page.goto(reverse("members:register_start"))
    page.fill("#id_contact", "۰۹۱۶۱۲۳۴۵۶۷")
    page.click("form .btn")
    page.click("label:has([value=company])")
    page.fill("#id_national_id", "۱۰۳۸۰۲۸۴۷۹۱")
    page.press("#id_name", "Enter")
    page.wait_for_selector("#errors")

    assert page.evaluate("document.activeElement.id") == "errors"
    assert axe(page) == []
    page.click("#errors a[href='#id_national_id']")
    assert page.evaluate("document.activeElement.id") == "id_national_id"
    assert page.input_value("#id_national_id") == "۱۰۳۸۰۲۸۴۷۹۱"
    page.click(".reg__buttons [value=later]")
    page.wait_for_url(re.compile("kept=1"))
    assert axe(page) == []
    no_horizontal_scroll(page)


def test_a_wrong_check_digit_is_said_before_the_page_is_sent(visit):
    page = start(visit(360, 740))
    page.click("label:has([value=company])")
    page.fill("#id_national_id", "۱۰۳۸۰۲۸۴۷۹۱")
    page.press("#id_national_id", "Tab")
    assert "رقم" in page.inner_text("#id_national_id_inline")

    page.fill("#id_national_id", "١٠٣٨٠-٢٨٤٧٩٠")
    page.press("#id_national_id", "Tab")
    assert page.inner_text("#id_national_id_inline") == ""


def test_only_the_identifier_of_the_chosen_kind_is_asked(visit):
    page = start(visit(360, 740, script=False))
    page.click("label:has([value=guild])")

    assert (page.is_visible("#id_national_id"), page.is_visible("#id_licence_number")) == (False, True)


def test_the_list_narrows_while_one_types_and_keeps_what_is_picked(visit):
    page = start(visit(360, 740))
    page.goto(page.url.replace("/who/", "/what/"))
    page.click("summary:has-text('نرم‌افزار')")
    page.check("[value=web]")

    page.fill("#id_q", "دوربين")

    shown = page.locator(".tree .check:visible input").evaluate_all("boxes => boxes.map(box => box.value)")
    assert shown == ["cctv", "web"]
    page.fill("#id_q", "هیچ")
    assert page.is_visible("[data-filter-none]")


def test_a_second_tab_of_the_same_step_is_noticed(visit):
    browser = visit(360, 740)
    page = start(browser)
    second = browser.context.new_page()
    second.goto(page.url)

    second.wait_for_selector("[data-second-tab]", state="visible")
    page.wait_for_selector("[data-second-tab]", state="visible")


def test_without_script_a_search_loses_nothing(visit):
    page = start(visit(360, 740, script=False))
    page.goto(page.url.replace("/who/", "/what/"))
    page.click("summary:has-text('نرم‌افزار')")
    page.check("[value=web]")
    page.click("details:has(#id_about) summary")
    page.fill("#id_about", "می‌سازیم.")
    page.fill("#id_q", "دوربین")
    page.click("[value=search]")
    page.wait_for_url(re.compile("q="))

    assert page.input_value("#id_about") == "می‌سازیم."
    assert page.is_checked("[value=web]")
    assert page.locator("[value=games]").count() == 0
    page.check("[value=cctv]")
    page.click("[value=later] >> nth=0")
    page.wait_for_url(re.compile("kept=1"))
    assert RegistrationDraft.objects.get().payload["what"]["capabilities"] == ["cctv", "web"]


def test_the_doors_are_clean(look_over):
    look_over(reverse("members:register_start"), reverse("members:register_track_form"))


def start(browser):
    """The first step of a new draft."""
    page = browser.page
    page.set_default_timeout(60_000)
    page.goto(reverse("members:register_start"))
    page.fill("#id_contact", f"applicant{time.monotonic_ns()}@example.org")
    page.click("form .btn")
    page.wait_for_url(re.compile("/who/$"))
    assert Message.objects.count() == 1
    return page


def test_step_names_stay_whole(visit):
    page = visit(360, 740).page
    page.goto("/en/members/register/")
    page.fill("#id_contact", "applicant@example.org")
    page.locator("form .btn").first.click()
    page.wait_for_url(re.compile("/who/$"))

    for url in (page.url, page.url.replace("/who/", "/check/")):
        page.goto(url)
        assert page.evaluate(STEP_LINES) == [1] * 5


def test_long_paste_is_not_cut(visit, client):
    firm = build_firms.firm(about="")
    browser = visit()
    browser.sign_in(client, build_firms.representative(firm).user)
    browser.page.goto(build_firms.account_url(firm, "desk_profile"))

    browser.page.focus("#id_about")
    browser.page.keyboard.insert_text("x" * 1600)

    assert len(browser.page.input_value("#id_about")) == 1600
