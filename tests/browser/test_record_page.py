"""The admin's record page, and the picture preview of its form."""

import pytest
from django.test import Client
from playwright.sync_api import expect

from persian.jalali import today
from tests.support import build
from tests.support.images import image

pytestmark = pytest.mark.release


def test_record_is_accessible(look_over, facilitator):
    item = build.action_item(state="done", closed_on=today())
    look_over(f"/admin/council/actionitem/{item.pk}/change/", user=facilitator)


@pytest.mark.parametrize("script", [True, False])
def test_menu_leads_to_a_dialog(visit, facilitator, script):
    item = build.action_item(state="done", closed_on=today())
    browser = visit(360, script=script)
    browser.sign_in(Client(), facilitator)
    page = browser.page
    page.goto(f"/en/admin/council/actionitem/{item.pk}/change/")

    page.click(".page-actions summary")
    page.get_by_role("link", name="Reopen").click()
    page.fill("#id_reopen_why", "Too early")
    with page.expect_navigation():
        page.get_by_role("button", name="Reopen").click()

    assert page.inner_text(".meta .status") == "Open"


def test_chosen_picture_is_previewed(visit, facilitator):
    browser = visit()
    browser.sign_in(Client(), facilitator)
    page = browser.page
    page.goto("/admin/reports/newsitem/add/")

    page.set_input_files("#id_photo_upload", {"name": "a.png", "mimeType": "image/png", "buffer": image().read()})

    expect(page.locator(".picture img")).to_have_js_property("naturalWidth", 8)
