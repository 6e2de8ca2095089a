"""The amount of a released case is public only if subtracting it from the published sums reveals no other case."""

import pytest
from django.urls import reverse

from market.services.case_figures import publish_figures
from market.services.cases import release_case
from tests.market import build_cases
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def cases():
    """Five filers and five buyers in one cell of every table."""
    build.cluster()
    category = build_firms.capability()
    return [
        build_cases.row(firm=firm, category=category, amount=1000 + place)
        for place, firm in enumerate(build_cases.filers(5))
    ]


def release(case, staff, names_buyer=True):
    case.refresh_from_db()
    release_case(case=case, by=staff, seen=case.row_version, names_buyer=names_buyer, names_firm=False, why="رضایت")


def amounts(client, staff):
    client.force_login(staff)
    return sorted(row["amount"] or 0 for row in client.get(reverse("market:case_released")).context["cases"])


def test_amounts_are_shown_only_while_three_other_filers_stay_unknown(client, cases, staff):
    publish_figures(by=staff)
    for case in cases[:4]:
        release(case, staff)

    assert amounts(client, staff) == [0, 0, 1000, 1001]


def test_an_amount_that_was_once_public_still_counts_as_known(client, cases, staff):
    publish_figures(by=staff)
    for case in cases[:2]:
        release(case, staff)
        release(case, staff, names_buyer=False)
    release(cases[2], staff)

    assert amounts(client, staff) == [0]


def test_a_case_released_before_its_publication_shows_its_amount_from_then_on(client, cases, staff):
    for case in cases[:3]:
        release(case, staff)
    assert amounts(client, staff) == [0, 0, 0]

    publish_figures(by=staff)
    assert amounts(client, staff) == [0, 1000, 1001]
