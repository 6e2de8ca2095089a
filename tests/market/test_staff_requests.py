"""Buyer requests in the admin."""

import datetime as dt

import pytest
from django.contrib.auth.models import Permission

from market.models import Need
from tests.market import build_needs
from tests.members import build_firms
from tests.simulation.browser import Browser, words_of
from tests.support import build
from tests.support.forms import submit_form

LIST = "/en/admin/market/need/"


def url_of(need):
    return f"/en/market/needs/mine/{need.number}/"


def texts(page, path):
    return [words_of(element) for element in page.tree.xpath(path)]


@pytest.fixture
def office(staff, client):
    client.force_login(staff)
    return Browser(staff, lambda: None)


def test_filled_button_is_next_step(office, case):
    steps = {
        "draft": ["Open the request"],
        "open": [],
        "closed": ["Record the outcome"],
        "decided": ["Report the purchase"],
    }
    for state, expected in steps.items():
        with case(state=state):
            page = office.open(f"{LIST}{build_needs.need(state).pk}/change/")
            assert texts(page, "//*[@class='btn primary'][not(ancestor::dialog)]") == expected


def test_tabs_follow_the_deadline(office, long_lists):
    build_needs.need()
    build_needs.need(ends_in=-dt.timedelta(hours=1))
    ended = build_needs.need("decided")
    status = "//td[contains(@class, 'field-status')]"
    assert texts(office.open(LIST), status) == ["Awaiting outcome", "Open for bids"]
    assert texts(office.open(f"{LIST}?waits=outcome"), status) == ["Awaiting outcome"]
    assert len(texts(office.open(f"{LIST}?outcome__exact={ended.outcome}"), status)) == 1


def test_buyer_urls_lead_to_admin(office):
    assert office.open("/en/market/needs/mine/").url.endswith(LIST)
    assert office.open("/en/market/needs/mine/purchase/list/").url.endswith(f"{LIST}import/")


def test_staff_open_amend_and_withdraw(office, client):
    need = build_needs.need("draft", capabilities=[build_firms.capability("staff-test")])
    submit_form(client, url_of(need), button="Open the request")
    assert "Two more" in submit_form(client, url_of(need), {"text": "Two more"}).text
    page = submit_form(client, url_of(need), {"withdraw-why": "No budget"})
    assert "Reason for withdrawal No budget" in page.text


def test_staff_choose_a_bid(office, client):
    need = build_needs.need("closed")
    bid = build_needs.answer(need, build_needs.firm_of(), price=5000)
    page = office.open(f"/en/admin/market/needanswer/{bid.pk}/change/")
    (choose,) = page.tree.xpath("//a[contains(@href, '?winner=')][contains(., 'Choose')]/@href")
    submit_form(client, choose, {"why": "Cheapest"})
    assert list(Need.objects.values_list("outcome", "amount", "answers__state")) == [("local", 5000, "chosen")]


def test_amount_follows_the_selected_bid(office, client):
    need = build_needs.need("closed")
    first, winner = (build_needs.answer(need, build_needs.firm_of(), price=price) for price in (5000, 7000))

    submit_form(client, f"{url_of(need)}?winner={first.pk}", {"winner": winner.pk, "why": "Better"})

    assert Need.objects.get().amount == 7000


def test_refused_dialog_keeps_input(office, client):
    page = submit_form(client, url_of(build_needs.need("closed")), {"why": "Cheapest"})
    assert page.status == 422
    assert texts(page, "//dialog[.//*[@id='errors']]//textarea") == ["Cheapest"]


def test_reader_keeps_the_record(db):
    reader, need = build.user(is_staff=True), build_needs.need("draft")
    reader.user_permissions.add(Permission.objects.get(codename="view_need"))
    page = Browser(reader, lambda: None).open(f"{LIST}{need.pk}/change/")
    assert need.title in page.text
    assert "Open the request" not in page.text


def test_outcome_filter_opens_ended(office, long_lists):
    ended = build_needs.need("decided")
    (query,) = office.open(LIST).tree.xpath(f"//a[contains(@href, 'outcome__exact={ended.outcome}&')]/@href")
    assert len(texts(office.open(LIST + query), "//tbody/tr")) == 1


def test_sealed_bid_leaves_no_trace(office):
    bidder = build_needs.firm_of()
    build_needs.answer(build_needs.need("closed", is_sample=True), bidder)
    before = texts(office.open("/en/admin/market/needanswer/"), "//main")
    build_needs.answer(build_needs.need(), bidder)
    assert texts(office.open("/en/admin/market/needanswer/"), "//main") == before
