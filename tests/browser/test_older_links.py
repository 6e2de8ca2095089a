"""A link of release 0.2.0 that names nobody asks for a code first; the outbox shows staff the delivery state."""

import pytest
from django.core import signing

from post.models import Message
from tests.accounts.links import code_sent_to
from tests.members import build_firms
from tests.notices import build_notices
from tests.support import build

pytestmark = pytest.mark.release
ADDRESS = "nader@example.org"


@pytest.fixture
def link(db):
    build.cluster()
    firm = build_firms.firm()
    build_firms.representative(firm, build.user(email=ADDRESS))
    notice = build_notices.notice(title="Autumn gathering")
    return f"/notices/read/{signing.Signer(salt='notices.read', sep='.').sign(f'{notice.pk}-{firm.pk}')}/"


def ask_for_code(page):
    page.fill("[name=identify-contact]", ADDRESS)
    page.press("[name=identify-contact]", "Enter")
    page.wait_for_selector("[name=identify-code]")


def test_the_page_that_asks_who_one_is_and_the_outbox_are_accessible(look_over, link, staff):
    look_over(link, steps=[ask_for_code], forgive="403", public=True)
    look_over("/admin/post/message/", f"/admin/post/message/{Message.objects.first().pk}/change/", user=staff)


def test_the_code_opens_the_page_behind_the_link(visit, link):
    browser = visit()
    browser.forgive("403")
    page = browser.page
    page.goto(link)
    assert "Autumn gathering" not in page.content()

    ask_for_code(page)
    page.fill("[name=identify-code]", code_sent_to(ADDRESS))
    page.press("[name=identify-code]", "Enter")

    page.wait_for_selector("h1:has-text('Autumn gathering')")
