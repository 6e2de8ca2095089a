"""The market page and comparing bids."""

import datetime as dt

import pytest
from django.utils import translation

from market.domain.cases.purchases import summary_of
from market.models import CaseFigures
from tests.market import build_needs
from tests.reports.shown import shown
from tests.support import build

pytestmark = pytest.mark.django_db
APPLY, BILLION = "/market/needs/buyer-account/", 10**9


def row(key, cases, billions, **names):
    return {"key": key, "cases": cases, "amount": billions * BILLION} | names


def document(**tables):
    given = {
        "winners": [row("other_province", 6, 60), row("abroad", 4, 20), row("local", 5, 20)],
        "reasons": [
            row("price", 4, 20, name="قیمت", name_en="Price"),
            row("grade", 6, 40, name="رتبه", name_en="Grade"),
            {"key": "rare", "name": "نادر", "name_en": "Rare", "hidden": True},
        ],
        "supply": [row("yes", 7, 50), row("no", 3, 30)],
    }
    return {"version": 1, "all": row("", 15, 100), "outside": row("", 10, 80), "tables": given | tables}


def test_open_requests_and_tenders_come_first_by_their_deadline(client):
    build_needs.need(title_en="Later", ends_in=dt.timedelta(days=9))
    sooner = build_needs.need(title_en="Sooner", ends_in=dt.timedelta(days=2))
    build_needs.need(title_en="Tender", setad_number="1100000000000001")
    for state in ("draft", "closed", "withdrawn"):
        build_needs.need(state, title_en="Not open")

    page = shown(client.get("/en/market/")).one("main")

    requests, tenders = page.one("section", id="requests"), page.one("section", id="tenders")
    assert [part.attributes["id"] for part in page.all("section")] == ["requests", "tenders", "analysis"]
    assert [title.text for title in page.all("h3")] == ["Sooner", "Later", "Tender"]
    assert (requests.one("h2").text, requests.one("b", class_="soon").text) == ("Buyer requests 2 open", "2 days left")
    assert requests.links()[1][1] == f"/en/market/needs/{sooner.number}/own/"
    assert tenders.links()[1][1] == "https://setadiran.ir/"


def test_more_than_nine_lead_to_the_list_with_filters(client):
    for _number in range(10):
        build_needs.need()

    requests = shown(client.get("/en/market/")).one("section", id="requests")

    assert (len(requests.all("li")), requests.one("span", class_="count").text) == (9, "10 open")
    assert requests.links()[0] == ("Show all and filter", "/en/market/needs/")


def test_market_only_links_to_purchases(client):
    CaseFigures.objects.create(number=1, added=15, document=document(), made_by=build.user())

    page = shown(client.get("/en/market/")).one("main")

    assert page.one("a", id="outflow").attributes["href"] == "/en/market/cases/"
    assert "rials" not in page.text
    assert "%" not in page.text


def test_supplier_charts_follow_publication(client):
    CaseFigures.objects.create(number=1, added=15, document=document(), made_by=build.user())

    page = shown(client.get("/en/market/cases/")).one(id="suppliers")

    assert [share.text for share in page.one(id="locations").all("b")] == ["60.0%", "20.0%", "20.0%"]
    assert page.one(id="supply").one("h3").text == "Members could have supplied 7 of the 10 outside purchases"
    assert len(page.one("svg", class_="units").all("rect")) == 10


@pytest.mark.parametrize("tables", [{}, {"supply": [row("yes", 7, 50)]}])
def test_no_total_no_supplier_charts(client, tables):
    empty = {"version": 1, "all": None, "outside": None, "tables": tables}
    CaseFigures.objects.create(number=1, added=1, document=empty, made_by=build.user())

    assert shown(client.get("/en/market/cases/")).all(id="suppliers") == []


def test_a_withheld_row_is_not_drawn():
    hidden = [{"key": key, "hidden": True} for key in ("other_province", "abroad")]
    with translation.override("en"):
        summary = summary_of(document(winners=[*hidden, row("local", 5, 20)], supply=[{"key": "no", "hidden": True}]))
        locations = [(str(name), share) for _css, name, share in summary["locations"]]

    assert locations == [("Outside the province", "80.0%"), ("This province", "20.0%")]
    assert summary["supply"] is None


def test_the_buttons_lead_everybody_to_a_page_they_may_use(client):
    stranger, member, buyer = build.user(), build.user(), build.user()
    firm = build_needs.firm_of(member)
    build_needs.buyer(buyer)
    expected = [
        (stranger, "/market/needs/mine/new/", APPLY),
        (stranger, "/market/cases/mine/new/", APPLY),
        (member, "/market/cases/mine/new/", f"/market/cases/firm/{firm.tracking_code}/"),
        (buyer, APPLY, "/market/needs/mine/"),
    ]
    for user, path, target in expected:
        client.force_login(user)
        assert client.get(path).url == target


def test_bids_are_compared_by_price_and_choosing_one_fills_in_the_outcome(client):
    user = build.user()
    need = build_needs.need("closed", institution=build_needs.buyer(user))
    build_needs.answer(need, build_needs.firm_of(name_en="Dear"), price=9000)
    cheap = build_needs.answer(need, build_needs.firm_of(name_en="Cheap"), price=5000)
    client.force_login(user)

    table = shown(client.get(f"/en/market/needs/mine/{need.number}/")).one("section", id="answers")

    assert [(cells[0], cells[-1]) for cells in table.rows()[1:]] == [
        ("5,000 rials", "Choose : Cheap"),
        ("9,000 rials", "Choose : Dear"),
    ]
    form = client.get(dict(table.links())["Choose : Cheap"]).context["outcome"]
    assert [form.initial.get(name) for name in ("outcome", "winner", "amount")] == ["local", cheap.pk, None]
    need.refresh_from_db()
    assert need.state == "closed"


def test_bid_button_names_the_bid(client):
    member = build.user()
    build_needs.firm_of(member)
    need = build_needs.need()
    client.force_login(member)

    page = shown(client.get(f"/en/market/needs/{need.number}/own/", follow=True))

    assert page.one("form", id="answer").one("button").text == "Submit bid"
