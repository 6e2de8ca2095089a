"""From the first page by links: a firm's person to the oldest thing that is asked of them, a learner by a code."""

import re

import pytest

from members.models import Firm
from tests.accounts.codes import code_sent_to
from tests.browser.test_accounts import BUTTON
from tests.market import build_cases, build_needs
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings

pytestmark = [pytest.mark.usefixtures("empty_cache"), pytest.mark.release]
PREFIXES = {"fa": "", "en": "/en"}


def enter(page, prefix, address):
    """By «My account» in the header, which a telephone folds into its menu, and by a code."""
    page.goto(f"{prefix}/")
    if page.viewport_size["width"] < 1000:
        page.click("header summary")
    page.click("header a[href$='/accounts/']:visible")
    page.fill("#id_login", address)
    page.click(BUTTON)
    page.fill("#id_code", code_sent_to(address))
    page.click(BUTTON)
    page.wait_for_url(f"**{prefix}/accounts/")


@pytest.mark.parametrize(("language", "width"), [("fa", 360), ("en", 1280)])
def test_a_firm_s_person_comes_to_the_oldest_thing_that_is_asked(visit, firm_a, language, width):
    web = build_firms.capability()
    firm = build_needs.firm_of(firm_a, name="کارون داده", capabilities=[web], active_since=build_firms.LONG_AGO)
    firm.enquiries.create(name="مشتری", contact="a@example.org", text="سلام")
    build_firms.return_round()
    build_needs.need(capabilities=[web])
    page = visit(width=width, language={"fa": "fa-IR", "en": "en-GB"}[language]).page
    enter(page, PREFIXES[language], firm_a.email)

    page.locator(".lines a").first.click()

    assert re.search(r"/members/desk/[\w-]+/returns/1403/$", page.url)
    page.go_back()
    page.locator(".tabs a").last.click()
    page.get_by_role("switch").first.click()
    assert page.get_by_role("switch").first.get_attribute("aria-checked") == "false"
    assert not Firm.objects.filter(entry__isnull=False).exists()


def test_a_learner_comes_by_a_code_to_courses_and_all_pages_hold(visit, firm_a, staff, look_over):
    learner = build_trainings.learner("سارا کریمی", email="sara@example.org")
    build_trainings.enrolment(build_trainings.course(title="امنیت شبکه"), learner)
    build_trainings.course(title="پایتون")
    person = build.user("سارا کریمی", email=learner.email)
    page = visit(width=360).page
    enter(page, "", learner.email)
    page.locator(".lines a").first.click()
    assert "/trainings/mine/#c-" in page.url

    web = build_firms.capability()
    for name in ("کارون داده", "شبکه‌گستران"):
        build_needs.firm_of(firm_a, name=name, capabilities=[web], is_listed=name == "کارون داده")
    build_needs.need(capabilities=[web])
    build_cases.case()
    for user in (person, firm_a, staff):
        look_over("/accounts/", user=user)
    look_over("/accounts/login/", steps=[choose_the_password])


def choose_the_password(page):
    page.fill("#id_login", "sara@example.org")
    page.click("[formaction]")
    page.wait_for_selector("#id_password")
