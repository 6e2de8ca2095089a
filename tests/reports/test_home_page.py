"""The home page, the list of years."""

import datetime as dt

import pytest
from django.urls import reverse
from django.utils import timezone

from council.models import Meeting, ProgramYear, Section
from council.services.modules import switch_modules
from persian.jalali import format_day
from tests.market import build_cases, build_needs
from tests.members import build_firms
from tests.reports.build_courses import ended
from tests.reports.build_year import day, small_year
from tests.reports.shown import section, sections, shown, texts
from tests.support import build
from tests.support.images import home_picture
from tests.trainings import build_jobs

pytestmark = pytest.mark.django_db


def test_headline_purpose_and_picture_are_the_clusters_own(client):
    build.cluster(headline="با هم می‌سازیم", headline_en="Together", purpose="کاشی میبد", purpose_en="Tiles of Meybod")
    picture = home_picture()

    hero = shown(client.get("/en/")).one(class_="hero")

    assert (hero.one("h1").text, hero.one(class_="lead").text) == ("Together", "Tiles of Meybod")
    assert hero.one("img").attributes["src"] == f"/en/images/{picture.pk}/"


def test_key_figures_without_data_are_left_out(client):
    made = small_year()
    assert shown(client.get("/en/")).all(class_="figures") == []

    build_firms.firm()
    funding = build.funding(made.one, approved=3_000_000, pledged=3_000_000, decision=made.decision)
    build.payment(funding, 2_500_000)

    assert texts(shown(client.get("/en/")).one(class_="figures"), "li") == [
        "1 member firm", "2.5 million rials of budget paid from one partner in 2024/25", "2 approved plans in 2024/25",
    ]  # fmt: skip


def test_open_requests_are_listed_by_closing_date_and_no_others(client):
    build.cluster()
    for title, days in [("دیرتر", 9), ("زودتر", 3), ("گذشته", -1)]:
        build_needs.need(title=title, ends_in=dt.timedelta(days=days))

    response = client.get("/")

    assert texts(section(response, "requests"), "a", class_="title") == ["زودتر", "دیرتر"]
    assert sections(response) == ["join", "open", "requests", "decisions"]


def test_a_running_year_comes_before_a_newer_planned_one(client):
    small_year()
    build.year(1404, state=ProgramYear.State.PLANNING, reported_plan_count=5)

    assert shown(client.get("/")).one(id="h-plans").text == "پیشرفت سال ۱۴۰۳"


def test_reported_facts_alone_are_shown_with_their_source_and_no_figure(client):
    build.cluster(reported_section_count=3)
    build.year(state=ProgramYear.State.PLANNING, reported_plan_count=9)
    build.adopted_decision()

    response = client.get("/")

    page = shown(response)
    assert page.all(class_="figure") == []
    assert page.one(id="plans").one("h3").text == (
        "نُه برنامه عمل تصویب شده است؛ عنوان آن‌ها در منبع نیامده است. منبع: خبر ۳۲۰۷۵"
    )
    assert section(response, "sections").one("p").text == (
        "خوشه در ۳ بخش مرتبط با یکدیگر فعالیت می‌کند که هر کدام می‌تواند بازار جدیدی ایجاد کند. منبع: خبر ۳۲۰۷۵ هنوز "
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

    part = section(client.get("/"), "next-meeting")

    assert part.text == f"جلسه بعدی: {format_day(today + dt.timedelta(days=9))}، سالن"
    assert part.links()[0][1] == "/council/meetings/1403-05/"


def test_an_empty_portal_answers(client):
    answers = [client.get(address) for address in ("/", "/en/", "/progress/", "/en/progress/")]

    assert [answer.status_code for answer in answers] == [200, 200, 200, 200]
    assert shown(answers[2]).one("div", class_="empty").one("h2").text == "هنوز سال برنامه‌ای ثبت نشده است"


def test_the_list_of_years_begins_with_the_newest(client):
    build.year(1402, state=ProgramYear.State.CLOSED)
    build.year(1403, reported_plan_count=9)

    years = shown(client.get(reverse("reports:progress_index"))).one(class_="plans--years").one("ol")

    assert [card.text for card in years.all("li")] == [
        "۱۴۰۳ سال ۳، به پایان رسیده و هنوز بسته نشده است نُه برنامه عمل به گزارش منبع",
        "۱۴۰۲ سال ۲، پایان‌یافته",
    ]
    assert years.links() == [("۱۴۰۳", "/progress/1403/"), ("۱۴۰۲", "/progress/1402/")]


def test_no_button_to_an_empty_page(client):
    build.year()
    links = {url for _text, url in shown(client.get("/")).one("main").links()}
    assert links
    assert links <= {"/members/register/", "/council/institutions/host/"}
    build_firms.firm()
    assert "/members/" in dict(section(client.get("/"), "join").links()).values()


def test_purchases_on_home_and_their_year(client):
    build.year()
    build.year(1404)
    build_firms.firm()
    for number in range(5):
        build_cases.row(decided_on=build.APPROVAL_DAY, buyer_name=f"Buyer {number}")
    for url in ("/en/", "/en/progress/1403/"):
        text = section(client.get(url), "purchases").text
        assert "5 of 5 recorded purchases went outside the province" in text
        assert "Not all purchases are recorded" not in text
    for url in ("/en/progress/1404/", "/en/progress/1403/?as_of=1403-06-31"):
        assert "recorded purchases" not in client.get(url).text


def test_main_button_opens_the_year_until_a_survey_is_published(client):
    def button():
        return shown(client.get("/en/")).one(class_="hero").one(class_="actions").links()[0]

    ended(small_year().one, day(4, 20), 1)
    assert button() == ("Progress in 2024/25", "/en/progress/1403/")

    for _number in range(5):
        build_firms.firm_return()
    assert button() == ("See the results", "/en/results/")


@pytest.mark.parametrize(
    ("module", "listing", "other", "table"),
    [("market", "requests", "jobs", "market_need"), ("jobs", "jobs", "requests", "trainings_vacancy")],
)
def test_list_of_a_module_that_is_off_is_not_read(client, django_assert_max_num_queries, module, listing, other, table):
    build.cluster()
    build_needs.need()
    build_jobs.vacancy()
    switch_modules(choices={module: False})

    with django_assert_max_num_queries(20) as queries:
        found = sections(client.get("/"))

    assert listing not in found
    assert other in found
    assert not any(f'"{table}"."title"' in query["sql"] for query in queries)
