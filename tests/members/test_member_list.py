"""The members list, and through it the layout that every admin list shares."""

import datetime as dt
from urllib.parse import urlencode

import pytest
from django.contrib import admin
from lxml import html

from core.admin.table import Table
from members.admin import FirmAdmin
from tests.members.build_firms import firm, section
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("long_lists")]
LIST = "/en/admin/members/firm/"
NAMES = "//tbody//th/a"
TABS = "//nav[contains(@class, 'list-tabs')]/a"
EXPIRED = dt.date(2020, 1, 1)


@pytest.fixture
def get(client, staff):
    client.force_login(staff)
    return lambda query="", path=LIST: html.fromstring(client.get(path + query).text)


@pytest.fixture
def firms():
    firm("Arvand", tracking_code="ZZZZ-ZZZZ-ZZZZ")
    firm("Bastan", confirmed_until=EXPIRED)
    firm("Karun", state="suspended", city="دزفول")
    firm("Sahel", state="rejected")


def texts(page, path):
    return [" ".join(" ".join(element.itertext()).split()) for element in page.xpath(path)]


def link(page, label):
    return page.xpath("//main//a[normalize-space()=$label or @aria-label=$label]/@href", label=label)[0]


def test_opens_on_current_members(get, firms):
    page = get()
    assert texts(page, NAMES) == ["Arvand", "Bastan", "Karun"]
    assert texts(page, TABS) == ["Current 3", "Applicants 0", "Former 0", "Rejected 1", "All 4"]
    assert texts(page, "//*[@class='meta']") == ["3 members in 2 cities"]


def test_row_has_five_columns(get):
    sectors = [section(name=key, name_en=key, order=order) for order, key in enumerate(["web", "data"], 1)]
    firm("<i>Arvand", sections=sectors, contact_person="<b>Reza", contact_phone="09161234567")
    assert texts(get(), "//tbody/tr/*") == [
        "<i>Arvand Ahvaz · Small",
        "Active",
        "web +1",
        "<b>Reza 09161234567",
        "1 Apr 2024",
    ]


def test_status_sorts_exceptions_first(get, firms):
    page = get(link(get(), "Status"))
    assert texts(page, "//tbody/tr/td[1]") == ["Suspended", "Profile out of date", "Active"]


def test_names_sort_in_readers_language(get):
    firm("پارس", name_en="Zagros")
    firm("تابان", name_en="eTaban")
    assert texts(get(), NAMES) == ["eTaban", "Zagros"]
    assert texts(get(link(get(), "Name")), NAMES) == ["Zagros", "eTaban"]
    assert texts(get("?o=0", "/admin/members/firm/"), NAMES) == ["پارس", "تابان"]


def test_empty_search_names_other_tabs(get, firms):
    (search,) = get("?tab=current").xpath("//form[@id='changelist-search']")
    page = get("?" + urlencode(dict(search.form_values()) | {"q": "Sahel"}))
    assert texts(page, "//main//h2") == ["Nothing under Current matches “Sahel”"]
    assert texts(get(link(page, "1 match under Rejected")), NAMES) == ["Sahel"]


def test_clearing_keeps_the_tab(get, firms):
    assert link(get("?tab=former&q=x&size__exact=small"), "Clear search and filters") == "?tab=former"


def test_counts_follow_filters(get, firms):
    page = get(link(get(), "Dezful"))
    assert texts(page, TABS) == ["Current 1", "Applicants 0", "Former 0", "Rejected 0", "All 1"]
    assert link(page, "Remove the “city” filter") == "?tab=current"


def test_released_parameters_still_work(get, firms):
    assert texts(get("?state__exact=rejected"), NAMES) == ["Sahel"]
    assert texts(get("?o=-2"), NAMES) == ["Karun", "Arvand", "Bastan"]
    assert texts(get("?o=6"), NAMES)[-1] == "Arvand"
    assert texts(get("?o=5"), NAMES) == ["Bastan", "Arvand", "Karun"]


def test_saved_filter_covers_all_tabs(get, firms):
    assert "Sahel" in texts(get("?size__exact=small"), NAMES)
    assert "Sahel" not in texts(get(link(get(), "Small")), NAMES)


def test_admin_search_leads_to_all_matches(get):
    for index in range(6):
        firm(f"Sahel {index}", state="rejected")
    (more,) = get("?q=Sahel", "/en/admin/find/").xpath("//main//a[contains(@href, 'firm/?q=')]/@href")
    assert len(texts(get(path=more), NAMES)) == 6


def test_sorts_by_value_without_heading(get, firms):
    assert texts(get(link(get(), "Profile confirmed until")), NAMES) == ["Bastan", "Arvand", "Karun"]


def test_export_follows_the_tab(client, get, firms):
    assert b"Sahel" not in client.get(link(get(), "Export (CSV)")).getvalue()
    assert b"Sahel" in client.get(LIST + "export/csv/").getvalue()


def test_pages_keep_the_tab(get, firms, monkeypatch):
    monkeypatch.setattr(FirmAdmin, "list_per_page", 3)
    page = get(link(get("?tab=all"), "Next"))
    assert texts(page, NAMES) == ["Sahel"]
    assert texts(page, "//main//footer") == ["4–4 of 4 Show all Previous Next"]


def test_sample_is_said_once(get):
    marks = "//main//*[@class='tag'] | //tbody//th/small"
    firm("Arvand", is_sample=True)
    assert texts(get(), marks) == ["Sample data", "Ahvaz · Small"]
    firm("Bastan")
    assert texts(get(), marks) == ["Ahvaz · Small · Sample", "Ahvaz · Small"]


def test_popup_rows_can_be_chosen(get):
    member = firm()
    assert get("?_popup=1").xpath("//@data-popup-opener") == [str(member.pk)]


def test_query_count(get, firms, django_assert_num_queries):
    get()
    with django_assert_num_queries(13):
        get()


def test_member_page_offers_next_step(get):
    page = get(f"{firm(confirmed_until=EXPIRED, is_listed=False).pk}/change/")
    assert texts(page, "//main//*[@class='btn primary']") == ["Confirm the details"]
    assert texts(page, "//main//*[@class='deletelink']") == [
        "Suspend membership",
        "End membership",
        "Delete: entered by mistake",
    ]
    assert "Confirmed until 1 Jan 2020" in page.text_content()


def test_choice_tabs_hide_empty_states(get):
    build.meeting(state="called")
    build.meeting(state="held")
    page = get("?state__exact=held", "/en/admin/council/meeting/")
    assert texts(page, TABS) == ["All 2", "Current 2", "Called 1", "Held 1"]
    assert texts(page, TABS + "[@aria-current]") == ["Held 1"]


def test_every_list_fits_five_columns(rf):
    request = rf.get("/")
    request.user = build.user(is_staff=True, is_superuser=True)
    uncounted = {"action_checkbox", "number", "shown_number", "shown_key"}
    tables = [Table(one.get_changelist_instance(request), request) for one in admin.site._registry.values()]
    assert tables
    assert [str(table.admin) for table in tables if len(set(table.shown) - uncounted) > 5] == []
