"""Payments come in after a question about their unit, and the import is undone."""

import pytest

from tests.spreadsheets.importers import SKILLS, TVTO, address_of, build_cluster, stored
from tests.spreadsheets.workbooks import Page, as_xlsx

pytestmark = pytest.mark.release
ROWS = [
    ["ردیف", "برنامه", "تأمین‌کننده", "مبلغ", "تاریخ", "وضعیت"],
    [1, SKILLS, TVTO, 120, "1403/10/05", "پرداخت شد"],
    [2, SKILLS, TVTO, 90, "1403/10/06", "ابطال شد"],
    ["جمع", None, None, 210],
]


@pytest.mark.parametrize(("prefix", "width"), [("", 360), ("/en", 1280)])
def test_payments_are_imported_in_the_chosen_unit_and_undone(
    visit, client, person_in, axe, no_horizontal_scroll, prefix, width
):
    build_cluster()
    browser = visit(width=width)
    browser.sign_in(client, person_in("staff"))
    page, address = browser.page, prefix + address_of("payments")

    def check_and_press(selector):
        assert axe(page) == []
        no_horizontal_scroll(page)
        with page.expect_navigation():
            page.locator(selector).click()

    page.goto(address)
    content = as_xlsx(Page(ROWS, hidden=[3]))
    page.set_input_files("input[type=file]", {"name": "a.xlsx", "mimeType": "application/zip", "buffer": content})
    check_and_press("#content-main button.primary")
    for answer in ("omit", "1000000", "rows"):
        page.locator("select[name^=value-file_]").select_option(answer)
        check_and_press("[value=answer]")
    check_and_press("[value=write]")
    assert stored("payments") == [(3, "tvto", 120_000_000, "1403/10/05")]

    page.goto(address)
    check_and_press("a[href^='?undo=']")
    page.locator("[name=reason]").fill("فایل اشتباه بود")
    check_and_press("#content-main button.primary")

    assert stored("payments") == []
