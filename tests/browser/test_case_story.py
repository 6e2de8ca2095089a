"""The union files cases, staff check them, the public reads leakage by reason, and a cell of two firms stays hidden."""

import pytest
from django.test import Client
from django.urls import reverse

from market.models import ProcurementCase
from tests.browser.buttons import press
from tests.market import build_cases
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release


@pytest.fixture
def cluster(groups, staff):
    """Five firms whose cases count already: two of them name a reason that nobody else names. And a union's clerk."""
    build.cluster()
    build_cases.reason()
    web = build_firms.capability("web", name="طراحی وب")
    firms = build_cases.filers(5)
    named = {"one-maker": (0, 1), "guarantee": (1, 2, 3), "surplus-cost": (2, 3, 4)}
    for place, firm in enumerate(firms):
        reasons = ["price", *(key for key, places in named.items() if place in places)]
        build_cases.row(
            firm=firm, buyer_name=f"اداره {place}", category=web, amount=10**9 * (place + 1), reasons=reasons
        )
    clerk = build.user("کارمند اتحادیه")
    build_cases.union("اتحادیه رایانه", user=clerk)
    return clerk


def file(page, buyer, amount):
    page.goto("/market/cases/mine/new/")
    page.fill("#id_buyer_name", buyer)
    page.select_option("#id_category", "web")
    page.fill("#id_decided_on", "۱۴۰۳/۰۵/۱۶")
    page.fill("#id_amount", amount)
    page.select_option("#id_winner", "other_province")
    page.check("[name=reasons][value=price]")
    press(page, "form#case button.btn")


def test_from_the_unions_report_to_the_public_table(visit, axe, no_horizontal_scroll, look_over, cluster, staff):
    union, desk = visit(360), visit(1280, 2400)
    union.sign_in(Client(), cluster)
    desk.sign_in(Client(), staff)

    union.page.goto("/accounts/")
    union.page.click("text=خریدهای خارج از استان")
    union.forgive("422")
    file(union.page, "سازمان آب", "مبلغ زیاد")
    assert union.page.locator("#errors").inner_text().count("ریال") >= 1
    assert union.page.input_value("#id_buyer_name") == "سازمان آب"
    assert (axe(union.page), ProcurementCase.objects.count()) == ([], 5)
    no_horizontal_scroll(union.page)
    for place, amount in enumerate(("۶٬۰۰۰٬۰۰۰٬۰۰۰", "۷,000,000,000")):
        file(union.page, f"سازمان آب {place}", amount)
    no_horizontal_scroll(union.page)
    assert axe(union.page) == []
    codes = list(ProcurementCase.objects.filter(state="submitted").order_by("pk").values_list("code", flat=True))

    assert codes
    for code in codes:
        desk.page.goto("/admin/")
        desk.page.click("text=گزارش‌های خرید در انتظار بررسی")
        desk.page.locator("#result_list tr", has_text=code).get_by_role("link").first.click()
        desk.page.click(".page-actions a[href='#check']")
        desk.page.select_option("#id_check_supply", "yes")
        desk.page.fill("#id_check_able_members", "۳")
        press(desk.page, "[value=check]")
        assert axe(desk.page) == []
        desk.page.click(".page-actions a[href='#count']")
        press(desk.page, "[value=count]")
    desk.page.goto(reverse("admin:market_casefigures_add"))
    assert axe(desk.page) == []
    press(desk.page, "#content-main form button")
    assert ProcurementCase.objects.published().count() == 7

    union.page.goto(f"/market/cases/mine/{codes[0]}/")
    assert union.page.get_by_text("این پرونده پذیرفته شد").count() == 1
    assert axe(union.page) == []

    look_over("/market/cases/", height=2400)
    public = desk.page
    desk.context.clear_cookies()
    public.goto("/market/cases/")
    # one-maker is of two firms; of the next smallest, of three, the first in the list hides it; 9 of 28 billion rials
    assert public.locator("#reasons li bdi").all_inner_texts() == ["قیمت", "ضمانت‌نامه"]
    assert public.locator("#reasons li b").all_inner_texts() == ["۲۸ میلیارد ریال", "۹ میلیارد ریال"]
    assert "هزینه‌های مازاد سامانه یا مناقصه؛ مشخصات فنی فقط با یک سازنده جور است" in public.inner_text("#reasons p")
    text = public.locator("main").inner_text()
    assert [name for name in ("سازمان آب", "اتحادیه رایانه", "اداره ۰") if name in text] == []
