"""Logos of members and institutions, and how a firm's page is reached."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from filing.models import StoredFile
from members.admin.staff.merge_forms import detail_fields
from members.domain.merging_details import merged_details
from members.models import Firm
from members.services.erasure import erase_record
from members.services.logos import set_logo
from members.services.merging import merge_firms
from tests.members import build_firms
from tests.reports.shown import shown
from tests.support import build
from tests.support.images import image

pytestmark = pytest.mark.django_db


@pytest.fixture
def firm(client, firm_a):
    made = build_firms.firm(website="https://karun.example")
    build_firms.representative(made, firm_a)
    client.force_login(firm_a)
    return made


def logos(path):
    return [node.attributes["src"] for node in shown(Client().get(path)).one("main").all("img")]


def page(firm, name="desk_logo"):
    return reverse(f"members:{name}", args=[firm.tracking_code])


def test_a_logo_is_public_only_while_the_firm_is_listed(client, firm):
    client.post(page(firm), {"upload": image()})

    (url,) = logos("/members/")
    assert logos(f"/members/{firm.slug}/") == [url]
    preview = shown(Client().get(f"/members/{firm.slug}/")).one("meta", property="og:image")
    assert preview.attributes["content"] == f"https://portal.example{url}"
    assert Client().get(url).status_code == 200
    client.post(page(firm, "desk_list"), {"consent": "is_listed", "is_on": "no"})
    assert Client().get(url).status_code == 404


def test_a_wrong_file_keeps_the_logo_and_a_tick_removes_it(client, firm):
    client.post(page(firm), {"upload": image()})
    before = logos("/members/")

    for sent in ({"upload": SimpleUploadedFile("logo.svg", b"<svg/>")}, {}):
        assert (client.post(page(firm), sent).status_code, logos("/members/")) == (422, before)
    client.post(page(firm), {"remove": "on"})
    assert (logos("/members/"), Client().get(before[0]).status_code) == ([], 404)


def test_only_the_firm_s_people_change_it_and_not_after_it_has_left(client, firm, firm_b):
    other = Client()
    other.force_login(firm_b)
    assert other.post(page(firm), {"upload": image()}).status_code == 404
    type(firm).objects.update(state="left")
    assert client.post(page(firm), {"upload": image()}).status_code == 422
    assert not StoredFile.objects.exists()


def test_staff_add_a_producer_s_logo_which_stays_private_and_is_erased_with_it(client, staff):
    producer = build_firms.producer(is_listed=False)
    set_logo(firm=producer, upload=image((4, 4)), by=staff)
    client.force_login(staff)

    client.post(reverse("admin:members_firm_action", args=[producer.pk, "logo"]), {"upload": image()})

    producer.refresh_from_db()
    assert StoredFile.objects.count() == 2
    assert Client().get(reverse("filing:image", args=[producer.logo_id])).status_code == 404
    erase_record(producer)
    assert not StoredFile.objects.exists()


def test_an_institution_s_logo_is_shown_with_the_council(client, staff):
    build.cluster()
    institution = build.institution("uni")
    build.seat(institution=institution)
    client.force_login(staff)
    change = reverse("admin:council_institution_change", args=[institution.pk])
    fields = {"name": institution.name, "kind": institution.kind}

    assert client.post(change, fields | {"logo_upload": image()}).status_code == 302

    (url,) = logos("/council/institutions/")
    assert logos("/council/institutions/uni/") == [url]
    assert Client().get(url).status_code == 200
    client.post(change, fields | {"remove_logo": "on"})
    assert logos("/council/institutions/") == []


def test_a_firm_s_page_leads_with_how_to_reach_it(client, firm):
    head = shown(client.get(f"/members/{firm.slug}/")).one("main").one("header")

    assert [url for _words, url in head.one(id="contact").links()] == [
        f"/members/{firm.slug}/write/",
        "https://karun.example",
    ]


def test_the_home_page_and_the_firm_s_other_pages_share_one_menu(client, firm):
    paths = ("/accounts/", page(firm, "account_activity"), page(firm, "account_profile"))
    menus = [shown(client.get(path)).one("nav", class_="tabs") for path in paths]

    assert menus[0].links() == menus[1].links() == menus[2].links()
    assert tuple(menu.one("a", **{"aria-current": "page"}).attributes["href"] for menu in menus) == paths


def test_merge_keeps_the_only_logo(firm, staff):
    duplicate = build_firms.firm()
    set_logo(firm=duplicate, upload=image(), by=staff)
    expected = logos("/members/")
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    assert logos(f"/members/{firm.slug}/") == expected


def test_merge_offers_both_logos(firm, staff):
    duplicate = build_firms.firm()
    for one in (firm, duplicate):
        set_logo(firm=one, upload=image(), by=staff)
        one.refresh_from_db()
    assert detail_fields(firm, duplicate)["detail-logo"].initial == "keep"
    assert merged_details(firm, duplicate, {"detail-logo": "duplicate"}).values["logo"] == duplicate.logo


def test_merge_forgets_no_field(firm):
    identity = {"id", "slug", "tracking_code", "merged_into", "is_sample", "created_at", "row_version"}
    membership = {"state", "round", "applied_at", "active_since", "left_on", "rejoined_on", "confirmed_until"}
    unmerged = {field.name for field in Firm._meta.fields} - merged_details(firm, firm).values.keys()
    own_history = {"declined_consents", "doubted_consents"}
    assert unmerged == identity | membership | own_history | {"match_key", "match_key_en", "sort_text"}
