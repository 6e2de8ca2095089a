"""The page on which people land: what rooms put there, in which order, and what everybody finds."""

import datetime as dt
import re

import pytest
from django.urls import reverse

from accounts.registries.start import Ask, Offer, Panel, Place, on_start
from accounts.registries.waiting import Desk
from persian.jalali import today
from tests.support import build

pytestmark = pytest.mark.django_db
HOME = "/accounts/"


def ask(title, **facts):
    return Ask(title=title, url=f"/{title}/", button="پاسخ", **facts)


def panel(title, *rows, **facts):
    return Panel(title=title, rows=[Offer(title=row, url=f"/{row}/", button="دیدن") for row in rows], **facts)


@pytest.fixture
def offer(monkeypatch):
    """``offer(part, …)``: the page holds these parts and no others."""

    def only(*parts):
        monkeypatch.setattr(on_start, "_providers", [(1, lambda user: parts)])

    return only


def titles(page):
    """The headings and the links of rows, as they follow each other."""
    main = page.partition("<main")[2].partition("</main>")[0].partition('id="settings"')[0]
    texts = re.findall(r"<h[123]>(.*?)</h[123]>", main, re.DOTALL)
    return [" ".join(re.sub("<[^>]+>", " ", text).split()) for text in texts]


OFFICE = "دبیرخانه خوشه"


@pytest.mark.usefixtures("office_phone")
def test_the_most_urgent_stands_first_and_nothing_empty_is_shown(client, firm_a, offer):
    day = today()
    offer(
        panel("دوره‌ها", "پایتون"),
        ask("بی‌روز"),
        ask("فردا", due=day + dt.timedelta(1)),
        ask("گذشته", due=day - dt.timedelta(9)),
        ask("نامه", since=day - dt.timedelta(2)),
        panel("نیازها"),
        panel("کنار", "پیش‌نمایش", is_aside=True),
        panel("پیوند", links=[Desk("همه", "/all/")]),
    )
    client.force_login(firm_a)

    page = client.get(HOME).text

    asked = ["کارهای شما", "گذشته", "نامه", "فردا", "بی‌روز"]
    assert titles(page) == ["حساب من", *asked, "دوره‌ها", "پایتون", "کنار", "پیش‌نمایش", OFFICE]
    assert page.count("مهلت آن") == page.count('class="late"') == 1
    offer()
    assert titles(client.get(HOME).text) == ["حساب من", OFFICE]


def test_a_place_shows_its_plain_links(client, firm_a, offer):
    offer(Place(key="union", name="اتحادیه", links=[Desk("اعضا", "/union/")]))
    client.force_login(firm_a)

    assert '<a href="/union/">اعضا</a>' in client.get(HOME).text


@pytest.mark.usefixtures("office_phone")
def test_one_place_names_the_page_and_several_have_a_heading_each(client, firm_a, offer):
    first, second = (Place(key=key, name=f"بنگاه {key}") for key in ("الف", "ب"))
    parts = [
        panel("نیاز الف", "سامانه", place="الف"),
        panel("نیاز ب", "شبکه", place="ب"),
        panel("دوره‌های من", "پایتون"),
    ]
    client.force_login(firm_a)

    offer(first, ask("اظهارنامه", place="الف"), parts[0], parts[2])
    page = client.get(HOME).text
    assert titles(page) == [
        "بنگاه الف", "کارهای شما", "اظهارنامه", "نیاز الف", "سامانه", "دوره‌های من", "پایتون", OFFICE,
    ]  # fmt: skip
    assert page.count("بنگاه الف") == 2  # the title of the page, and its heading

    offer(first, second, ask("اظهارنامه", place="ب"), *parts)
    page = client.get(HOME).text
    assert titles(page) == [
        "حساب من", "کارهای شما", "اظهارنامه", "بنگاه الف", "نیاز الف", "سامانه", "بنگاه ب", "نیاز ب", "شبکه",
        "دوره‌های من", "پایتون", OFFICE,
    ]  # fmt: skip
    assert "بنگاه ب</bdi></span> </p>" in " ".join(page.split())  # whose request it is


def test_the_settings_are_the_last_card_and_staff_open_their_desk(client, firm_a, staff, offer):
    offer()
    pages = {}
    for person in (firm_a, staff):
        client.force_login(person)
        pages[person] = client.get(HOME).text.partition("<main")[2].partition("</main>")[0]

    for page in pages.values():
        last = page.rpartition("<section")[2]
        assert all(f'href="{reverse(name)}"' in last for name in ("accounts:name", "account_email", "mfa_index"))
    assert [reverse("admin:index") in page for page in pages.values()] == [False, True]


def test_who_comes_by_the_header_signs_in_and_lands_where_everybody_does(client, staff):
    """No page was asked for: staff come to their desk, as from any sign-in."""
    answer = client.get(HOME)
    assert answer.headers["Location"] == "/accounts/login/"

    answer = client.post(answer.headers["Location"], {"login": staff.email, "password": "a long test password"})
    assert answer.headers["Location"] == "/admin/"
    person = build.user()
    answer = client.__class__().post("/accounts/login/", {"login": person.email, "password": "a long test password"})
    assert answer.headers["Location"] == HOME
