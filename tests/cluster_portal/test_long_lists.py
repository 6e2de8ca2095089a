"""Where the desk has more rows than a page holds, it reads those of the page, and each of the others can be reached."""

import re
from html import unescape

import pytest
from django.contrib import admin
from django.contrib.auth.models import Permission
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from accounts.registries.waiting import items_for
from actionplans.admin.desks import history
from core.admin import autocomplete, deletion
from core.admin.admin import ListedAdmin
from council.admin.meetings import MeetingAdmin
from council.domain.proposal_links import proposal_url
from council.models import Decision, Seat
from members.admin import returns
from members.admin.reviewing import views as reviewing
from members.views.directory.confirming import RUNG_AFTER
from persian.digits import localised
from persian.jalali import today
from tests.actionplans.build_ballots import by_mail
from tests.members import build_firms
from tests.members.build_review import application
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


@pytest.fixture
def ballot():
    return proposal_url(by_mail())


@pytest.fixture
def desk(client, monkeypatch):
    """Somebody who may do everything, where two rows fill a page."""
    for place in (history, returns, reviewing):
        monkeypatch.setattr(place, "ON_A_PAGE", 2)
    monkeypatch.setattr(MeetingAdmin, "list_per_page", 2)
    monkeypatch.setattr(autocomplete, "NEWEST", 2)
    monkeypatch.setattr(deletion, "NAMED", 2)
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return client


def pages(desk, path, name):
    """What the context holds under this name, page after page, by the links alone."""
    found, query = [], ""
    while query is not None:
        page = desk.get(path + query)
        found.append(list(page.context[name]))
        link = re.search(r'rel="next" href="([^"#]+)', page.text)
        query = link and unescape(link[1])
    return found


def test_the_story_of_an_activity_has_pages(desk):
    work = build.activity()
    first, second, third = (build.entry(work) for _entry in range(3))

    assert pages(desk, f"/admin/actionplans/activities/{work.pk}/progress/", "page") == [[third, second], [first]]


def test_applications_have_pages(desk):
    first, second, third = (application(f"بنگاه {days}", days=days) for days in (3, 2, 1))

    assert pages(desk, reverse("admin:members_review_queue"), "firms") == [[first, second], [third]]


def test_late_firms_have_pages_and_are_all_counted(desk):
    path = reverse("admin:members_returnround_change", args=[build_firms.return_round().pk])
    firms = [build_firms.firm(name) for name in ("الف", "ب", "پ")]

    assert [[row.firm for row in page] for page in pages(desk, path, "late")] == [firms[:2], firms[2:]]
    assert '<span class="count">۳</span>' in desk.get(path).text


def test_a_page_of_a_list_keeps_its_order_and_its_counts(desk):
    for number, adopted in ((1, 2), (2, 0), (3, 1)):
        item = build.agenda_item(build.meeting(number))
        build.decision(item)
        for _decision in range(adopted):
            build.adopted_decision(item)

    def listed(**asked):
        rows = desk.get(reverse("admin:council_meeting_changelist"), asked).context["cl"].result_list
        return [(row.number, row.adopted) for row in rows]

    assert (listed(), listed(p=2)) == ([(3, 1), (2, 0)], [(1, 2)])
    assert (listed(o="-4"), listed(o="-4", p=2)) == ([(1, 2), (3, 1)], [(2, 0)])


@pytest.mark.engines
def test_a_page_of_every_list_can_be_asked_for_searched_and_in_any_order(rf):
    """Of empty tables: what counts is that the database takes the question."""
    person = build.user(is_staff=True, is_superuser=True)
    lists = [one for one in admin.site._registry.values() if isinstance(one, ListedAdmin)]
    for listed in lists:
        request = rf.get("/", {"q": "x"})
        request.user = person
        shown = listed.get_changelist_instance(request)
        orders = filter(None, map(shown.get_ordering_field, shown.list_display))
        for rows in (shown.queryset, shown.queryset.order_by(*orders, "pk")):
            pages = listed.get_paginator(request, rows, 1)
            pages.count = 1000
            assert list(pages.page(1000)) == [], listed
    assert lists


def offered(page, name):
    """The keys in the list of this name, with a star at the chosen one."""
    options = re.search(rf'<select name="{name}".*?</select>', page.text, re.DOTALL)[0]
    return [key + "*" * bool(chosen) for key, chosen in re.findall(r'<option value="(\d+)"( selected)?', options)]


def found(desk, link, term):
    room, model, field = link.split(".")
    asked = {"app_label": room, "model_name": model, "field_name": field, "term": term}
    return [(int(row["id"]), row["text"]) for row in desk.get(reverse("admin:autocomplete"), asked).json()["results"]]


def test_an_old_decision_is_found_by_its_number_chosen_and_kept_through_a_refusal(desk, ballot):
    old, middle, new = (build.adopted_decision(text=f"کارگروه {word}") for word in ("یکم", "دوم", "سوم"))
    build.decision(text="کارگروه چهارم")
    link = "council.decision.supersedes"

    assert offered(desk.get(ballot), "supersedes") == [str(new.pk), str(middle.pk)]
    assert [pk for pk, _words in found(desk, link, "کارگروه")] == [new.pk, middle.pk, old.pk]
    [(pk, words)] = found(desk, link, localised(old.number))
    assert (pk, words.endswith("کارگروه یکم")) == (old.pk, True)

    typed = form_with(desk.get(ballot), "text") | {"step": "edit", "text": "", "supersedes": old.pk}
    assert offered(desk.post(ballot, typed), "supersedes") == [str(new.pk), str(middle.pk), f"{old.pk}*"]
    assert offered(desk.post(ballot, typed | {"supersedes": "x"}), "supersedes") == [str(new.pk), str(middle.pk)]
    assert desk.post(ballot, typed | {"text": "کارگروه تازه"}).status_code == 302
    assert Decision.objects.get(text="کارگروه تازه").supersedes == old


def test_who_may_not_search_gets_a_plain_list_and_the_link_to_all(client, desk):
    url = "/admin/market/finding/add/"
    for _item in range(3):
        build.agenda_item()
    assert "admin-autocomplete" in re.search(r'<select name="agenda_item"[^>]*>', desk.get(url).text)[0]
    person = build.user(is_staff=True)
    person.user_permissions.add(Permission.objects.get(codename="add_finding"))
    client.force_login(person)

    box, after = re.search(r'(?s)(<select name="agenda_item"[^>]*>).*?</select>(.{20})', client.get(url).text).groups()

    assert "autocomplete" not in box
    assert after.strip().startswith('<a href="?all=1">')


def test_what_waits_leads_to_a_place_that_its_page_has(desk):
    build.meeting(state="called", held_on=today())
    person = build.user(is_staff=True, is_superuser=True)
    application("کارون")
    overdue = build_firms.firm(confirmed_until=today() - RUNG_AFTER)
    overdue.changes.create(before={"city": "اهواز"}, after={"city": "دزفول"}, asked_by=person)
    places = [item.url.split("#") for item in items_for(person) if "#" in item.url]

    assert len(places) == 4
    assert [place for path, place in places if f'id="{place}"' not in desk.get(path).text] == []


def test_without_script_a_link_leads_to_the_list_of_all(desk, ballot):
    keys = [str(build.adopted_decision().pk) for _decision in range(2)]
    assert "<noscript><a" not in desk.get(ballot).text
    keys.append(str(build.adopted_decision().pk))

    [link] = re.findall(r'<noscript><a href="([^"]+)', desk.get(ballot, {"text": "x"}).text)

    assert unescape(link) == "?text=x&all=1"
    assert offered(desk.get(ballot + unescape(link)), "supersedes") == keys[::-1]


def test_the_box_speaks_the_language_of_its_page(desk, ballot):
    assert [re.findall(r"select2/i18n/(\w+)", desk.get(begin + ballot).text) for begin in ("", "/en")] == [
        ["fa"],
        ["en"],
    ]


def test_a_finding_is_offered_items_of_meetings_that_took_place(desk):
    held = [build.agenda_item(build.meeting(), title="خریدهای استان") for _item in range(3)]
    build.agenda_item(build.meeting(state="called"), title="خریدهای آینده")

    assert len(offered(desk.get("/admin/market/finding/add/"), "agenda_item")) == 2
    assert found(desk, "market.finding.agenda_item", "خریدهای") == [
        (item.pk, f"{item.meeting}، بند ۱: خریدهای استان") for item in held
    ]


def test_of_many_rows_that_hold_one_the_first_are_named_and_the_others_counted(desk):
    seat = build.seat("مینا")
    for _meeting in range(5):
        build.attendance(build.meeting(), seat)
    path = reverse("admin:council_seat_delete", args=[seat.pk])

    holding = desk.get(path).context["protected"]

    assert (len(holding), holding[-1].endswith("۳ مورد دیگر")) == (3, True)
    assert desk.post(path, {"post": "yes"}).status_code == 200
    assert Seat.objects.filter(pk=seat.pk).exists()


def test_rows_that_only_tie_two_others_are_not_read_to_ask_whether_to_delete(desk):
    capability = build_firms.capability("cloud", "خدمات ابری")

    with CaptureQueriesContext(connection) as asked:
        assert desk.get(reverse("admin:members_capability_delete", args=[capability.pk])).status_code == 200

    assert asked.captured_queries
    assert [query for query in asked if 'FROM "members_firm_capabilities"' in query["sql"]] == []
