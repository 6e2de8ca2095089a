"""A table of plans with unknown headings and a period in words."""

import pytest

from tests.spreadsheets.importers import address_of, build_cluster, stored
from tests.spreadsheets.workbooks import Page, as_xlsx

pytestmark = pytest.mark.release
ROWS = [["برنامه سالانه خوشه"], ["سرفصل", "کارها", "موعد", "ملاحظات"], ["بازار", "خبرنامه", "ماهانه", "با اعضا " * 9]]


@pytest.mark.parametrize(("prefix", "width"), [("", 360), ("/en", 1280)])
def test_own_table_is_matched(visit, client, person_in, axe, no_horizontal_scroll, prefix, width):
    build_cluster()
    browser = visit(width=width)
    browser.sign_in(client, person_in("facilitator"))
    page = browser.page

    def check_and_press(selector):
        assert axe(page) == []
        no_horizontal_scroll(page)
        with page.expect_navigation():
            page.locator(selector).click()

    page.goto(prefix + address_of("plans"))
    file = {"name": "a.xlsx", "mimeType": "application/zip", "buffer": as_xlsx(Page(ROWS))}
    page.set_input_files("input[type=file]", file)
    check_and_press("#content-main button.primary")
    for place, name in enumerate(("plan_title", "activity", "period")):
        page.locator(f"[name=column-0-{place}]").select_option(name)
    check_and_press("[value=answer]")
    page.locator("[name^=other-]").fill("از مهر")
    check_and_press("[value=answer]")
    check_and_press("[value=write]")

    assert stored("plans") == [("بازار", "خبرنامه", 100, "1404/07/01", "1404/12/29")]
