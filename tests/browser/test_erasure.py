"""The administrator erases somebody who shares the office's mobile with a colleague."""

import pytest
from django.urls import reverse

from tests.support import colleague
from tests.support.succession import MOBILE, Office

pytestmark = pytest.mark.release


@pytest.mark.parametrize(("prefix", "width"), [("", 360), ("/en", 1280)])
def test_only_the_ticked_record_goes(cluster, visit, client, administrator, axe, no_horizontal_scroll, prefix, width):
    office = Office(MOBILE)
    colleague.learner(office, "Reza")
    colleague.firm_contact(office, "مینا احمدی")
    colleague.old_message(office, "")
    his = colleague.enquiry(office, "رضا کریمی")
    hers = colleague.job_application(office, "مینا احمدی")
    browser = visit(width=width)
    browser.sign_in(client, administrator)
    page = browser.page

    page.goto(prefix + reverse("admin:accounts_user_pseudonymise", args=[office.reza.pk]))
    assert axe(page) == []
    no_horizontal_scroll(page)
    page.get_by_label("رضا کریمی").check()
    page.locator("[name=name]").fill("Reza")
    with page.expect_navigation():
        page.keyboard.press("Enter")

    assert not type(his).objects.exists()
    assert list(type(hers).objects.all()) == [hers]
