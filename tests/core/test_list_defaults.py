"""What an admin list shows when it is opened."""

import datetime as dt

import pytest
from django.contrib.admin import site
from lxml import html

from persian.jalali import today, year_bounds, year_of
from reports.models import NewsItem
from tests.council.build_council import proposal
from tests.support import build

pytestmark = pytest.mark.django_db
TASKS, NEWS = "/en/admin/council/actionitem/", "/en/admin/reports/newsitem/"
TOOLS = "//*[@id='changelist-search' or @id='changelist-filter' or contains(@class, 'list-tabs')]"
# Their rows have no state and belong to no year, or they are one a year.
TIMELESS = {
    "auth.Group", "council.Cluster", "council.CouncilRule", "council.Institution", "council.MailRule",
    "council.SeatElection", "council.Section", "council.SitePage", "council.Statement", "dues.FeeSchedule",
    "market.CaseFigures", "market.CaseReason", "members.Capability", "members.ReviewReason", "post.SetAside",
    "search.PortalPage", "trainings.Learner",
}  # fmt: skip


def add_tasks(*, open_ones, cancelled):
    meeting = build.meeting(held_on=dt.date(2024, 5, 1))
    for index in range(open_ones):
        build.action_item(meeting, text=f"Open {index}")
    for index in range(cancelled):
        build.action_item(meeting, text=f"Cancelled {index}", state="cancelled", closed_on=today(), closing_note="Moot")


def add_news(years_ago, amount):
    day = year_bounds(year_of(today()) - years_ago)[0]
    for index in range(amount):
        NewsItem.objects.create(title=f"News {index}", text="Text", date=day)


@pytest.fixture
def count(staff_client):
    return lambda url: staff_client.get(url).context["cl"].result_count


@pytest.fixture
def page(staff_client):
    return lambda url: html.fromstring(staff_client.get(url).text)


def test_every_list_has_a_default(rf):
    request = rf.get("/")
    request.user = build.user(is_staff=True, is_superuser=True)
    without = set()
    for model, one in site._registry.items():
        listed = one.get_changelist_instance(request)
        has_open_tab = listed.tab_spec and listed.tab_spec.default != "all"
        has_state = any(field.name == "state" for field in model._meta.fields)
        has_year = any(getattr(spec, "path", "") for spec in one.list_filter)
        if not (one.opens_on_all or has_open_tab or (has_year and not has_state) or hasattr(one, "list_screen")):
            without.add(model._meta.label)
    assert without == TIMELESS


def test_open_states_exist():
    lists = [one for one in site._registry.values() if one.open_states]
    assert lists
    for one in lists:
        assert set(one.open_states) < set(dict(one.opts.get_field("state").flatchoices)), one


def test_opens_on_open_rows_of_past_years(count):
    add_tasks(open_ones=2, cancelled=8)
    assert count(TASKS) == 2
    assert count(TASKS + "?state__exact=all") == 10
    assert count(TASKS + "?state__exact=cancelled") == 8


def test_without_open_rows_shows_closed_ones(count):
    add_tasks(open_ones=0, cancelled=10)
    assert count(TASKS) == 10


def test_search_and_saved_filter_cover_all_rows(count, page):
    add_tasks(open_ones=2, cancelled=8)
    (search,) = page(TASKS).xpath("//form[@id='changelist-search']")
    assert search.form_values() == [("q", "")]
    assert count(TASKS + "?q=Cancelled") == 8
    assert count(TASKS + "?meeting__held_on_year=1403") == 10


def test_bulk_action_names_the_default(page):
    add_tasks(open_ones=2, cancelled=8)
    assert page(TASKS).xpath("//form[@id='changelist-form']/@action") == [TASKS + "?state__exact=open"]


def test_news_open_on_all_years(count):
    add_news(0, 3)
    add_news(1, 7)
    assert count(NEWS) == 10


def test_meetings_and_decisions_open_on_all_newest_first(staff_client):
    days = [dt.date(2024, 5, 20 - index) for index in range(10)]
    meetings = [build.meeting(held_on=day, state="held" if day.day % 2 else "published") for day in days]
    decisions = [proposal(meeting, state="proposed" if meeting.is_open else "withdrawn") for meeting in meetings]
    assert list(staff_client.get("/admin/council/meeting/").context["cl"].result_list) == meetings
    assert list(staff_client.get("/admin/council/decision/").context["cl"].result_list) == decisions


@pytest.fixture
def yearly_news(monkeypatch):
    monkeypatch.setattr(site.get_model_admin(NewsItem), "opens_on_all", False)


def test_stateless_rows_open_on_current_year(count, page, yearly_news):
    add_news(0, 3)
    add_news(1, 7)
    (all_years,) = page(NEWS).xpath("//a[contains(@href, 'date_year=all')][normalize-space()='All']/@href")
    assert count(NEWS) == 3
    assert count(NEWS + all_years) == 10


def test_empty_year_gives_way_to_the_latest(count, yearly_news):
    add_news(1, 4)
    add_news(2, 6)
    assert count(NEWS) == 4


def test_nine_rows_have_no_filters(count, page):
    add_tasks(open_ones=2, cancelled=7)
    assert count(TASKS) == 9
    assert page(TASKS).xpath(TOOLS) == []


def test_short_list_obeys_its_url(count, page, yearly_news):
    add_news(0, 1)
    add_news(1, 2)
    last_year = f"{NEWS}?date_year={year_of(today()) - 1}"
    assert count(NEWS) == 3
    assert count(last_year) == 2
    assert page(last_year).xpath("//*[@id='changelist-filter']//a[contains(@href, 'date_year=all')]")


def test_missing_page_gives_way_to_the_first(count, monkeypatch):
    monkeypatch.setattr(site.get_model_admin(NewsItem), "list_per_page", 2)
    add_news(0, 4)
    assert count(NEWS + "?p=3&q=News") == 4
