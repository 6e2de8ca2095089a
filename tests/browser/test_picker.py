"""The day picker in a real browser: by keyboard, by mouse, in both languages, in rows that are added later."""

import csv
from pathlib import Path

import pytest

from council.models import ProgramYear
from persian.text import sort_key
from tests.support import build

pytestmark = pytest.mark.release
MEETING = "/admin/council/meeting/add/"
ICU = Path(__file__).parent.parent / "data" / "jalali-months-1370-1451.csv"


@pytest.fixture
def form(visit, client, person_in):
    """``form("en", width=360)`` gives the page on which a meeting is added, signed in as facilitator."""
    facilitator = person_in("facilitator")
    build.year(1403)

    def open_form(language="fa", path=MEETING, **options):
        browser = visit(language={"fa": "fa-IR", "en": "en-GB"}[language], **options)
        browser.sign_in(client, facilitator)
        browser.page.goto(("" if language == "fa" else "/en") + path)
        return browser.page

    return open_form


def day_field(page, typed):
    page.locator("#id_held_on").fill(typed)
    page.locator("#id_held_on").press("Tab")
    return page.locator("#id_held_on + button")


def focused(page):
    return page.evaluate("document.activeElement.getAttribute('aria-label')")


PERSIAN = [
    ("1403-06-31", ["Enter"], "۱۴۰۳/۰۶/۳۱", "شنبه ۳۱ شهریور ۱۴۰۳"),
    ("1403-06-31", ["ArrowLeft", "Enter"], "۱۴۰۳/۰۷/۰۱", "یکشنبه ۱ مهر ۱۴۰۳"),
    ("1403-06-31", ["ArrowRight", "Space"], "۱۴۰۳/۰۶/۳۰", "جمعه ۳۰ شهریور ۱۴۰۳"),
    ("1403-06-31", ["ArrowDown", "ArrowUp", "ArrowDown", "Enter"], "۱۴۰۳/۰۷/۰۷", "شنبه ۷ مهر ۱۴۰۳"),
    ("1403-06-31", ["End", "Enter"], "۱۴۰۳/۰۷/۰۶", "جمعه ۶ مهر ۱۴۰۳"),
    ("1403-06-31", ["ArrowLeft", "ArrowLeft", "Home", "Enter"], "۱۴۰۳/۰۶/۳۱", "شنبه ۳۱ شهریور ۱۴۰۳"),
    ("1403-06-31", ["PageDown", "Enter"], "۱۴۰۳/۰۷/۳۰", "دوشنبه ۳۰ مهر ۱۴۰۳"),
    ("1403-06-31", ["PageUp", "Enter"], "۱۴۰۳/۰۵/۳۱", "چهارشنبه ۳۱ مرداد ۱۴۰۳"),
    ("1403-06-31", ["Shift+PageDown", "Enter"], "۱۴۰۴/۰۶/۳۱", "دوشنبه ۳۱ شهریور ۱۴۰۴"),
    ("1403-06-31", [*["PageDown"] * 6, "Enter"], "۱۴۰۳/۱۲/۳۰", "پنجشنبه ۳۰ اسفند ۱۴۰۳"),
    ("1403-06-31", [*["PageDown"] * 6, "Shift+PageDown", "Enter"], "۱۴۰۴/۱۲/۲۹", "جمعه ۲۹ اسفند ۱۴۰۴"),
]
ENGLISH = [
    ("2024-02-28", ["ArrowRight", "Enter"], "2024-02-29", "Thursday 29 February 2024"),
    ("2024-02-29", ["Shift+PageUp", "Enter"], "2023-02-28", "Tuesday 28 February 2023"),
    ("2024-09-21", ["Home", "Enter"], "2024-09-16", "Monday 16 September 2024"),
    ("1403/06/31", ["End", "Enter"], "2024-09-22", "Sunday 22 September 2024"),
]


@pytest.mark.parametrize(
    ("language", "rows", "button"),
    [("fa", PERSIAN, "انتخاب از تقویم: تاریخ"), ("en", ENGLISH, "Choose from the calendar: Date")],
)
def test_a_day_is_picked_by_keyboard_alone_in_the_calendar_of_the_language(form, language, rows, button):
    page = form(language)
    picked = []
    for typed, keys, _written, _read_out in rows:
        assert day_field(page, typed).evaluate("e => e === document.activeElement")
        page.keyboard.press("Enter")
        for key in keys[:-1]:
            page.keyboard.press(key)
        read_out = focused(page).replace("\u200c", "")
        page.keyboard.press(keys[-1])
        picked.append((typed, keys, page.locator("#id_held_on").input_value(), read_out))
        assert page.locator("dialog").count() == 0
        assert focused(page) == button

    assert picked == rows


def test_escape_changes_nothing_and_gives_the_focus_back(form):
    page = form()
    button = day_field(page, "1403-06-31")
    page.keyboard.press("Enter")
    assert button.get_attribute("aria-expanded") == "true"
    page.keyboard.press("PageDown")
    page.keyboard.press("Escape")
    assert page.locator("dialog").count() == 0
    assert button.get_attribute("aria-expanded") == "false"
    assert button.evaluate("e => e === document.activeElement")
    assert page.locator("#id_held_on").input_value() == "1403-06-31"


def test_what_is_no_day_opens_the_calendar_at_today_in_tehran(visit, client, person_in):
    browser = visit(once=True)
    browser.sign_in(client, person_in("facilitator"))
    page = browser.page
    page.clock.set_fixed_time("2025-03-20T20:30:03Z")  # three seconds after midnight of Nowruz 1404 in Tehran
    page.goto(MEETING)
    for typed in ("", "1404/12/30", "1403/13/01", "فردا"):
        day_field(page, typed)
        page.keyboard.press("Enter")
        assert (typed, focused(page)) == (typed, "جمعه ۱ فروردین ۱۴۰۴")
        assert page.locator(".picker td[aria-current=date]").inner_text() == "۱"
        assert page.locator(".picker td[aria-selected=true]").count() == 0
        page.keyboard.press("Escape")


def test_a_day_is_picked_by_mouse_and_the_form_hears_of_it(form):
    page = form()
    page.evaluate("addEventListener('change', e => document.title = 'heard ' + e.target.value)")
    page.locator("#id_held_on").fill("1403/06/31")
    page.locator("#id_held_on + button").click()
    assert page.locator(".picker__title").inner_text() == "شهریور ۱۴۰۳"
    page.get_by_role("button", name="ماه بعد").click()
    assert page.locator(".picker__title").inner_text() == "مهر ۱۴۰۳"
    page.get_by_role("gridcell", name="سه‌شنبه ۱۷ مهر ۱۴۰۳").click()
    assert page.locator("#id_held_on").input_value() == "۱۴۰۳/۰۷/۱۷"
    assert page.title() == "heard ۱۴۰۳/۰۷/۱۷"


def test_a_click_beside_the_calendar_closes_it(form):
    page = form()
    page.locator("#id_held_on + button").click()
    page.mouse.click(5, 5)
    assert page.locator("dialog").count() == 0


@pytest.mark.parametrize(("language", "widths"), [("fa", (360, 1280)), ("en", (1280, 360))])
def test_the_open_calendar_is_accessible_and_fits(form, axe, no_horizontal_scroll, language, widths):
    page = form(language, dark=language == "fa")
    for width in widths:
        page.set_viewport_size({"width": width, "height": 900})
        day_field(page, "1403/06/31")
        page.keyboard.press("Enter")
        if width == widths[0]:
            assert axe(page) == []
        no_horizontal_scroll(page)
        box = page.locator("dialog").bounding_box()
        assert box["x"] >= 0
        assert box["x"] + box["width"] <= width
        assert box["y"] >= 0
        assert box["y"] + box["height"] <= 900
        page.keyboard.press("Escape")


def test_a_row_that_is_added_gets_its_calendar(form):
    plan = build.plan(year=ProgramYear.objects.get())
    page = form(path=f"/admin/actionplans/actionplan/{plan.pk}/edit/")
    before = page.locator(".day-input__open").count()
    page.locator("button[name=add][value=activities]").click()
    page.locator("button[name=add][value=activities]").click()
    assert page.locator(".day-input__open").count() == before + 4
    for number in (0, 1):
        page.locator(f"#id_activities-{number}-start").fill("1403/02/01")
        page.locator(f"#id_activities-{number}-start + button").click()
        page.keyboard.press("ArrowLeft")
        page.keyboard.press("Enter")
        assert page.locator(f"#id_activities-{number}-start").input_value() == "۱۴۰۳/۰۲/۰۲"


def test_without_script_the_field_works_alone(form):
    page = form(script=False)
    assert page.locator(".day-input__open").count() == 0
    page.locator("#id_held_on").fill("۱۴۰۳/۱۳/۰۱")
    page.locator("[name=_save]").click()
    assert page.locator("#id_held_on").input_value() == "۱۴۰۳/۱۳/۰۱"
    assert "ماه ۱۳ وجود ندارد" in page.locator(".field-held_on .err").inner_text()


def test_the_browsers_calendar_is_the_one_of_the_table(page):
    """The picker stands on Intl, so Intl is held against the same oracle as the server."""
    rows = csv.DictReader(line for line in ICU.read_text().splitlines() if not line.startswith("#"))
    table = [[f"{row['jalali_year']}/{row['jalali_month']}/1", row["gregorian_first_day"]] for row in rows]
    wrong = page.evaluate(
        """table => {
            const intl = new Intl.DateTimeFormat('en-u-ca-persian-nu-latn',
                { year: 'numeric', month: 'numeric', day: 'numeric', timeZone: 'UTC' })
            const read = date => { const is = Object.fromEntries(intl.formatToParts(date).map(p => [p.type, p.value]))
                return [is.year, is.month, is.day].map(text => parseInt(text, 10)).join('/') }
            return table.filter(([jalali, day]) => read(new Date(day)) !== jalali)
        }""",
        table,
    )
    assert (len(table), wrong) == (975, [])


def test_names_sort_as_the_browser_sorts_persian(page):
    names = [
        *["هنر", "پارس", "یزد", "آبادان", "گلستان", "اهواز", "مؤسسه", "مسئول", "مسجد", "سأل", "سال", "ژاله", "زاگرس"],
        *["نرم افزار", "نرم‌افزار", "نرم", "کارون", "قم", "وصال", "ثبت", "تبت", "طبس", "Alpha", "beta", "7", "۸"],
        *"آابپتثجچحخدذرزژسشصضطظعغفقکگلمنوهی",
    ]
    browsers = page.evaluate("names => names.sort(new Intl.Collator('fa').compare)", names)
    assert sorted(browsers, key=sort_key) == browsers


def test_where_there_are_no_dialogs_the_field_works_alone(visit, client, person_in):
    build.year(1403)
    browser = visit(once=True)
    browser.sign_in(client, person_in("facilitator"))
    browser.context.add_init_script("delete window.HTMLDialogElement")

    browser.page.goto(MEETING)

    assert browser.page.locator("#id_held_on").is_visible()
    assert browser.page.locator(".day-input__open").count() == 0


def test_picking_keeps_a_filter_open(form):
    build.payment(build.funding(approved=1_000_000))
    page = form("en", "/admin/actionplans/payment/?paid_from=2024-03-20")
    page.click(".period summary")
    page.click("#id_paid_from + button")

    page.locator("dialog.picker td").nth(12).click()

    assert page.input_value("#id_paid_from") != "2024-03-20"
    assert page.locator("#id_paid_until").is_visible()
