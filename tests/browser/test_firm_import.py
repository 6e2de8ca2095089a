"""A facilitator imports firms: two hundred with three bad rows, and a list as Persian Windows saves it."""

import re

import pytest

from members.models import Firm
from members.services.imports import run_waiting
from post.tasks import leases
from tests.members import build_firms
from tests.members.build_sheets import HEADS, firm_row, xlsx
from tests.spreadsheets.sheets import text

pytestmark = pytest.mark.release
DIGITS = str.maketrans("۰۱۲۳۴۵۶۷۸۹", "0123456789")


def send(page, content, name="firms.xlsx"):
    """Choose the file, send it, and look again once the worker has checked it."""
    page.set_input_files("input[type=file]", {"name": name, "mimeType": "application/octet-stream", "buffer": content})
    press(page, "button.primary")


def press(page, button):
    """The page would look again by itself, but only after seconds."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(leases, "LOOK_AGAIN", 3600)
        page.locator(button).click()
        page.wait_for_selector("progress")
    run_waiting()
    page.reload()
    page.wait_for_selector("#content-main:not(:has(progress))")


def test_two_hundred_firms_come_in_once_their_three_bad_rows_are_mended(
    visit, client, person_in, axe, no_horizontal_scroll
):
    build_firms.section(1, "نرم‌افزار")
    rows = [firm_row(number) for number in range(1, 201)]
    bad = [list(row) for row in rows]
    bad[9][2], bad[57][2], bad[199][0] = "12345678901", "1.00071E+10", ""
    browser = visit()
    browser.sign_in(client, person_in("facilitator"))
    page = browser.page

    page.goto("/admin/members/importjob/add/")
    assert axe(page) == []
    send(page, xlsx(bad))
    problems = [
        [cell.translate(DIGITS) for cell in row.locator("th, td").all_inner_texts()[:2]]
        for row in page.locator("table.sheet tbody tr").all()
    ]
    assert problems == [["11", HEADS[2]], ["59", HEADS[2]], ["201", HEADS[0]]]
    assert axe(page) == []
    assert Firm.objects.count() == 0

    send(page, xlsx(rows))
    assert re.search("۲۰۰", page.locator("dl.figs").inner_text())
    assert axe(page) == []
    no_horizontal_scroll(page)
    page.locator("[name=act][value=write]").click()
    page.wait_for_selector("progress")
    run_waiting()
    page.wait_for_selector("#content-main[data-state=done]")  # the page finds out by itself

    assert Firm.objects.filter(state="applied").count() == 200
    page.goto("/admin/members/importjob/add/")
    send(page, xlsx(rows))
    assert Firm.objects.count() == 200


def test_a_list_of_persian_windows_comes_in_with_its_telephones_whole(visit, client, person_in, axe):
    """From the desk's first page by links alone: a title above the heads, unknown columns and words, no size."""
    build_firms.section(1, "نرم‌افزار")
    rows = [
        ["فهرست اعضا، ۱۴۰۳"],
        ["ردیف", "عنوان واحد", "شناسه ملی", "شهر", "تلفن همراه", "رنگ", "زمینه فعالیت"],
        ["1", "آوای كارون", build_firms.entity_id(720_001), "اهواز", "9161234567", "آبی", "تولید نرم افزار"],
        ["2", "فناوران دز", build_firms.entity_id(720_002), "دزفول", "۰۹۳۵۱۲۳۴۵۶۷", "سبز", "تولید نرم افزار"],
    ]
    content = text([[cell.replace("ی", "ي").translate(DIGITS) for cell in row] for row in rows], ";", "cp1256")
    browser = visit()
    browser.sign_in(client, person_in("facilitator"))
    page = browser.page
    page.goto("/admin/")
    page.locator("#nav-sidebar summary", has_text="اعضا").click()
    page.get_by_role("link", name="همه اعضا").click()
    page.locator(".page-actions > .menu summary").click()
    page.locator("a[href$='/importjob/add/']").first.click()

    send(page, content, "firms.csv")
    assert axe(page) == []
    page.get_by_label("عنوان واحد").select_option("name")
    page.get_by_label("رنگ").select_option("")
    press(page, "[name=act][value=answer]")
    page.locator("#meaning-0").select_option("1")
    press(page, "[name=act][value=answer]")
    assert "09161234567" in page.locator("main, #content-main").first.inner_text().translate(DIGITS)
    assert axe(page) == []
    press(page, "[name=act][value=write]")

    found = Firm.objects.order_by("pk").values_list("name", "contact_phone", "size", "sections__name")
    assert list(found) == [
        ("آوای کارون", "09161234567", "", "نرم‌افزار"),
        ("فناوران دز", "09351234567", "", "نرم‌افزار"),
    ]
