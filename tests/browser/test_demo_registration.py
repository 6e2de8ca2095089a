"""From the demo's home page to a listed firm, on a phone, in English, without the terminal."""

import re
import threading

import pytest

from accounts import demo_sign_in
from accounts.loading import load_accounts
from filing.services import record_change
from members.models import Firm
from post import printed
from post.delivery import deliver_due
from tests import build
from tests.browser.counting import Hand
from tests.members import registering


@pytest.fixture
def demo(settings, groups, empty_cache, monkeypatch, tmp_path):
    settings.DEMO, settings.STAFF_SECOND_FACTOR = True, False
    settings.EMAIL_BACKEND = "django.core.mail.backends.console.EmailBackend"
    monkeypatch.setattr(demo_sign_in, "started_by_demo", threading.Event())
    monkeypatch.setattr(printed, "path", lambda: tmp_path / "printed")
    record_change(build.cluster(), by=None, old="", new=demo_sign_in.DEMO_CREATED)
    load_accounts()
    registering.prepare()
    printed.start()
    demo_sign_in.enable("127.0.0.1:8000")


def newest_code(page, no_horizontal_scroll):
    deliver_due()  # as the demo's worker does
    page.click(".banner summary")
    with page.expect_popup() as opened:
        page.click(".banner a")
    text = opened.value.inner_text("main")
    no_horizontal_scroll(opened.value)
    opened.value.close()
    return re.search(r"(?<!\S)\d{6}\b", text)[0]


def test_a_visitor_registers_is_approved_and_finds_the_firm_listed(demo, visit, no_horizontal_scroll):
    applicant, staff = (Hand(visit(360, 740, language="en-GB").page) for _person in range(2))
    page = applicant.page
    page.goto("/en/")
    page.locator("main a[href$='/members/register/']").first.click()
    applicant.press("Fill in sample details")
    applicant.write("#id_code", newest_code(page, no_horizontal_scroll))
    applicant.press("Send", ".reg__buttons")
    firm = Firm.objects.get()

    staff.page.goto("/en/admin/")
    staff.press("Council staff")
    staff.tick("main a[href*='/review/']:visible")
    staff.press(firm.name_en)
    no_horizontal_scroll(staff.page)
    staff.press("Confirm the details and approve")

    page.reload()
    applicant.press("Sign in", "main")
    applicant.write("#id_login", firm.contact_email)
    with page.expect_navigation():
        page.press("#id_login", "Enter")
    applicant.write("#id_code", newest_code(page, no_horizontal_scroll))
    applicant.press("Confirm", "main")
    assert (page.url.endswith("/en/accounts/"), page.inner_text("h1")) == (True, firm.name_en)
    assert len({tab.bounding_box()["y"] for tab in page.locator(".tabs a").all()}) == 1
    page.goto("/en/members/")
    assert firm.name_en in page.inner_text("main")
