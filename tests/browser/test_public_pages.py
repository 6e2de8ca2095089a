"""The public pages in a real browser: narrow and wide, light and dark, both languages, by keyboard, on paper."""

import re

import pytest

from actionplans.models import ActionPlan
from council.models import ProgramYear, Section, Statement
from search.indexing import refresh_entries
from tests.market import build_findings
from tests.reports.build_year import day, evidence, small_year
from tests.support import build

pytestmark = pytest.mark.release
FIGURES = ["/", "/progress/", "/progress/1403/?as_of=1403-06-31", "/progress/1403/plans/1/?as_of=1403-06-31"]
PLANS, MONEY = "/progress/1403/plans/?as_of=1403-06-31", "/progress/1403/money/"
HISTORY = "/progress/1403/plans/1/history/"
COUNCIL = ["/council/", "/council/meetings/", "/council/meetings/1403-01/", "/council/decisions/",
           "/council/decisions/1403-01-01/", "/council/institutions/host/"]  # fmt: skip
FOUND = ["/progress/compare/", "/results/", "/search/?q=برنامه"]
REFUSED = ["/progress/1403/?as_of=1403-13-01", "/progress/1399/"]
TABLES_ON_PAPER = """async () => {
    await document.fonts.ready
    const room = card => card.clientWidth - 2 * parseFloat(getComputedStyle(card).paddingLeft)
    return [...document.querySelectorAll('#money .tbl')].map(table => ({
        fits: table.offsetWidth <= room(table.parentElement),
        sum: table.tFoot && getComputedStyle(table.tFoot).display}))
}"""


@pytest.fixture
def year(facilitator, supervisor):
    """The small year, with everything on its pages that they can show."""
    build.cluster(reported_section_count=3)
    made = small_year(facilitator=facilitator, supervisor=supervisor, is_sample=True)
    build.year(1402, state=ProgramYear.State.CLOSED)
    made.meeting.source = made.decision.source
    made.meeting.save()
    Statement.objects.create(
        source=made.decision.source, order=1, topic="handover", speaker="مهدی چنانی", text="سپردن امور به شبکه فراگیر"
    )
    section = Section.objects.create(order=1, name="نرم‌افزار و خدمات دیجیتال", market="صنایع استان", is_sample=True)
    made.one.sections.add(section)
    made.one.partners.add(build.institution("tvto", "اداره کل فنی و حرفه‌ای"))
    build.indicator(made.one, title="بنگاه‌های ثبت‌شده", target=60)
    evidence(made.verified, facilitator, is_public=True, caption="صورت‌جلسه میز خرید مشترک")
    build.seat("مینا ناظری", "supervisor", user=supervisor, is_voting=False)
    long = "دسترسی شرکت‌های بومی به خریدهای دولتی و شرکت‌های بزرگ استان"
    ActionPlan.objects.filter(pk=made.one.pk).update(title=long, objective=long, from_source="statement handover")
    later = build.adopted_decision(build.agenda_item(build.meeting(2, held_on=day(6, 1), state="published")))
    made.works.weight, made.milestone.weight = 40, 60
    made.works.save()
    made.milestone.save()
    build.approve(made.one, later)
    ActionPlan.objects.filter(pk=made.two.pk).update(state="stopped", stopped_by=later, stopped_on=day(6, 1))
    refresh_entries()
    return made


def test_the_pages_are_right(look_over, year):
    look_over(*FIGURES, public=True, widths=(360, 768, 1280))
    look_over(PLANS, MONEY, HISTORY, *COUNCIL, *FOUND, public=True)
    look_over(*REFUSED, public=True, forgive="the server responded with a status of 4")


def test_a_visitor_goes_back_in_time_and_follows_a_figure_without_script(visit, year):
    page = visit(script=False).page
    page.goto("/")
    page.click("#all-plans")
    page.click("#months > summary")
    page.get_by_role("link", name="خرداد", exact=True).click()
    assert "as_of=1403-03-31" in page.url
    assert "آخرین تأیید: ۵ خرداد ۱۴۰۳" in page.locator("#figures").inner_text()

    page.fill("#as_of", "۱۴۰۳/۰۳/۰۵")
    page.keyboard.press("Enter")
    assert "۹٫۰" in page.inner_text("#headline")
    page.locator("#plans .title").first.click()
    assert "۱۵٫۰" in page.inner_text("#headline")
    page.click("#activity-1 a[href*='history']")

    entry = page.locator(f"#entry-{year.verified.pk}")
    entry.wait_for()
    assert page.url.endswith("history/?as_of=1403-03-05#activity-1")
    assert "مینا ناظری، مشاور-ناظر فنی" in entry.inner_text()
    page.locator("#story").get_by_role("link", name="مصوبه").first.click()
    assert "۱۴۰۳/۰۱-۰۱" in page.title()


def test_two_screens_of_a_telephone_say_how_far_and_what_it_cost(visit, year):
    build.funding(year.one, approved=5, pledged=5, decision=year.decision, institution=year.one.lead)
    page = visit(width=360, height=800).page
    page.goto("/progress/1403/?as_of=1403-06-31")

    answers = {
        "#headline .answer-figures": "۷٫۲",
        "#headline .note": "آخرین تأیید",
        "#plans .plan-why": "با احتساب گزارش‌های تأییدنشده",
        "#paid": "۵\n\nریال بودجه مصوب",
        "#paid .note": "پرداختی ثبت نشده است",
    }
    for place, words in answers.items():
        box = page.locator(place).first
        assert words in box.inner_text(), place
        assert box.bounding_box()["y"] < 1600, place


def test_the_keyboard_reaches_the_content_the_day_and_the_months(visit, year):
    page = visit().page
    page.goto(PLANS)

    page.keyboard.press("Tab")
    assert page.evaluate("document.activeElement.className") == "skip"
    page.keyboard.press("Enter")
    seen = []
    for _ in range(30):  # the tabs and the calendar come first
        page.keyboard.press("Tab")
        seen.append(page.evaluate("document.activeElement.id || document.activeElement.textContent.trim()"))

    assert seen[seen.index("as_of") :][:4] == ["as_of", "نمایش", "فروردین", "اردیبهشت"]


def test_the_chart_has_a_name_a_description_and_a_table_with_its_numbers(visit, year):
    page = visit().page
    page.goto(f"{PLANS}#scurve")  # an older link, which leads to the year's page
    page.wait_for_url("**/progress/1403/?as_of=1403-06-31#scurve")

    description = page.locator("#scurve [role=img]").get_attribute("aria-label")
    page.click("#months > summary")
    khordad, tir = (page.locator("#scurve tbody tr").nth(month).locator("td").all_inner_texts() for month in (2, 3))

    assert "جدول" in description
    assert re.findall(r"[۰-۹]+٫[۰-۹]", description) == []
    assert [khordad[2], tir[1]] == ["۹٫۰", "۲۴٫۰"]


@pytest.mark.parametrize(("prefix", "first_is_right"), [("", True), ("/en", False)])
def test_calendars_follow_the_text_and_the_curve_runs_left_to_right(visit, year, prefix, first_is_right):
    page = visit().page
    page.goto(f"{prefix}{PLANS}#asof")

    places = {
        "ruler": [page.locator(".ruler li").nth(at).bounding_box()["x"] for at in (0, 11)],
        "months": [page.locator(".calendar .months > span").nth(at).bounding_box()["x"] for at in (0, 11)],
    }
    page.goto(f"{prefix}/progress/1403/")
    places["curve"] = [page.locator(".plot .month").nth(at).bounding_box()["x"] for at in (0, 3)]

    assert {name: first > last for name, (first, last) in places.items()} == {
        "ruler": first_is_right,
        "months": first_is_right,
        "curve": False,
    }


def test_on_paper_the_tables_stay_and_the_controls_go(visit, year, no_horizontal_scroll):
    page = visit(width=800, dark=True).page
    page.goto(PLANS)

    page.emulate_media(media="print")

    assert [page.locator(part).first.is_visible() for part in (".asof form", ".nav")] == [False] * 2
    assert [page.locator(part).is_visible() for part in (".sample", "#made table", ".calendar")] == [True] * 3
    assert page.evaluate("getComputedStyle(document.body).backgroundColor") == "rgb(255, 255, 255)"
    no_horizontal_scroll(page)


def test_the_year_is_printed_with_its_chart_and_without_buttons(visit, year):
    page = visit(width=688).page
    page.goto("/progress/1403/")

    page.emulate_media(media="print")

    assert (
        page.locator(".btn:visible, summary:visible, nav:visible").all_inner_texts()
        == page.locator(".banner summary").all_inner_texts()
    )
    assert [page.locator(part).is_visible() for part in ("#scurve .plot", "#headline", ".plans")] == [True] * 3
    assert len(re.findall(rb"/Type /Page\b", page.pdf(format="A4"))) <= 2
    page.goto("/progress/1403/plans/1/")
    assert len(re.findall(rb"/Type /Page\b", page.pdf(format="A4"))) == 1


def test_on_a_sheet_of_a4_no_column_of_money_is_cut_off_and_a_sum_stands_once(visit, year):
    rials = 33_200_000_000
    funding = build.funding(year.one, approved=rials, pledged=rials, decision=year.decision, institution=year.one.lead)
    build.payment(funding, rials)
    page = visit(width=688).page  # 210 mm without the margins
    page.emulate_media(media="print")

    for path in (HISTORY, f"/en{HISTORY}"):
        page.goto(path)
        budget, payments = page.evaluate(TABLES_ON_PAPER)
        assert budget == {"fits": True, "sum": "table-row-group"}, path
        assert payments["fits"], path
    assert fitting_on_a_tablet(page) == [True, True]


def test_on_a_sheet_of_a4_the_state_of_a_finding_is_not_cut_off(visit, groups):
    section = Section.objects.create(order=1, name="محتوا", name_en="Content, education and online business")
    build_findings.closed(section=section)
    page = visit(width=688).page
    page.emulate_media(media="print")

    page.goto("/en/market/findings/")

    state = page.locator("#list .st").bounding_box()
    assert state["x"] + state["width"] <= 688


def fitting_on_a_tablet(page):
    page.emulate_media(media="screen")
    page.set_viewport_size({"width": 768, "height": 900})
    return [table["fits"] for table in page.evaluate(TABLES_ON_PAPER)]


def test_an_address_of_a_report_opens_the_fold_that_holds_it(visit, year):
    """Released links name the plan's page, which passes them on to its history."""
    page = visit(width=360, height=800).page
    for place in (f"entry-{year.verified.pk}", "badge-html", "as_of"):
        page.goto("/")
        page.goto(f"/progress/1403/plans/1/#{place}", wait_until="commit")
        page.wait_for_url(f"**/history/#{place}")
        page.wait_for_function("place => document.getElementById(place).checkVisibility()", arg=place)
        assert 0 <= page.locator(f"#{place}").bounding_box()["y"] < 800, place
