"""All plans of a year in full: calculation, curve, calendar, what slipped; the figures are those of ``build_year``."""

import pytest

from actionplans.models import ActionPlan
from tests.reports.build_year import PLANS, SHAHRIVAR, day, even_year, small_year
from tests.reports.shown import calendar_rows, late_plans, section, shown, texts
from tests.support import build

pytestmark = pytest.mark.django_db
HEAD = ["برنامه عمل", "وزن", "برنامه‌ای", "گزارش‌شده", "تأییدشده"]


def test_the_sum_behind_the_headline_stands_on_the_page_and_leads_to_the_plans(client):
    small_year()

    made = section(client.get(PLANS), "made")

    assert made.rows() == [
        HEAD,
        ["۱. برنامه یکم", "۶۰", "۶۰٫۰ ۶۰ × ۱۰۰٫۰", "۲۴٫۰ ۶۰ × ۴۰٫۰", "۹٫۰ ۶۰ × ۱۵٫۰"],
        ["۲. برنامه دوم", "۴۰", "۰٫۰ ۴۰ × ۰٫۰", "—", "—"],
        ["جمع", "۱۰۰", "۶۰٫۰", "۲۴٫۰", "۹٫۰"],
    ]
    assert made.links() == [
        ("برنامه یکم", "/progress/1403/plans/1/?as_of=1403-06-31"),
        ("برنامه دوم", "/progress/1403/plans/2/?as_of=1403-06-31"),
    ]


def test_shares_are_rounded_so_that_they_add_up_to_the_shown_sum(client):
    even_year(["33.33", "33.33", "33.34"], [50, 50, 50])

    made = section(client.get(PLANS), "made")

    assert [row[-1] for row in made.rows()] == [
        "تأییدشده", "۱۶٫۷ ۳۳٫۳۳ × ۵۰٫۰", "۱۶٫۶ ۳۳٫۳۳ × ۵۰٫۰", "۱۶٫۷ ۳۳٫۳۴ × ۵۰٫۰", "۵۰٫۰",
    ]  # fmt: skip


def test_the_curve_and_its_table_end_at_the_day(client):
    small_year()

    curve = section(client.get(SHAHRIVAR), "scurve")

    assert curve.rows()[1:] == [
        ["فروردین", "۰٫۰", "—", "—"],
        ["اردیبهشت", "۰٫۰", "—", "—"],
        ["خرداد", "۳۰٫۰", "۱۲٫۰", "۹٫۰"],
        ["تیر", "۳۰٫۰", "۲۴٫۰", "—"],
        ["مرداد", "۳۰٫۰", "—", "—"],
        ["شهریور", "۶۰٫۰", "—", "—"],
        *[[month, "۱۰۰٫۰", "—", "—"] for month in ["مهر", "آبان", "آذر", "دی", "بهمن", "اسفند"]],
    ]
    lines = curve.all("polyline")
    assert [len(line.attributes["points"].split()) for line in lines] == [13, 2, 1]
    assert texts(curve, "li") == ["پیشرفت تأییدشده", "گزارش‌شده", "برنامه‌ای"]
    assert "پیشرفت تأییدشده" in curve.one("svg", role="img").attributes["aria-label"]


def test_equal_reported_line_is_not_drawn(client):
    even_year(["100"], [50])
    build.entry(ActionPlan.objects.get().activities.get(), 20, day(3, 31), verified=20)

    assert texts(section(client.get(f"/en{SHAHRIVAR}"), "scurve"), "li") == ["Done and verified", "Planned"]


def test_a_day_inside_a_month_has_its_own_point(client):
    build.entry(small_year().works, 0, day(1, 31))

    curve = section(client.get("/progress/1403/?as_of=1403-03-05"), "scurve")

    assert curve.rows()[2:5] == [
        ["اردیبهشت", "۰٫۰", "—", "—"],
        ["۵ خرداد ۱۴۰۳", "۱۵٫۰", "۱۲٫۰", "۹٫۰"],
        ["خرداد", "۳۰٫۰", "—", "—"],
    ]


@pytest.mark.parametrize("prefix", ["", "/en"])
def test_the_curve_runs_from_left_to_right_in_both_languages(client, prefix):
    small_year()

    curve = section(client.get(f"{prefix}{SHAHRIVAR}"), "scurve")

    line = curve.all("polyline")[0].attributes["points"].split()
    assert (line[0], line[-1]) == ("0.0,100.0", "100.0,0.0")


def test_a_card_says_status_lead_bar_and_what_is_due(client):
    small_year()

    cards = calendar_rows(client.get(PLANS))

    assert [card.one("span", class_="st").text for card in cards] == ["در انتظار تأیید", "شروع‌نشده"]
    assert [card.one("summary").one("small").text for card in cards] == [
        "سررسید گذشته (۱۱۴ روز): کار پیوسته",
        "سررسید بعدی: فعالیت آزمایشی 1، ۱۰ مهر",
    ]
    assert texts(cards[0].one(class_="lane-end"), "p")[-1].endswith(": شرکت میزبان")


def test_what_slipped_names_the_newest_obstacle_that_counts(client):
    made = small_year()

    response = client.get(PLANS)

    [late] = late_plans(response)
    assert late == (
        "۱. برنامه یکم پیشرفت ۱۵٫۰٪ در انتظار تأیید آخرین تأیید: ۵ خرداد ۱۴۰۳. با احتساب گزارش‌های تأییدنشده: ۴۰٫۰٪. "
        "مانع: نماینده معرفی نشد. اقدام اصلاحی: دو نشست دیگر گزارش ۳۱ تیر"
    )
    assert (
        "گزارش ۳۱ تیر",
        f"/progress/1403/plans/1/history/?as_of=1403-06-31#entry-{made.waiting.pk}",
    ) in section(response, "slipped").links()


def test_an_english_page_tells_the_reason_in_english_or_says_that_it_is_in_persian(client):
    made = small_year()
    build.entry(made.works, 80, day(6, 31), obstacle="بودجه نرسید.", obstacle_en="No budget.", corrective_action="نامه")

    [late] = late_plans(client.get(f"/en{PLANS}"))

    assert late.endswith("No budget. Corrective action: نامه (in Persian) report dated 21 September 2024")


def test_an_obstacle_of_a_returned_report_or_of_a_later_day_is_not_told(client):
    made = small_year()
    build.verification(made.waiting, "returned", reason="نادرست")
    build.entry(made.works, 85, day(7, 5), obstacle="پس از تاریخ صفحه")

    slipped = section(client.get(PLANS), "slipped")

    assert "نماینده معرفی نشد" not in slipped.text
    assert "پس از تاریخ صفحه" not in slipped.text
    assert "No reason was recorded." in section(client.get(f"/en{PLANS}"), "slipped").text


def test_the_ruler_leads_to_the_month_ends_that_have_come(client, monkeypatch):
    small_year()
    monkeypatch.setattr("persian.jalali.today", lambda: day(6, 31))

    page = shown(client.get("/progress/1403/plans/"))

    ruler = page.one("ol", class_="ruler")
    assert ruler.links() == [
        (month, f"/progress/1403/plans/?as_of=1403-{number:02d}-31")
        for number, month in enumerate(["فروردین", "اردیبهشت", "خرداد", "تیر", "مرداد", "شهریور"], 1)
    ]
    assert ruler.one("a", **{"aria-current": "date"}).text == "شهریور"
    assert [node.text for node in ruler.all("span")] == ["مهر", "آبان", "آذر", "دی", "بهمن", "اسفند"]


def test_a_stopped_plan_says_by_which_decision_and_keeps_its_values(client):
    made = small_year()
    stop = build.adopted_decision(build.agenda_item(build.meeting(2, held_on=day(4, 10), state="published")))
    ActionPlan.objects.filter(pk=made.one.pk).update(
        state=ActionPlan.State.STOPPED, stopped_by=stop, stopped_on=day(4, 10)
    )

    page = shown(client.get(PLANS))

    card = page.one(id="plans").all("details")[0]
    assert card.one("span", class_="st").text == "متوقف"
    assert card.links()[0] == ("مصوبه شورا", "/council/decisions/1403-02-01/")
    assert page.one(id="made").rows()[1][2:] == ["۶۰٫۰ ۶۰ × ۱۰۰٫۰", "۱۲٫۰ ۶۰ × ۲۰٫۰", "۹٫۰ ۶۰ × ۱۵٫۰"]
    assert page.one(id="slipped").links()[1] == ("مصوبه شورا", "/council/decisions/1403-02-01/")
    assert page.one(id="slipped").one("q").text == stop.text
