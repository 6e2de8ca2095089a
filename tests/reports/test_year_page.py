"""The yearly progress page: the figures are those worked out by hand in ``build_year``."""

import datetime as dt

import pytest

from actionplans.models import ActionPlan, Activity
from council.models import ProgramYear
from tests.reports.build_year import KHORDAD, PLANS, SHAHRIVAR, at, day, even_year, small_year
from tests.reports.shown import bar_of, plain, section, sections, shown, texts
from tests.support import build

pytestmark = pytest.mark.django_db


def test_headline(client):
    small_year()

    answer = section(client.get(SHAHRIVAR), "headline")

    assert texts(answer, "p") == [
        "در انتظار تأیید", "پیشرفت ۹٫۰٪", "آخرین تأیید: ۵ خرداد ۱۴۰۳", "با احتساب گزارش‌های تأییدنشده: ۲۴٫۰٪.",
    ]  # fmt: skip
    assert answer.links() == [("آخرین تأیید", "#method")]
    assert bar_of(answer.one(class_="meter")) == {"track": "100%", "pending": "24%", "fill": "9%"}


def test_late_row_gives_its_reason(client):
    build.entry(small_year().milestone, 0, verified=0)

    assert texts(section(client.get(SHAHRIVAR), "plans"), "li", class_="plan") == [
        "۱. برنامه یکم پیشرفت ۱۵٫۰٪ مورد انتظار ۱۰۰٪ عقب‌تر از برنامه شامل ۱ فعالیت از ۲ فعالیت. نماینده معرفی نشد.",
        "۲. برنامه دوم شروع‌نشده",
    ]


def test_order_of_plans(client):
    build.year(state="closed")
    even_year(["20"] * 5, [45, 35, 30, 100, 20])

    running, closed = (section(client.get(f"/en{url}"), "plans") for url in (SHAHRIVAR, "/progress/1403/"))

    assert [row[0] for row in texts(running, "li", class_="plan")] == list("35214")
    assert running.one(class_="status-counts").text == "1 completed 1 on track 1 at risk 2 behind schedule"
    assert [row[0] for row in texts(closed, "li", class_="plan")] == list("41235")


def test_a_list_shows_the_short_title_and_the_plans_own_page_the_full_one(client):
    ActionPlan.objects.filter(pk=small_year().one.pk).update(short_title="یکم")

    names = [section(client.get(path), "plans").all("bdi")[0].text for path in ("/", PLANS, f"/en{PLANS}")]

    assert names == ["یکم", "یکم", "Plan one"]
    assert shown(client.get("/progress/1403/plans/1/")).one("h1").text == "برنامه یکم"


def test_the_months_lead_to_their_last_day(client):
    small_year()

    months = section(client.get(SHAHRIVAR), "months")

    assert months.one("a", **{"aria-current": "date"}).text == "شهریور"
    assert months.links()[0] == ("فروردین", "/progress/1403/?as_of=1403-01-31")


def test_english_months_are_labelled_by_their_true_last_day(client):
    small_year()

    chart = section(client.get(f"/en{SHAHRIVAR}"), "scurve")

    assert texts(chart, "text", class_="month") == ["20 Jun", "21 Sep", "20 Dec", "20 Mar"]
    assert chart.rows()[1][0] == "19 April 2024"


@pytest.mark.parametrize(
    "path", ["/", "/progress/", "/progress/compare/", "/progress/1403/plans/", "/progress/1403/plans/1/"]
)
def test_closed_year_has_final_words(client, path):
    build.year(state="closed")
    even_year(["50", "50"], [97, 85])

    text = shown(client.get(f"/en{path}")).one("main").text.lower()

    assert [words for words in ("in progress", "on track", "at risk") if words in text] == []
    assert "no verified final report" in text or "closed" in text


def test_on_its_last_day_a_year_is_still_in_progress(client, monkeypatch):
    even_year(["50", "50"], [97, 85])
    for activity, percent in zip(Activity.objects.order_by("plan__number"), (97, 85), strict=True):
        build.entry(activity, percent, day(12, 30), verified=percent)
    after = shown(client.get("/en/progress/1403/"))
    monkeypatch.setattr("persian.jalali.today", lambda: day(12, 30))
    during = shown(client.get("/en/progress/1403/"))

    assert [(page.one(class_="lead").text, texts(page.one(id="slipped"), class_="st")) for page in (during, after)] == [
        ("Third year of the programme. In progress.", ["At risk", "At risk"]),
        ("Third year of the programme. Ended, not yet closed.", ["At risk", "At risk"]),
    ]


def test_of_many_decisions_the_newest_are_shown_and_the_source_of_the_year_stays_known(client):
    build.year(reported_plan_count=9)
    small_year()
    item = build.agenda_item(build.meeting(2, held_on=day(6, 1), state="published"))
    for number in range(1, 15):
        build.adopted_decision(item, text=f"مصوبه {number}", source=None, snapshot={"electors": []})

    page = shown(client.get("/progress/1403/"))

    shown_decisions = page.one("section", id="decisions").all("li")
    assert [row.one("blockquote").text for row in shown_decisions] == ["مصوبه 14", "مصوبه 13", "مصوبه 12"]
    assert page.one("details", id="method").links()[0] == ("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source")


def test_the_year_goes_back_in_time(client):
    small_year()

    answer = section(client.get(KHORDAD), "figures")

    assert "طبق برنامه پیشرفت ۹٫۰٪، مورد انتظار ۱۵٫۰٪" in plain(answer.text)


def test_the_page_says_how_much_of_it_was_not_known_on_its_day(client):
    small_year()

    known = {address: shown(client.get(address)).one("p", id="known").text for address in (KHORDAD, SHAHRIVAR)}

    assert known == {
        KHORDAD: "ارقام تا ۵ خرداد ۱۴۰۳، بر اساس اطلاعات فعلی. یک گزارش منظورشده در این ارقام، بعد از این "
        "تاریخ ثبت یا تأیید شده است.",
        SHAHRIVAR: "ارقام تا ۳۱ شهریور ۱۴۰۳، بر اساس اطلاعات فعلی.",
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
    draft = page.one(id="plans").all("details")[2]
    assert draft.one("span", class_="chip").text == "پیش‌نویس"
    assert draft.all("rect") == []
    assert year.one("section", id="plans").all("li", class_="plan")[2].text == "۳. پیش‌نویس سوم پیش‌نویس"
    assert len(page.one(id="made").rows()) == 4


def test_blocks_of_rooms_to_come_are_left_out(client):
    small_year()

    assert sections(client.get(SHAHRIVAR)) == ["plans", "scurve", "decisions"]
    assert sections(client.get(PLANS)) == ["slipped", "gantt"]


def test_every_place_of_the_page_that_others_point_to_leads_on(client):
    """Printed reports and other sites hold these addresses."""
    small_year()

    page = shown(client.get(SHAHRIVAR))

    places = {node.attributes["id"]: node for node in page.all() if "id" in node.attributes}
    assert places.keys() >= {
        "figures", "scurve", "plans", "gantt", "slipped", "decisions", "made", "badge", "downloads", "method", "known",
        "asof", "months",
    }  # fmt: skip
    assert places["gantt"].attributes["href"] == PLANS


def test_an_approved_year_in_planning_is_not_rolled_up_before(client):
    build.year(state=ProgramYear.State.PLANNING)
    small_year()

    response = client.get(SHAHRIVAR)

    assert sections(response) == ["plans", "decisions"]
    assert section(response, "plans").all("p")[0].text == (
        "شورا ۲ برنامه را تصویب کرده است. پیشرفت کل سال هنوز نمایش داده نمی‌شود."
    )
    assert sections(client.get(PLANS)) == ["slipped", "gantt"]


def test_a_year_known_from_a_source_alone_says_that_the_titles_are_not_in_it(client):
    build.year(state=ProgramYear.State.PLANNING, reported_plan_count=9)
    build.adopted_decision(build.agenda_item(build.meeting(1, state="published", source=build.source())))

    response = client.get("/progress/1403/")

    notice = shown(response).one("div", class_="notice")
    assert notice.one("h2").text == ("نُه برنامه عمل تصویب شده است؛ عنوان آن‌ها در منبع نیامده است. منبع: خبر ۳۲۰۷۵")
    assert notice.links() == [("منبع: خبر ۳۲۰۷۵", "/council/meetings/1403-01/#source")]
    assert sections(response) == ["decisions"]


def test_a_year_without_anything_says_what_will_appear(client, time_machine):
    build.year(1402, state=ProgramYear.State.PLANNING)
    time_machine.move_to("2023-04-10T09:00Z")

    response = client.get("/en/progress/1402/")

    notice = shown(response).one("div", class_="notice")
    assert notice.text == (
        "No action plans have been published for this year yet. "
        "Plans appear here as soon as the steering council approves them."
    )
    assert sections(response) == []


def test_an_unknown_year_is_not_found_in_the_language_of_the_address(client):
    build.year()

    answers = {address: client.get(address) for address in ("/progress/1399/", "/en/progress/1399/")}

    assert {address: answer.status_code for address, answer in answers.items()} == dict.fromkeys(answers, 404)
    assert [shown(answer).one("h1").text for answer in answers.values()] == ["صفحه پیدا نشد", "Page not found"]
    assert client.get(f"/progress/{10**30}/").status_code == 404


def test_a_running_year_counts_up_to_today(client, monkeypatch):
    small_year()
    monkeypatch.setattr("persian.jalali.today", lambda: day(3, 5))

    assert "مورد انتظار ۱۵٫۰" in section(client.get("/progress/1403/"), "figures").text


def test_an_english_page_marks_what_exists_in_persian_only(client):
    small_year()

    page = shown(client.get(f"/en{SHAHRIVAR}"))

    names = [name.one("bdi") for name in page.one("section", id="plans").all("p", class_="plan-name")]
    assert [(name.text, name.attributes.get("lang")) for name in names] == [("Plan one", None), ("برنامه دوم", "fa")]
    assert shown(client.get(f"/en{PLANS}")).one("p", class_="lead").text == (
        "Awaiting verification: 9.0% done. Last verified 25 May 2024. 24.0% including unverified reports. "
        "Figures as of 21 September 2024."
    )


@pytest.mark.parametrize(("path", "row"), [("/", "plan-name"), (SHAHRIVAR, "plan-name"), (PLANS, "fold")])
def test_sample_plans_have_the_banner_and_are_labelled_only_beside_a_real_one(client, path, row):
    def marks():
        rows = [one for one in section(client.get(path), "plans").all(class_=row) if one.all("bdi")]
        return [texts(one, class_="mark") for one in rows]

    made = small_year(is_sample=True)
    assert len(shown(client.get(path)).all(class_="sample")) == 1
    assert marks() == [[], []]

    ActionPlan.objects.filter(pk=made.two.pk).update(is_sample=False)
    assert marks() == [["نمونه"], []]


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
    assert section(response, "headline").text == "شروع‌نشده گزارشی ثبت نشده است"


def test_a_report_that_was_recorded_later_is_counted_in_the_note(client):
    made = small_year()
    build.entry(made.later, 10, day(6, 30), recorded_at=at(day(8, 1)))

    assert "یک گزارش منظورشده در این ارقام" in shown(client.get(SHAHRIVAR)).one("p", id="known").text
