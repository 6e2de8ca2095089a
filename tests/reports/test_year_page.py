"""The yearly progress page: the figures are those worked out by hand in ``build_year``."""

import datetime as dt

import pytest

from council.models import ProgramYear
from tests import build
from tests.reports.build_year import KHORDAD, PLANS, SHAHRIVAR, at, day, even_year, small_year
from tests.reports.shown import section, sections, shown

pytestmark = pytest.mark.django_db


def test_the_answer_is_the_verified_figure_of_the_day_and_who_verified_it(client):
    small_year()

    answer = section(client.get(SHAHRIVAR), "figures")

    assert answer.one("p", class_="answer__fig").text == "۹٫۰ درصد از کار سال انجام شده است"
    assert answer.one("p", class_="answer__who").text == "به تأیید مشاور-ناظر فنی، تا ۳۱ شهریور ۱۴۰۳"
    assert [node.text for node in answer.one("p", class_="trio").all("span")] == [
        "طبق برنامه باید ۶۰٫۰", "گزارش‌شده ۲۴٫۰",
    ]  # fmt: skip
    assert answer.links() == [("مشاور-ناظر فنی", "#method"), ("این رقم چگونه محاسبه می‌شود؟", f"{PLANS}#made")]


def test_the_plans_stand_once_the_furthest_behind_first_with_reason_and_share(client):
    made = small_year()

    plans = section(client.get(SHAHRIVAR), "plans")

    assert [node.text for node in plans.all("li", class_="rank")] == [
        "۱. برنامه یکم عقب‌تر از برنامه ۱۵٫۰ درصد تأییدشده سهم از سال: ۹٫۰ از ۶۰ نماینده معرفی نشد. (گزارش ۳۱ تیر)",
        "۲. برنامه دوم شروع‌نشده — درصد تأییدشده سهم از سال: — از ۴۰",
    ]
    assert plans.one("p", class_="rank--sum").text == "جمع سهم‌ها ۹٫۰ از ۱۰۰"
    assert ("گزارش ۳۱ تیر", f"/progress/1403/plans/1/?as_of=1403-06-31#entry-{made.waiting.pk}") in plans.links()
    bar = plans.all("svg", class_="bar")[0]
    assert [(node.attributes["class"], node.attributes.get("width")) for node in bar.all("rect")] == [
        ("b-track", "100%"), ("b-rep", "40.0%"), ("b-ver", "15.0%"), ("b-plan", "3"),
    ]  # fmt: skip


def test_of_many_plans_a_telephone_shows_three_and_folds_the_others(client):
    even_year(["20"] * 5, [10, 50, 30, 100, 20])

    plans = section(client.get(SHAHRIVAR), "plans")

    first, rest = plans.all("ol")
    assert [node.text[0] for node in first.all("h3")] == ["۱", "۵", "۳"]
    assert [node.text[0] for node in rest.all("h3")] == ["۲", "۴"]
    assert plans.one("summary").text == ("دو برنامه دیگر یک برنامه طبق برنامه زمانی و یک برنامه پایان‌یافته")


def test_the_months_run_downwards_and_lead_to_their_last_day(client):
    small_year()

    months = section(client.get(SHAHRIVAR), "months")

    rows = months.one("tbody").all("tr")
    assert [row.text for row in rows[2:7]] == [
        "خرداد ۹٫۰ ۳۰٫۰", "تیر ۹٫۰ ۳۰٫۰", "مرداد ۹٫۰ ۳۰٫۰", "شهریور ۹٫۰ ۶۰٫۰", "مهر — ۱۰۰٫۰",
    ]  # fmt: skip
    assert months.one("caption").text.startswith("از خرداد عقب‌تر از برنامه.")
    assert months.one("a", **{"aria-current": "date"}).text == "شهریور"
    assert months.links()[0] == ("فروردین", "/progress/1403/?as_of=1403-01-31")


def test_the_decisions_of_the_year_lead_to_decision_minutes_and_source(client):
    small_year()

    rows = section(client.get(SHAHRIVAR), "decisions").one("ul", class_="rows")

    assert rows.links() == [
        ("مصوبه ۱۴۰۳/۰۱-۰۱", "/council/decisions/1403-01-01/"),
        ("صورت‌جلسه شماره ۱", "/council/meetings/1403-01/"),
        ("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source"),
    ]


def test_of_many_decisions_the_newest_are_shown_and_the_source_of_the_year_stays_known(client):
    build.year(reported_plan_count=9)
    small_year()
    item = build.agenda_item(build.meeting(2, held_on=day(6, 1), state="published"))
    for number in range(1, 15):
        build.adopted_decision(item, text=f"مصوبه {number}", source=None, snapshot={"electors": []})

    page = shown(client.get("/progress/1403/"))

    shown_decisions = page.one("section", id="decisions").one("ul", class_="rows").all("li")
    assert [row.all("p")[0].text for row in shown_decisions] == ["مصوبه 14", "مصوبه 13", "مصوبه 12"]
    assert page.one("details", id="method").links()[0] == ("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source")


def test_the_year_goes_back_in_time(client):
    small_year()

    answer = section(client.get(KHORDAD), "figures")

    assert "تا ۵ خرداد ۱۴۰۳" in answer.text
    assert answer.one("p", class_="trio").text.startswith("طبق برنامه باید ۱۵٫۰ گزارش‌شده ۱۲٫۰")


def test_the_page_says_how_much_of_it_was_not_known_on_its_day(client):
    small_year()

    known = {address: shown(client.get(address)).one("p", id="known").text for address in (KHORDAD, SHAHRIVAR)}

    assert known == {
        KHORDAD: "ارقام ۵ خرداد ۱۴۰۳، بر پایه دانسته‌های امروز. یک گزارش که در این ارقام به شمار آمده، پس از این "
        "تاریخ ثبت یا تأیید شده است.",
        SHAHRIVAR: "ارقام ۳۱ شهریور ۱۴۰۳، بر پایه دانسته‌های امروز.",
    }


def test_without_a_day_the_page_is_about_the_last_day_of_a_year_that_is_over(client):
    small_year()

    page = shown(client.get("/progress/1403/"))

    assert page.one("input", id="as_of").attributes["value"] == "۱۴۰۳-۱۲-۳۰"
    assert ("برنامه یکم", "/progress/1403/plans/1/") in page.one("section", id="plans").links()


def test_a_plan_that_is_not_approved_is_hidden_from_the_public_and_marked_for_staff(client, facilitator):
    small_year()
    build.plan(3, title="پیش‌نویس سوم")

    paths = ["/progress/1403/", "/progress/1403/plans/"]
    public = "".join(client.get(path).text for path in paths)
    client.force_login(facilitator)
    year, page = (shown(client.get(path)) for path in paths)

    assert "پیش‌نویس سوم" not in public
    draft = page.one("section", id="plans").all("li", class_="plan")[2]
    assert draft.one("span", class_="chip").text == "پیش‌نویس"
    assert draft.all("svg", class_="bar") == []
    assert year.one("section", id="plans").all("li", class_="rank")[2].text == "۳. پیش‌نویس سوم پیش‌نویس"
    assert len(page.one("section", id="made").rows()) == 4


def test_blocks_of_rooms_to_come_are_left_out(client):
    small_year()

    assert sections(client.get(SHAHRIVAR)) == ["figures", "plans", "decisions", "months"]
    assert sections(client.get(PLANS)) == ["made", "slipped", "gantt", "scurve", "plans"]


def test_every_place_of_the_page_that_others_point_to_leads_on(client):
    """Printed reports and other sites hold these addresses."""
    small_year()

    page = shown(client.get(SHAHRIVAR))

    places = {node.attributes["id"]: node for node in page.all() if "id" in node.attributes}
    assert places.keys() >= {
        "figures", "scurve", "plans", "gantt", "slipped", "decisions", "made", "badge", "downloads", "method", "known",
        "asof",
    }  # fmt: skip
    for name in ("scurve", "gantt", "slipped"):
        assert places[name].attributes["href"] == f"/progress/1403/plans/?as_of=1403-06-31#{name}"


def test_an_approved_year_in_planning_is_not_rolled_up_before(client):
    build.year(state=ProgramYear.State.PLANNING)
    small_year()

    response = client.get(SHAHRIVAR)

    assert sections(response) == ["plans", "decisions"]
    assert section(response, "plans").one("p", class_="sec__note").text == (
        "خود سال هنوز تصویب نشده است؛ پس هر برنامه جداگانه و بدون جمع سال نشان داده می‌شود."
    )
    assert sections(client.get(PLANS)) == ["slipped", "gantt", "plans"]


def test_a_year_known_from_a_source_alone_says_that_the_titles_are_not_in_it(client):
    build.year(state=ProgramYear.State.PLANNING, reported_plan_count=9)
    build.adopted_decision(build.agenda_item(build.meeting(1, state="published", source=build.source())))

    response = client.get("/progress/1403/")

    notice = shown(response).one("div", class_="notice")
    assert notice.one("h2").text == ("نُه برنامه عمل تصویب شده است؛ عنوان آن‌ها در منبع نیامده است. منبع: خبر ۳۲۰۷۵")
    assert notice.links() == [("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source")]
    assert sections(response) == ["decisions"]


def test_a_year_without_anything_says_what_will_appear(client):
    build.year(1402, state=ProgramYear.State.PLANNING)

    response = client.get("/en/progress/1402/")

    notice = shown(response).one("div", class_="notice")
    assert notice.text == (
        "No action plans have been published for this year yet. "
        "Plans appear here as soon as the steering council approves them."
    )
    assert sections(response) == ["decisions"]


def test_an_unknown_year_is_not_found_in_the_language_of_the_address(client):
    build.year()

    answers = {address: client.get(address) for address in ("/progress/1399/", "/en/progress/1399/")}

    assert {address: answer.status_code for address, answer in answers.items()} == dict.fromkeys(answers, 404)
    assert [shown(answer).one("h1").text for answer in answers.values()] == ["صفحه پیدا نشد", "Page not found"]
    assert client.get(f"/progress/{10**30}/").status_code == 404


def test_a_running_year_counts_up_to_today(client, monkeypatch):
    small_year()
    monkeypatch.setattr("persian.jalali.today", lambda: day(3, 5))

    assert "تا ۵ خرداد ۱۴۰۳" in section(client.get("/progress/1403/"), "figures").text


def test_an_english_page_marks_what_exists_in_persian_only(client):
    small_year()

    page = shown(client.get(f"/en{SHAHRIVAR}"))

    names = [card.one("h3").one("bdi") for card in page.one("section", id="plans").all("li", class_="rank")]
    assert [(name.text, name.attributes.get("lang")) for name in names] == [("Plan one", None), ("برنامه دوم", "fa")]
    assert shown(client.get(f"/en{PLANS}")).one("p", class_="lead").text == (
        "By 21 September 2024, the technical supervisor had verified 9.0% of the year’s work, against a planned "
        "60.0%. Of two action plans, one is behind schedule and one has not started."
    )


def test_sample_marks_stand_exactly_where_sample_rows_are_shown(client):
    small_year(is_sample=True)

    for path, wanted in [(SHAHRIVAR, {"figures", "plans"}), (PLANS, {"made", "slipped", "gantt", "scurve", "plans"})]:
        page = shown(client.get(path))
        assert len(page.all(class_="sample")) == 1
        assert {part.attributes["id"] for part in page.all("section") if part.all("span", class_="mark")} == wanted


def test_facts_bear_no_sample_mark(client):
    small_year()

    page = shown(client.get(SHAHRIVAR))

    assert page.all(class_="sample") == []
    assert [node.text for node in page.all("span", class_="mark")] == []


def test_the_first_day_of_a_year_to_come_has_no_figures_behind_it(client, monkeypatch):
    small_year()
    monkeypatch.setattr("persian.jalali.today", lambda: dt.date(2024, 1, 1))

    response = client.get("/progress/1403/")

    assert response.status_code == 200
    assert section(response, "months").one("table").links() == [("۱ فروردین", "/progress/1403/?as_of=1403-01-01")]


def test_a_report_that_was_recorded_later_is_counted_in_the_note(client):
    made = small_year()
    build.entry(made.later, 10, day(6, 30), recorded_at=at(day(8, 1)))

    assert "یک گزارش که در این ارقام به شمار آمده" in shown(client.get(SHAHRIVAR)).one("p", id="known").text
