"""The home page, the list of years."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from council.models import Meeting, ProgramYear, Section
from persian.jalali import format_day
from tests import build
from tests.reports.build_year import small_year
from tests.reports.shown import section, sections, shown

pytestmark = pytest.mark.django_db


def test_the_home_page_shows_this_years_figure_plans_decisions_and_years(client):
    build.year(1402, state=ProgramYear.State.CLOSED)
    small_year()

    response = client.get("/")

    page = shown(response)
    assert page.one("h1").text == "خوشه آزمایشی"
    figure = page.one("section", id="figures")
    assert figure.one("p", class_="answer__fig").text == "۹٫۰ درصد از کار سال انجام شده است"
    assert figure.links()[-1][1] == "/progress/1403/plans/#made"
    assert sections(response) == ["figures", "plans", "decisions", "join", "years"]
    assert page.one("section", id="years").links()[1:] == [("۱۴۰۲", "/progress/1402/"), ("۱۴۰۳", "/progress/1403/")]
    plans = page.one("section", id="plans")
    assert plans.one("p", class_="sec__note").text == "دو برنامه عقب‌تر از برنامه زمانی."
    assert [node.text for node in plans.all("li")] == [
        "۱. برنامه یکم عقب‌تر از برنامه", "۲. برنامه دوم عقب‌تر از برنامه",
    ]  # fmt: skip
    assert ("مصوبه ۱۴۰۳/۰۱-۰۱", "/council/decisions/1403-01-01/") in page.one("section", id="decisions").links()


def test_a_running_year_comes_before_a_newer_planned_one(client):
    small_year()
    build.year(1404, state=ProgramYear.State.PLANNING, reported_plan_count=5)

    assert shown(client.get("/")).one("li", class_="here").one("h3").text == "۱۴۰۳"


def test_reported_facts_alone_are_shown_with_their_source_and_no_figure(client):
    build.cluster(reported_section_count=3)
    build.year(state=ProgramYear.State.PLANNING, reported_plan_count=9)
    build.adopted_decision()

    response = client.get("/")

    page = shown(response)
    assert page.all("span", class_="fig__val") == []
    assert page.one("p", class_="lead").text.startswith("نُه برنامه عمل به گزارش منبع برای سال ۱۴۰۳. منبع: خبر ۳۲۰۷۵")
    assert section(response, "sections").one("p").text == (
        "خوشه در ۳ بخش مرتبط با یکدیگر فعالیت می‌کند که هر کدام می‌تواند بازار تازه‌ای بگشاید. منبع: خبر ۳۲۰۷۵ هنوز "
        "نامی برای آن‌ها وارد نشده است."
    )
    assert page.all(class_="sample") == []


def test_sample_sections_are_marked_and_set_apart_from_the_source(client):
    build.cluster(reported_section_count=3)
    Section.objects.create(order=1, name="نرم‌افزار", name_en="Software", market="صنایع", is_sample=True)

    page = shown(client.get("/en/"))

    part = page.one(id="sections")
    assert len(page.all(class_="sample")) == 1
    assert part.one("li").text == "Software صنایع"
    assert part.one("li").one("bdi", lang="fa").text == "صنایع"
    assert "does not name the sectors, so the names below are sample data" in part.text


def test_the_next_meeting_is_the_first_that_the_council_is_called_to(client):
    small_year()
    today = timezone.localdate()
    for number, (days, state) in enumerate([(-9, "called"), (3, "draft"), (20, "called"), (9, "called")], 2):
        build.meeting(number, held_on=today + dt.timedelta(days=days), state=Meeting.State(state), place="سالن")

    part = section(client.get("/"), "decisions")

    assert part.all("p")[0].text == f"نشست آینده: {format_day(today + dt.timedelta(days=9))}، سالن"
    assert part.all("p")[0].links()[0][1] == "/council/meetings/1403-05/"


def test_an_empty_portal_answers(client):
    answers = [client.get(address) for address in ("/", "/en/", "/progress/", "/en/progress/")]

    assert [answer.status_code for answer in answers] == [200, 200, 200, 200]
    assert shown(answers[2]).one("div", class_="empty").one("h2").text == "هنوز سال برنامه‌ای ثبت نشده است"


def test_the_list_of_years_begins_with_the_newest(client):
    build.year(1402, state=ProgramYear.State.CLOSED)
    build.year(1403, reported_plan_count=9)

    years = shown(client.get(reverse("reports:progress_index"))).one("ol", class_="grid")

    assert [card.text for card in years.all("li")] == [
        "سال سوم سال ۱۴۰۳ در حال اجرا نُه برنامه عمل به گزارش منبع",
        "سال دوم سال ۱۴۰۲ پایان‌یافته",
    ]
    assert years.links() == [("سال ۱۴۰۳", "/progress/1403/"), ("سال ۱۴۰۲", "/progress/1402/")]
