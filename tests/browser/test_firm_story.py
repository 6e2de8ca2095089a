"""What the firms' room is for, from end to end: asked, approved, found, renamed, counted."""

import datetime as dt

import pytest
from django.test import Client
from django.urls import reverse

from members.models import Firm, ReviewReason
from members.services.returns import close_round
from post.models import Message
from tests.browser.buttons import press
from tests.browser.test_registration import PDF
from tests.members import build_firms
from tests.members.build_firms import account_url
from tests.members.build_review import CHECKS, application, reason
from tests.reports.build_year import small_year
from tests.reports.test_firms_block import file_many
from tests.support import build

pytestmark = pytest.mark.release
LETTER = "آگهی ثبت خوانا نیست؛ دوباره بفرستید."
REFUSAL = "فعالیت بنگاه در حوزه فناوری اطلاعات نیست."
FIGURES = {"staff": "۱۵", "women": "۷", "graduates": "۹", "local_sales": "2500000000", "exports": "۰"}


@pytest.fixture
def offered(groups):
    """A year with six returns: 115 people work there. Sections and capabilities that the stepper offers."""
    build.cluster()
    small_year(is_sample=True)
    file_many(is_sample=True)
    branch = build_firms.capability("software", "نرم‌افزار")
    build_firms.capability("web", "طراحی وب", branch)
    reason("unreadable", title="مدرک خوانا نیست", text=LETTER)
    reason("field", use=ReviewReason.Use.REJECT, title="حوزه دیگر", text=REFUSAL)


@pytest.fixture
def as_person(visit):
    """``as_person(user, width)``: that person's page, signed in, without script: every step works so."""

    def page_of(user, width=1280):
        browser = visit(width=width, height=2400, script=False)
        browser.sign_in(Client(), user)
        return browser.page

    return page_of


def decide(page, firm, verdict, because="", checks=()):
    page.goto(reverse("admin:members_review", args=[firm.pk]))
    for check in checks:
        page.locator(f'input[name="check-{check}"][value="right"]').check(force=True)
    page.click("a[href='#id_verdict']")
    page.locator(f'input[name="verdict"][value="{verdict}"]').check(force=True)
    if because:
        page.get_by_label(because).check()  # its text makes the letter
    press(page, "button[value=send]")


def found(page, asked):
    """The names that a visitor finds with these words."""
    page.goto(reverse("members:firm_list"))
    page.fill("#q", asked)
    with page.expect_navigation():
        page.press("#q", "Enter")
    return page.locator(".firm-card h3").all_inner_texts()


def jobs(page):
    page.goto("/progress/1403/")
    return page.locator("#firms .figure").inner_text()


def ask(page, firm):
    """From the queue, with the letter that the reason makes, read before it goes."""
    page.goto(reverse("admin:members_review_queue"))
    page.get_by_role("link", name=firm.name).click()
    page.click("a[href='#id_verdict']")
    page.locator('input[name="verdict"][value="ask"]').check(force=True)
    page.get_by_label("مدرک خوانا نیست").check()
    press(page, "#content-main p button[value=letter]")
    assert page.input_value("#id_message") == LETTER
    press(page, "button[value=send]")


def test_a_firm_is_asked_approved_found_renamed_and_counted(visit, as_person, offered, firm_a, staff):
    """It was registered in test_registration.py."""
    firm = application("داده‌پردازی کارون ۲۴", user=firm_a, sections=[build_firms.section()], postal_code="6135718946")
    official, phone, visitor = as_person(staff), as_person(firm_a, 360), visit(360).page
    assert found(visitor, "داده پردازي ٢٤") == []

    ask(official, firm)
    assert (Firm.objects.get(pk=firm.pk).state, LETTER in Message.objects.get().body) == ("more_information", True)
    phone.goto(account_url(firm))
    assert LETTER in phone.locator("blockquote").inner_text()
    phone.fill("#id_message", "روشن‌تر فرستادیم.")
    phone.select_option("#id_kind", "registration")
    phone.set_input_files("#id_file", PDF)
    press(phone, f'form[action="{account_url(firm, "desk_answer")}"] button')
    assert Firm.objects.get(pk=firm.pk).state == "applied"
    decide(official, firm, "approve", checks=CHECKS)
    assert found(visitor, "داده پردازي كارون ٢٤") == ["داده‌پردازی کارون ۲۴"]

    phone.goto(account_url(firm, "desk_change"))
    phone.fill("#id_name", "داده‌پردازی خوزستان")
    press(phone, "form.deskform button")
    assert found(visitor, "داده پردازي") == ["داده‌پردازی کارون ۲۴"]
    official.goto(reverse("admin:members_change_review", args=[firm.changes.get().pk]))
    official.click("a[href='#accept']")
    press(official, "button[value=accept]")
    assert found(visitor, "داده پردازي") == ["داده‌پردازی خوزستان"]

    Firm.objects.filter(pk=firm.pk).update(active_since=dt.date(2024, 4, 1))  # only who was a member is asked of 1403
    assert "۱۱۵" in jobs(visitor)
    phone.goto(account_url(firm, "firm_return", 1403))
    for name, typed in FIGURES.items():
        phone.fill(f"[name={name}]", typed)
    phone.select_option("[name=sales_band]", "1_to_10")
    press(phone, "#return button")
    phone.wait_for_selector(".notice--good")
    assert "۱۱۵" in jobs(visitor)  # one more firm moves nothing
    for _number in range(4):
        build_firms.firm_return(is_published=False, staff=10)
    close_round(return_round=build_firms.return_round(), by=None)
    assert "۱۷۰" in jobs(visitor)  # 115, the 15 of this firm and the 40 of the others


def test_a_rejected_firm_reads_why_and_applies_again(as_person, offered, firm_a, staff):
    firm = application("رایان‌گستر کارون", user=firm_a, sections=[build_firms.section()], postal_code="6135718946")
    decide(as_person(staff), firm, "reject", "حوزه دیگر")
    phone = as_person(firm_a, 360)
    phone.goto(account_url(firm))
    assert REFUSAL in phone.locator("blockquote").inner_text()

    phone.fill("#id_message", "حوزه کار ما نرم‌افزار است؛ معرفی را روشن‌تر نوشتیم.")
    press(phone, f'form[action="{account_url(firm, "desk_apply_again")}"] button')

    firm.refresh_from_db()
    assert (firm.state, firm.round, list(firm.reviews.values_list("act", flat=True))[-2:]) == (
        "applied",
        2,
        ["rejected", "applied_again"],
    )
