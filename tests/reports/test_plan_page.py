"""The page of one plan: its story, its sum, its reports with the supervisor's view, its evidence."""

import datetime as dt
from decimal import Decimal

import pytest

from actionplans.models import Baseline, BaselineActivity, IndicatorReading, Verification
from council.models import Seat
from reports.pages.units import unit_for
from tests import build
from tests.reports.build_year import at, day, evidence, small_year
from tests.reports.shown import bar_of, section, sections, shown, texts

pytestmark = pytest.mark.django_db
PAGE = "/progress/1403/plans/1/?as_of=1403-06-31"


def test_the_answer_is_the_verified_figure_and_who_verified_it(client, supervisor):
    build.seat("مینا ناظری", Seat.Role.SUPERVISOR, user=supervisor, is_voting=False)
    small_year(supervisor=supervisor)

    answer = section(client.get(PAGE), "figures")

    assert texts(answer, "p") == [
        "به‌روز نشده", "آخرین وضعیت: عقب‌تر از برنامه، در ۵ خرداد ۱۴۰۳.",
        "۱۵٫۰٪", "از کار برنامه انجام و تأیید شده است",
        "به تأیید مینا ناظری، مشاور-ناظر فنی، تا ۵ خرداد ۱۴۰۳",
    ]  # fmt: skip
    assert texts(answer, "li") == ["گزارش‌شده ۴۰٫۰٪", "برنامه‌ای تا ۱۰ خرداد ۱۴۰۳: ۵۰٫۰٪"]
    before = section(client.get("/progress/1403/plans/2/"), "figures")
    assert (before.all(class_="figure"), texts(before, class_="verdict-words")) == ([], ["هنوز موردی تأیید نشده است"])


def test_the_chart_is_in_view_below_its_finding(client):
    small_year()

    chart = section(client.get(PAGE), "curve")

    assert (chart.tag, chart.parent.parent.tag) == ("section", "main")
    assert chart.one("h2").text == "برای بعد از ۵ خرداد ۱۴۰۳ پیشرفتی تأیید نشده است"


def test_what_is_late_comes_with_its_newest_reason_what_weighs_most_first(client):
    made = small_year()
    build.entry(made.milestone, 0, verified=0)

    late = section(client.get(PAGE), "slipped")

    assert [row.text for row in late.all("li")] == [
        "۲. نقطه پایان دلیلی گزارش نشده است.",
        "۱. کار پیوسته به‌روز نشده موعد: ۱۰ خرداد نماینده معرفی نشد. اقدام اصلاحی: دو نشست دیگر گزارش ۳۱ تیر",
    ]
    assert late.links()[-1] == ("گزارش ۳۱ تیر", f"#entry-{made.waiting.pk}")
    assert shown(client.get("/progress/1403/plans/1/?as_of=1403-02-31")).all(id="slipped") == []


def test_the_plans_figure_is_the_sum_of_its_activities(client):
    made = small_year()

    part = section(client.get(PAGE), "activities")

    rows = [[cell.text for cell in row.one("summary").children if hasattr(cell, "tag")] for row in activities(part)]
    assert rows == [
        ["۱. کار پیوسته", "", "۳۰٫۰\u200f٪", "۱۵٫۰ از ۵۰", "به‌روز نشده"],
        ["۲. نقطه پایان", "", "—", "— از ۵۰"],
    ]
    assert part.one(id="made").text == "همه فعالیت‌ها ۱۵٫۰ از ۱۰۰"
    works = activities(part)[0]
    assert works.one("caption").text == "وزن ۵۰ · از ۱ خرداد تا ۱۰ خرداد دارای تأخیر"
    assert works.rows()[1:] == [
        ["برنامه‌ای", "۱۰۰٫۰", "۵۰٫۰ ۵۰ × ۱۰۰٫۰"],
        ["گزارش‌شده", "۸۰٫۰", "۴۰٫۰ ۵۰ × ۸۰٫۰"],
        ["تأییدشده", "۳۰٫۰", "۱۵٫۰ ۵۰ × ۳۰٫۰"],
    ]
    assert works.links() == [("۸۰٫۰", f"#entry-{made.waiting.pk}"), ("۳۰٫۰", f"#entry-{made.verified.pk}")]
    assert part.links()[-1] == ("سهم این برنامه در سال", "/progress/1403/?as_of=1403-06-31#made")


def activities(part):
    return [row for row in part.all("li") if row.attributes.get("id", "").startswith("activity-")]


def test_every_report_says_who_verified_or_returned_it_when_and_why(client, facilitator, supervisor):
    build.seat("مینا ناظری", Seat.Role.SUPERVISOR, user=supervisor, is_voting=False)
    made = small_year(facilitator=facilitator, supervisor=supervisor)

    page = shown(client.get(PAGE))

    reports = {
        entry.pk: page.one("li", id=f"entry-{entry.pk}") for entry in (made.returned, made.waiting, made.verified)
    }
    assert reports[made.returned.pk].text == (
        "۳۱ شهریور گزارش‌شده ۹۰٫۰ تأییدشده — برگشت‌خورده مینا ناظری، مشاور-ناظر فنی · ۲ مهر ۱۴۰۳ "
        "دلیل: سندی پیوست نشده است. ثبت: عامل توسعه خوشه، ۳۱ شهریور ۱۴۰۳"
    )
    assert reports[made.waiting.pk].text == (
        "۳۱ تیر گزارش‌شده ۸۰٫۰ تأییدشده — مانع: نماینده معرفی نشد. اقدام اصلاحی: دو نشست دیگر "
        "در انتظار بررسی ناظر ثبت: عامل توسعه خوشه، ۱ مرداد ۱۴۰۳"
    )
    assert reports[made.verified.pk].text == (
        "۵ خرداد گزارش‌شده ۴۰٫۰ تأییدشده ۳۰٫۰ دو جلسه برگزار شد. تأییدشده با ۳۰٫۰ مینا ناظری، مشاور-ناظر فنی · "
        "۲۰ خرداد ۱۴۰۳ دلیل: یک صورت‌جلسه پیوست نیست. ثبت: عامل توسعه خوشه، ۵ خرداد ۱۴۰۳"
    )
    assert [node.attributes["id"] for node in page.one("li", id="activity-1").all("li")] == [
        f"entry-{made.waiting.pk}", f"entry-{made.verified.pk}",
    ]  # fmt: skip


def test_nobody_without_a_seat_is_named(client, supervisor, facilitator):
    small_year(facilitator=facilitator, supervisor=supervisor)

    text = client.get(PAGE).content.decode()

    assert supervisor.full_name not in text
    assert facilitator.full_name not in text


def test_a_seat_names_its_holder_only_while_it_lasts(client, supervisor):
    build.seat("مینا ناظری", Seat.Role.SUPERVISOR, user=supervisor, valid_to=day(3, 31))
    small_year(supervisor=supervisor)

    reports = [row.text for row in section(client.get(PAGE), "activities").all("li") if "دلیل:" in row.text]

    assert ["مینا ناظری" in text for text in reports if text.startswith(("۳۱ شهریور", "۵ خرداد"))] == [True, False]


def test_reports_on_an_activity_that_was_dropped_stay(client):
    made = small_year()
    decision = build.adopted_decision(build.agenda_item(build.meeting(2, held_on=day(8, 1), state="published")))
    last = Baseline.objects.create(plan=made.one, version=2, weight=60, decision=decision, in_force_on=day(8, 1))
    BaselineActivity.objects.create(
        baseline=last, activity=made.milestone, title="نقطه پایان", weight=100, start=day(6, 31), finish=day(6, 31),
        profile="milestone",
    )  # fmt: skip

    part = section(client.get("/progress/1403/plans/1/"), "activities")

    assert [row.attributes["id"] for row in activities(part)] == ["activity-2"]
    assert part.one("li", id=f"entry-{made.verified.pk}").text.startswith("کار پیوسته ۵ خرداد ۱۴۰۳"[:15])


def test_evidence_shows_caption_and_hash_to_all_and_the_file_to_whom_it_is_released(client, facilitator):
    made = small_year(facilitator=facilitator)
    closed = evidence(made.verified, facilitator, caption="فهرست حضور", sha256="c" * 64)
    released = evidence(made.verified, facilitator, caption="صورت‌جلسه", is_public=True, sha256="d" * 64)

    report = section(client.get(PAGE), f"entry-{made.verified.pk}")
    client.force_login(facilitator)
    mine = section(client.get(PAGE), f"evidence-{closed.pk}")

    assert [report.one(id=f"evidence-{row.pk}").text for row in (closed, released)] == [
        f"مستندات: فهرست حضور (PDF · ۲۲۰ کیلوبایت · غیرعمومی) SHA-256 {'c' * 64}",
        f"مستندات: صورت‌جلسه (PDF · ۲۲۰ کیلوبایت) SHA-256 {'d' * 64}",
    ]
    assert report.links() == [("صورت‌جلسه", f"/files/{released.file_id}/")]
    assert mine.links() == [("فهرست حضور", f"/files/{closed.file_id}/")]


def test_indicators_show_start_target_and_readings(client, facilitator, supervisor):
    decision = build.adopted_decision()
    plan = build.plan(1, title="برنامه یکم")
    build.activity(plan)
    goal = build.indicator(plan, title="بنگاه‌ها", unit="بنگاه", target=Decimal(60), baseline_on=dt.date(2024, 3, 19))
    build.approve(plan, decision)
    first = IndicatorReading.objects.create(
        indicator=goal, as_of=day(5, 31), value=30, recorded_by=facilitator, recorded_at=at(day(8, 1))
    )
    Verification.objects.create(
        reading=first, verdict="verified", value=28, by=supervisor, at=at(day(8, 2)), reason="نه"
    )
    IndicatorReading.objects.create(
        indicator=goal, as_of=day(6, 30), value=47, recorded_by=facilitator, recorded_at=at(day(6, 30))
    )
    IndicatorReading.objects.create(
        indicator=goal, as_of=day(8, 1), value=52, recorded_by=facilitator, recorded_at=at(day(8, 1))
    )
    goal.target = 99  # the draft moves on, the baseline in force does not
    goal.save()

    part = section(client.get(PAGE), "indicators")

    row, *readings = part.one(class_="indicators").all("li")
    assert texts(row, "p")[:3] == [
        "امسال تاکنون ۲۸ از ۶۰ بنگاه",
        "برونداد، هرچه بیشتر، بهتر، مقدار پایه ۰ (۲۹ اسفند ۱۴۰۲)",
        "گزارش‌شده ۴۷ (۳۰ شهریور)",
    ]
    assert bar_of(row.one(class_="meter")) == {"track": "100%", "pending": "78.3%", "fill": "46.7%", "target": "100%"}
    assert [reading.text for reading in readings] == [
        "۵۲ · ۱ آبان ۱۴۰۳ در انتظار بررسی ناظر ثبت: عامل توسعه خوشه، ۱ آبان ۱۴۰۳",
        "۴۷ · ۳۰ شهریور ۱۴۰۳ در انتظار بررسی ناظر ثبت: عامل توسعه خوشه، ۳۰ شهریور ۱۴۰۳",
        "۳۰ · ۳۱ مرداد ۱۴۰۳ تأییدشده با ۲۸ مشاور-ناظر فنی · ۲ آبان ۱۴۰۳ دلیل: نه ثبت: عامل توسعه خوشه، ۱ آبان ۱۴۰۳",
    ]


@pytest.mark.parametrize(("direction", "is_met"), [("up", True), ("down", False)])
def test_exceeding_a_target_meets_it_only_if_higher_is_better(client, facilitator, supervisor, direction, is_met):
    build.activity(plan := build.plan(1))
    goal = build.indicator(plan, target=Decimal(60), baseline_value=70 - 70 * is_met, direction=direction)
    build.approve(plan)
    reading = IndicatorReading.objects.create(indicator=goal, as_of=day(5, 31), value=80, recorded_by=facilitator)
    Verification.objects.create(reading=reading, verdict="verified", value=80, by=supervisor)

    part = section(client.get(f"/en{PAGE}"), "indicators")

    assert (bar_of(part.one(class_="meter"))["target"], "Target met" in part.text) == ("75%", is_met)


def test_the_facts_lead_to_institutions_decision_and_minutes(client):
    made = small_year()
    made.one.partners.add(build.institution("tvto", "فنی و حرفه‌ای"))

    facts = shown(client.get(PAGE)).one("dl", class_="kv")

    assert facts.text == (
        "مسئول شرکت میزبان همکاران فنی و حرفه‌ای مرجع تصویب مصوبه ۱۴۰۳/۰۱-۰۱، صورت‌جلسه شماره ۱ "
        "برنامه مبنا نسخه ۱، لازم‌الاجرا از ۲۶ اردیبهشت ۱۴۰۳"
    )
    assert [address for _words, address in facts.links()] == [
        "/council/institutions/host/", "/council/institutions/tvto/", "/council/decisions/1403-01-01/",
        "/council/meetings/1403-01/",
    ]  # fmt: skip


def test_the_pages_of_a_year_are_linked_in_order_and_keep_the_day(client):
    small_year()

    rails = [
        shown(client.get(f"/progress/1403/plans/{number}/?as_of=1403-06-31")).one("nav", class_="tail")
        for number in (1, 2)
    ]

    assert [[address for _words, address in rail.links()] for rail in rails] == [
        ["/progress/1403/plans/2/?as_of=1403-06-31", "/progress/1403/?as_of=1403-06-31"],
        ["/progress/1403/plans/1/?as_of=1403-06-31", "/progress/1403/?as_of=1403-06-31"],
    ]


def test_a_plan_that_is_not_approved_is_there_for_who_may_read_drafts_only(client, council_member, firm_a):
    build.plan(1, title="پیش‌نویس")

    answers = {"anonymous": client.get("/progress/1403/plans/1/")}
    for name, person in (("firm", firm_a), ("member", council_member)):
        client.force_login(person)
        answers[name] = client.get("/progress/1403/plans/1/")

    assert {name: answer.status_code for name, answer in answers.items()} == {
        "anonymous": 404, "firm": 404, "member": 200,
    }  # fmt: skip
    assert sections(answers["member"]) == ["facts"]
    assert 'content="noindex"' in answers["member"].content.decode()
    assert "این برنامه هنوز تصویب نشده است" in answers["member"].content.decode()


@pytest.mark.parametrize("number", ["9", str(10**30)])
def test_an_unknown_plan_is_not_found(client, number):
    small_year()

    assert client.get(f"/progress/1403/plans/{number}/").status_code == 404


def test_a_long_list_of_reports_begins_with_the_newest_and_keeps_those_that_count(client, monkeypatch):
    monkeypatch.setattr("reports.plan_reading.REPORTS_SHOWN", 2)
    made = small_year()
    newest = f"entry-{build.entry(made.works, Decimal(85), day(7, 30)).pk}"

    few, every = (client.get(address) for address in (PAGE, "/progress/1403/plans/1/?reports=all"))

    assert reports(few) == {f"entry-{entry.pk}" for entry in (made.returned, made.waiting, made.verified)} | {newest}
    assert section(few, "entries").text.startswith("چهار گزارش.")
    assert len(reports(every)) == 4


def reports(response):
    return {row.attributes["id"] for row in shown(response).all("li") if row.attributes.get("id", "")[:6] == "entry-"}


def test_reports_that_are_left_out_can_be_asked_for(client, monkeypatch):
    monkeypatch.setattr("reports.plan_reading.REPORTS_SHOWN", 1)
    made = small_year()
    build.entry(made.milestone, Decimal(10), day(2, 30), returned="نادرست")

    page = client.get(PAGE)

    assert section(page, "entries").text.startswith(
        "نمایش ۳ گزارش از ۴ گزارش: آخرین گزارش‌ها و گزارش‌هایی که در ارقام این صفحه منظور شده‌اند."
    )
    assert ("همه گزارش‌ها", "/progress/1403/plans/1/?reports=all#entries") in section(page, "activities").links()


def test_the_english_page_falls_back_to_persian_texts_and_says_so(client):
    small_year()

    page = shown(client.get(f"/en{PAGE}"))

    assert page.one("h1").text == "Plan one"
    names = [row.one("h3").one("bdi") for row in activities(page)]
    assert [(name.text, name.attributes.get("lang")) for name in names] == [("کار پیوسته", "fa"), ("The end", None)]
    reasons = [
        node
        for node in page.one("section", id="activities").all("bdi", lang="fa")
        if node.parent.text.startswith("Reason:")
    ]
    assert [node.text for node in reasons] == ["یک صورت‌جلسه پیوست نیست.", "سندی پیوست نشده است."]


def test_a_plan_approved_in_the_year_before_links_to_that_years_minutes(client):
    meeting = build.meeting(5, year=build.year(1402), held_on=dt.date(2024, 3, 1), state="published")
    decision = build.adopted_decision(build.agenda_item(meeting))
    plan = build.plan(1, year=build.year(1403), weight=100)
    build.activity(plan, weight=100)
    build.approve(plan, decision)

    links = [address for _words, address in shown(client.get(PAGE)).links() if "/council/meetings/1" in address]

    assert links == ["/council/meetings/1402-05/"] * 2


def test_one_of_a_unit_is_singular_in_english(client):
    units = ["gaps", "people", "companies", "businesses", "courses", "percent", "billion rials", "bonus"]
    singular = ["gap", "person", "company", "business", "course", "percent", "billion rials", "bonus"]
    assert [unit_for(Decimal("1.0"), unit) for unit in units] == singular
    assert [unit_for(value, "gaps") for value in (None, Decimal(0), Decimal("1.5"))] == ["gaps"] * 3
    plan = build.plan(1, weight=100)
    build.activity(plan, weight=100)
    build.indicator(plan, unit_en="gaps", target=1)
    build.approve(plan, build.adopted_decision())

    assert "Target: 1 gap " in section(client.get(f"/en{PAGE}"), "indicators").text
