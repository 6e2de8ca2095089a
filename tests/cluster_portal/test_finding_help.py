"""A clerk reaches a guide from the page that she is on, or by searching for its subject."""

import re
from pathlib import Path

import pytest
from django.urls import reverse
from django.utils import translation
from lxml import html

from cluster_portal.help import PAGES
from cluster_portal.help_search import KEYWORDS, search_guides
from cluster_portal.menu.guides import GUIDES
from cluster_portal.menu.items import Position
from cluster_portal.menu.table import GROUPS
from core import modules
from core.hosting import LAUNCHED
from tests.support import build
from tests.support.addresses import named_addresses

pytestmark = pytest.mark.django_db

ENTRIES = [entry for group in GROUPS for entry in group.entries]


def switch_on(*keys):
    cluster = build.cluster()
    cluster.modules = modules.all_off() | dict.fromkeys(keys, True)
    cluster.save()


def guides_in(response, area):
    links = html.fromstring(response.text).xpath(f"//*[@id='{area}']//a/@href")
    return re.findall(r"/admin/help/(\w+)/", " ".join(links))


def found(query, language="fa"):
    with translation.override(language):
        return [match.name for match in search_guides(query)]


def test_every_sidebar_entry_has_a_guide_that_exists():
    assert {entry.pages[0].view for entry in ENTRIES} - set(GUIDES) == set()
    assert {*GUIDES.values(), *KEYWORDS} - set(PAGES) == set()
    assert set(GUIDES) - set(named_addresses()) == set()


def test_every_tab_of_the_sidebar_links_to_its_guide(client, staff, supervisor, administrator, monkeypatch):
    monkeypatch.setenv(LAUNCHED, "1")
    switch_on(*modules.registered())
    staff.groups.add(*supervisor.groups.all(), *administrator.groups.all())
    client.force_login(staff)
    expected = {
        page.view: [GUIDES.get(page.view, GUIDES[entry.pages[0].view])]
        for entry in ENTRIES
        for page in entry.pages
        if page.position is Position.TAB
    }

    assert {view: guides_in(client.get(reverse(view), follow=True), "nav-sidebar") for view in expected} == expected


@pytest.mark.parametrize(
    ("view", "guides"),
    [
        ("admin:members_reviewreason_add", ["applications"]),  # its entry's
        ("admin:council_councilrule_add", ["decisions"]),  # its list's
        ("admin:actionplans_actionplan_add", ["planning"]),  # its own
        ("admin:setup", ["setup"]),
        ("admin:ending", ["ending"]),  # its template extends that of the setup
        ("admin:index", []),
    ],
)
def test_a_screen_outside_the_menu_has_the_nearest_guide(client, staff, view, guides):
    build.year()
    client.force_login(staff)

    assert guides_in(client.get(reverse(view)), "nav-sidebar") == guides


def test_no_page_stays_on_while_its_guide_is_off():
    guides = {page.view: GUIDES[entry.pages[0].view] for entry in ENTRIES for page in entry.pages} | GUIDES

    for view, guide in guides.items():
        assert set(modules.owners("help_pages", guide)) <= set(modules.owners("urls", view)), view


def test_the_index_lists_the_guides_of_the_modules_in_use(client, facilitator):
    switch_on("dues")
    client.force_login(facilitator)
    hidden = {"ideas", "market", "handover", "jobs", "surveys"}

    assert guides_in(client.get("/admin/help/"), "content") == [name for name in PAGES if name not in hidden]


@pytest.mark.parametrize(
    ("language", "query", "guide"),
    [
        ("fa", "حد نصاب", "decisions"),
        ("fa", "حدنصاب", "decisions"),
        ("fa", "ادغام", "members"),
        ("fa", "بستن سال", "closing"),
        ("fa", "«سال» بستن؟", "closing"),
        ("fa", "صورتجلسه", "minutes"),
        ("fa", "پشتيبان", "backups"),  # with an Arabic yeh
        ("fa", "اصلاح برنامه", "changes"),
        ("en", "QUORUM (", "decisions"),
        ("fa", "کامپیوتر جدید", "backups"),
        ("fa", "چطور عضو اضافه کنم؟", "members"),
        ("en", "how do I add a member", "members"),
        ("en", "quorums", "decisions"),
        ("en", "backup", "backups"),
        ("en", "amendment", "changes"),
        ("fa", "ثبت با تأخیر", "slips"),
        ("fa", "لغو ورود اطلاعات", "slips"),
        ("fa", "حذف اطلاعات شخص", "users"),
        ("fa", "نگهداری اطلاعات", "users"),
        ("fa", "موارد نیازمند بررسی", "status"),
        ("fa", "حجم فایل", "navigation"),
    ],
)
def test_the_guide_about_a_subject_comes_first(language, query, guide):
    assert found(query, language)[0] == guide


@pytest.mark.parametrize("query", [".*", "href", "uorum", "quorum zebra"])
def test_punctuation_markup_and_partial_matches_find_nothing(query):
    assert found(query, "en") == []


@pytest.mark.parametrize(
    ("query", "texts", "guides"),
    [
        ("zebra fish", {"year": "zebrafish"}, ["year"]),
        ("zebra fish", {"year": "zebra&nbsp;fish", "setup": "fish zebra"}, ["year", "setup"]),
        ("fish zebra", {"year": "<h2>zebra</h2>fish", "setup": "zebra fish"}, ["year", "setup"]),
    ],
)
def test_compounds_are_found_and_phrases_and_headings_rank_first(monkeypatch, query, texts, guides):
    monkeypatch.setattr("cluster_portal.help_search.render_to_string", lambda name: texts.get(Path(name).stem, ""))

    assert found(query, "en") == guides


@pytest.mark.parametrize("key", ["dues", "handover", "ideas", "jobs", "market", "surveys"])
def test_search_leaves_out_a_module_that_is_off(key):
    with translation.override("fa"):
        title = str(PAGES[key])
    switch_on(key)
    assert found(title)[0] == key

    switch_on()

    assert key not in found(title)


def test_the_search_page_names_the_guide_and_its_section(client, facilitator):
    client.force_login(facilitator)

    page = client.get("/en/admin/find/", {"q": "quorum"})

    assert guides_in(page, "content")[0] == "decisions"
    assert "Quorum and majority" in page.text


def test_a_guide_alone_counts_as_a_result(client, facilitator):
    client.force_login(facilitator)

    assert "No results" in client.get("/en/admin/find/", {"q": "zebra"}).text
    assert "No results" not in client.get("/en/admin/find/", {"q": "casting vote"}).text


@pytest.mark.parametrize("query", ["plan 3", "q"])
def test_a_numbered_record_or_one_letter_finds_no_guide(client, facilitator, query):
    client.force_login(facilitator)

    assert guides_in(client.get("/en/admin/find/", {"q": query}), "content") == []


def test_everyday_queries_lead_to_the_right_guide():
    switch_on(*modules.all_off())

    assert "applications" in found("new member", "en")[:3]
    assert "users" in found("چطور رمزم را عوض کنم")[:3]
