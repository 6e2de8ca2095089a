"""How many purchases went each way."""

import random

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from market.domain.cases.counts import finished_years, headline_counts, running_year
from market.services.case_figures import publish_figures
from market.services.disclosure import may_show_amount
from persian.jalali import to_gregorian, today, year_of
from tests.market import build_cases
from tests.reports.shown import shown
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
WINNERS = {"other_province": 60, "abroad": 5, "local": 20, "cancelled": 8, "unknown": 7}


def record(count, year=1403, buyers=3, **fields):
    day = to_gregorian(year, 1, 1)
    return [build_cases.row(decided_on=day, buyer_name=f"Buyer {at % buyers}", **fields) for at in range(count)]


@pytest.mark.parametrize("per_year", [10, 20])
@pytest.mark.parametrize("reporting_firms", [0, 3])
def test_three_years_equal_plain_counts(client, per_year, reporting_firms):
    chance = random.Random(per_year + reporting_firms)  # noqa: S311
    reporters, expected = [None, None, *build_cases.filers(reporting_firms)], []
    for year in (1404, 1403, 1402):
        winners = chance.choices(list(WINNERS), list(WINNERS.values()), k=per_year)
        for winner in winners:
            build_cases.row(
                winner=winner,
                firm=chance.choice(reporters),
                buyer_name=f"Buyer {chance.randrange(8)}",
                decided_on=to_gregorian(year, chance.randint(1, 12), 29),
            )
        expected.append((year, winners.count("other_province") + winners.count("abroad"), winners.count("local")))
    years = client.get("/en/market/cases/").context["years"]
    assert [(row.year, row.outside, row.local) for row in years] == expected


def test_headlines_name_newest_year(client):
    build.cluster()
    build.year(1403)
    record(5, year=1402, winner="local")
    record(4)
    record(1, winner="local")
    record(4, year=1404)
    for url in ("/en/market/cases/", reverse("reports:results")):
        text = shown(client.get(url)).text
        assert "4 of 5 recorded purchases went outside the province" in text
        assert ("Not all purchases are recorded" in text) == (url == "/en/market/cases/")
    assert headline_counts(through=1402).local == 5


def test_minimum_needs_known_counted_purchases():
    record(4)
    record(1, winner="cancelled")
    record(1, winner="unknown")
    record(1, state="checked")
    record(5, year=1402, buyers=2)
    assert finished_years() == []


def test_running_year_is_not_public(client, staff, council_member):
    record(4, year=year_of(today()))
    assert running_year() is None
    record(1, year=year_of(today()), winner="local")
    assert finished_years() == []
    build.seat(user=council_member)
    for user, url in ((staff, "/en/admin/market/procurementcase/"), (council_member, "/en/council/desk/")):
        client.force_login(user)
        assert "4 of 5 recorded purchases" in client.get(url).text


def test_office_alone_publishes_amounts():
    first = record(6)[0]
    record(2, winner="local")
    document = publish_figures(by=None).document
    first.refresh_from_db()
    assert document["outside"] == {"cases": 6, "amount": 6_000_000}
    assert document["all"] is None
    assert may_show_amount(first)


def test_one_firm_keeps_amounts_private():
    record(6)
    record(1, firm=build_cases.filers(1)[0], winner="cancelled")
    with pytest.raises(ValidationError, match="reporters"):
        publish_figures(by=None)


def test_earlier_years_are_not_folded(client):
    record(5)
    record(6, year=1404)

    assert "5 of 5 recorded purchases" in shown(client.get("/en/market/cases/")).one(id="counts").text
