"""The public pages of the whole sample: what they mark, and how high they are on a telephone."""

import pytest

from tests.browser.phone_heights import too_high
from tests.reports.walk import Bare, pages

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("whole_sample"), pytest.mark.long, pytest.mark.release]


@pytest.mark.engines
def test_every_page_marks_samples_alone_and_turns_no_number_round(client):
    """No page labels an item as sample without the banner. The footer labels its own contact details."""
    strip, mark = 'class="banner sample', '<span class="mark">نمونه</span>'
    walked = {address: page.partition('<footer class="footer')[0] for address, page in pages(client)}
    assert {address: Bare(page).found for address, page in walked.items() if Bare(page).found} == {}
    found = {address: (strip in page, mark in page) for address, page in walked.items()}

    assert len(found) > 50
    assert [address for address, (has_strip, has_mark) in found.items() if has_mark and not has_strip] == []
    year = client.get("/progress/1403/").text.partition('<footer class="footer')[0]
    assert (found["/"], (strip in year, mark in year)) == ((True, False), (True, False))


@pytest.mark.browser
def test_each_page_fits_its_screens_of_a_telephone(client):
    assert too_high(client) == {}
