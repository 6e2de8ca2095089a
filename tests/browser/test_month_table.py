"""A clerk's month in the progress table: on a phone, by keyboard, and without script."""

import datetime as dt
import io
from decimal import Decimal

import pytest
import time_machine
from PIL import Image

from actionplans.models import Evidence, IndicatorReading, ProgressEntry
from tests.actionplans.build_desk import PDF, dated_plan
from tests.support import build

URL = "/admin/actionplans/progress/"
EARLIER = dt.date(2024, 9, 21)  # the table opens a month later, when 59% is planned
OBSTACLE = "بانک هنوز پرداخت نکرده است"


@pytest.fixture
def activities():
    """Four plans of three activities, each with an indicator."""
    with time_machine.travel("2024-11-10T10:00+03:30"):
        plans = [dated_plan("40", "30", "30") for _plan in range(4)]
        for plan, _activities in plans:
            build.indicator(plan)
        yield [activity for _plan, of_plan in plans for activity in of_plan]


@pytest.fixture
def open_table(visit, client, facilitator, activities):
    def open_page(**options):
        browser = visit(**options)
        browser.sign_in(client, facilitator)
        browser.page.goto(URL)
        return browser.page

    return open_page


def photo():
    content = io.BytesIO()
    Image.new("RGB", (800, 600), "teal").save(content, "JPEG")
    return {"name": "photo.jpg", "mimeType": "image/jpeg", "buffer": content.getvalue()}


def pdf(name, size):
    return {"name": name, "mimeType": "application/pdf", "buffer": PDF.ljust(size)}


def unfold(row):
    if not row.locator(".more[open]").count():
        row.locator(".more > summary").click()


def focused(page):
    return page.evaluate("document.activeElement.name")


@pytest.mark.parametrize("script", [True, False])
def test_month_takes_two_page_loads(open_table, activities, script, axe, no_horizontal_scroll):
    page = open_table(width=360, height=740, script=script)
    loads = [page.url]
    page.on("load", lambda loaded: loads.append(loaded.url))
    late = activities[:2]
    for activity in activities:
        page.fill(f"#a{activity.pk}-percent", "۲۰" if activity in late else "۶۰")
        page.fill(f"#a{activity.pk}-narrative", "دو جلسه برگزار شد")
    for box in page.locator("[name$=-value]").all():
        box.fill("۱۲")
    for activity in late:
        unfold(page.locator(f"#a{activity.pk}"))
        page.fill(f"#a{activity.pk}-obstacle", OBSTACLE)
        page.fill(f"#a{activity.pk}-corrective_action", "پیگیری از استانداری")
    unfold(page.locator(f"#a{activities[5].pk}"))
    with page.expect_file_chooser() as chooser:
        page.click(f"#a{activities[5].pk}-evidence")
    chooser.value.set_files(photo())
    no_horizontal_scroll(page)
    if script:
        assert axe(page) == []

    with page.expect_navigation():
        page.click(".send .primary")

    assert len(loads) == 2
    assert "۱۶ ردیف" in page.inner_text(".messagelist .success")
    assert ProgressEntry.objects.count() + IndicatorReading.objects.count() == 16
    assert ProgressEntry.objects.filter(obstacle=OBSTACLE).count() == 2
    assert Evidence.objects.get().entry.activity == activities[5]


@pytest.mark.release
@pytest.mark.parametrize("script", [True, False])
def test_figure_shows_what_it_publishes(open_table, activities, script):
    first = activities[0]
    build.entry(first, Decimal(50), as_of=EARLIER, obstacle=OBSTACLE)
    page = open_table(width=360, script=script)
    obstacle = page.locator(f"#a{first.pk}-obstacle" if script else f"#a{first.pk} .carried")
    page.focus(f"#a{first.pk}-percent")
    assert obstacle.is_hidden()
    assert page.is_hidden(f"#a{first.pk}-narrative")
    page.keyboard.type("60")
    assert obstacle.is_visible()
    assert page.is_visible(f"#a{first.pk}-narrative")
    assert page.locator(".more[open]").count() == int(script)


@pytest.mark.release
def test_tab_goes_from_figure_to_text(open_table, activities):
    second, third, next_plans = activities[1:4]
    for activity in (second, third):
        build.entry(activity, Decimal(50), as_of=EARLIER)  # they have a tick for “unchanged”
    indicator = third.plan.indicators.get()
    page = open_table()
    page.focus(f"#a{second.pk}-percent")
    stops = []
    for _press in range(6):
        page.keyboard.press("Tab")
        stops.append(focused(page))
    assert stops == [
        f"a{second.pk}-narrative",
        f"a{third.pk}-percent",
        f"a{third.pk}-narrative",
        f"i{indicator.pk}-value",
        f"i{indicator.pk}-note",
        f"a{next_plans.pk}-percent",
    ]

    page.focus(f"#a{third.pk}-percent")
    page.keyboard.press("Shift+Tab")
    page.keyboard.press("Enter")
    assert page.is_visible(f"#a{second.pk}-obstacle")


@pytest.mark.release
def test_file_over_the_limit_is_refused(open_table, activities, settings):
    settings.UPLOAD_MAX_BYTES = 1000
    page = open_table()
    first, second = (page.locator(f"#a{activity.pk}") for activity in activities[:2])
    for row in (first, second):
        row.locator(".num").fill("60")
        unfold(row)
    first.locator("[type=file]").set_input_files([pdf(f"{number}.pdf", 1000 - number) for number in range(9)])
    second.locator("[type=file]").set_input_files([pdf("fits.pdf", 900), pdf("late.pdf", 901)])
    assert "late.pdf" in second.get_by_role("alert").inner_text()
    page.click(".send .primary")
    page.wait_for_selector(".messagelist .success")
    assert Evidence.objects.count() == 10
    assert not Evidence.objects.filter(caption="late.pdf").exists()


@pytest.mark.release
def test_notice_stays_in_sight(open_table):
    page = open_table(width=360, height=640)
    for top in (0, 600):
        page.evaluate(f"scrollTo(0, {top})")
        box = page.locator(".send small").bounding_box()
        assert 0 < box["y"] < 640 - box["height"]


@pytest.mark.release
def test_pages_are_accessible(look_over, activities, facilitator):
    activities[0].plan.lead = build.institution("union", "اتحادیه")
    activities[0].plan.save()
    build.entry(activities[0], Decimal(50), as_of=EARLIER, obstacle=OBSTACLE)

    def make_mistakes(page):
        page.fill(f"#a{activities[0].pk}-percent", "5")
        page.fill(f"#a{activities[1].pk}-percent", "101")
        page.click(".send .primary")
        page.wait_for_selector("#errors:focus")

    look_over(URL, user=facilitator, height=4000, forgive="422", steps=[make_mistakes])
    look_over(f"{URL}import/1403/", user=facilitator)
