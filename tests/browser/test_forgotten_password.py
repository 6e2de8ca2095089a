"""A person who forgot the password sets a new one with the code of a letter."""

import pytest
from django.urls import reverse

from tests.accounts.codes import code_sent_to

pytestmark = [pytest.mark.usefixtures("empty_cache"), pytest.mark.release]


def test_a_forgotten_password_is_set_anew(visit, firm_a):
    page = visit(width=360).page
    page.goto(reverse("account_reset_password"))
    page.fill("#id_email", firm_a.email)
    page.click("main form button")
    page.fill("#id_code", code_sent_to(firm_a.email))
    page.click("main form button")
    page.fill("#id_password1", "another long phrase")
    page.fill("#id_password2", "another long phrase")
    page.click("main form button")

    page.wait_for_selector("main :not(form) h1")
    firm_a.refresh_from_db()
    assert firm_a.check_password("another long phrase")
