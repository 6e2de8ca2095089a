"""The links from a figure of the year to what stands behind it all lead somewhere."""

from functools import cache

import pytest

from tests.reports.build_year import PLANS, SHAHRIVAR, small_year
from tests.reports.shown import shown

pytestmark = pytest.mark.django_db


@pytest.mark.release
@pytest.mark.long
def test_every_link_to_a_place_in_a_page_finds_it_there(client):
    """That whole pages are there says the crawl of the access table."""
    small_year()

    @cache  # many lead to the same page
    def opened(path):
        return shown(client.get(path))

    @cache
    def places(path):
        return {node.attributes["id"] for node in opened(path).all() if "id" in node.attributes}

    found = []
    plans = ["/progress/1403/plans/1/", "/progress/1403/plans/1/history/", "/en/progress/1403/plans/2/"]
    for page in ["/", "/progress/", SHAHRIVAR, PLANS, *plans, "/progress/1403/plans/1/?as_of=1403-06-31"]:
        for words, address in opened(page).links():
            path, _hash, place = address.partition("#")
            found += [(page, words, address, place in places(path or page))] if place else []
    assert found
    assert [link for link in found if not link[-1]] == []
