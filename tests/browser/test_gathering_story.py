"""A buyers' day: the office invites the firms of one section, one says that it comes, and who came is noted."""

import re

import pytest
from django.core.management import call_command
from django.test import Client

from notices.models import Notice
from persian.jalali import format_day, today
from post.models import Message
from tests.browser.buttons import press
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release


def test_the_office_invites_a_section_and_sees_who_came(visit, facilitator, look_over):
    build.cluster()
    software, hardware = build_firms.section(), build_firms.section(2, "سخت‌افزار")
    for name, section in (("وب کارون", software), ("تعمیرگاه دز", hardware)):
        owner = build.user(name, email=f"owner{section.pk}@example.org")
        build_firms.representative(build_firms.firm(name, sections=[section]), owner)

    browser = visit(360, 1600)
    browser.sign_in(Client(), facilitator)
    desk = browser.page
    desk.goto("/admin/")
    desk.locator("#toggle-nav-sidebar").click()
    press(desk, "a[href='/notices/']")
    press(desk, "a[href='/notices/new/']")
    desk.select_option("#id_audience", label="نرم‌افزار")
    desk.fill("#id_title", "روز خرید با دستگاه‌های اجرایی")
    desk.fill("#id_text", "خریداران نیازهای سال آینده را می‌گویند.")
    desk.fill("#id_held_on", format_day(today(), "numeric", "fa"))
    desk.fill("#id_starts_at", "۱۰")
    desk.fill("#id_place", "سالن شرکت شهرک‌های صنعتی، اهواز")
    press(desk, ".deskform__end button")
    assert "۱ بنگاه" in desk.inner_text("section[aria-labelledby=h-preview]")
    press(desk, "[name=send]")
    call_command("worker", "--once")

    letter = Message.objects.get(key__startswith="notice-new/")
    assert letter.to == f"owner{software.pk}@example.org"
    firm = visit(360, 1600, script=False).page
    firm.goto(re.search(r"https?://[^/\s]+(/\S*notices/read/\S+)", letter.body)[1])
    firm.check("[name=is_coming][value=yes]")
    firm.fill("#id_people", "۳")
    press(firm, "main form .btn")
    assert "پاسخ فعلی شما: شرکت می‌کنید" in firm.inner_text("main")

    press(desk, "a[href$='/correct/']")
    desk.fill("#id_place", "مرکز رشد دانشگاه")
    press(desk, "main form button.btn")
    assert "مرکز رشد دانشگاه" in Message.objects.get(key__startswith="notice-changed/").body

    press(desk, "a[href$='/door/']")
    desk.fill("input[name^=came-]", "۲")
    desk.fill("#id_others", "۴")
    press(desk, "main form button.btn")
    assert "۲ نفر از آن‌ها و ۴ نفر دیگر حضور داشتند" in desk.inner_text("#replies")

    number = Notice.objects.get().pk
    own = f"/notices/{number}/"
    look_over("/notices/", "/notices/new/", own, f"{own}door/", f"{own}correct/", user=facilitator)
