"""Registration asks little, states the fee, and loses nothing."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile

from members.domain.firm_fields import FoundingYearField
from members.views.registration.steps import payload_of
from persian.jalali import today, year_of
from tests.members import build_firms
from tests.members.registering import WORK, open_second_page
from tests.members.staff_pages import browser_of, url
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db


@pytest.fixture
def second_page(registration_choices, groups):
    return open_second_page()


def test_every_part_of_a_page_is_checked_and_guarded_against_another_tab(second_page):
    stale = second_page.form("city")

    refused = stale.submit(WORK | {"contact_person": ""})
    conflict = stale.submit(WORK | {"city": "Dezful"})

    assert (refused.status, refused.form("city").values["city"]) == (422, ["Ahvaz"])
    assert (conflict.status, "Ahvaz" in conflict.text) == (409, True)
    assert conflict.form("city").submit().url.endswith("/documents/")


def test_the_founding_year_is_read_in_either_calendar():
    clean = FoundingYearField().clean

    assert [clean(year) for year in ("1395", " ۲۰۱۶", str(today().year))] == [1395, 1395, year_of(today())]
    with pytest.raises(ValidationError):
        clean(str(today().year + 1))


def test_a_reopened_application_remembers_a_refusal_of_alerts():
    assert payload_of(build_firms.firm(wants_requests=False))["contacts"]["wants_requests"] == ["no"]


def test_a_refused_form_asks_again_for_a_file_that_it_does_not_keep():
    row = build_firms.representative(build_firms.firm(state="more_information"))
    form = browser_of(row.user).open(url("members:desk_firm", row.firm.tracking_code)).form("file")

    page = form.submit({"message": "x" * 2001, "file": SimpleUploadedFile("notice.pdf", PDF)})

    assert "The file “\u2068notice.pdf\u2069” was not saved. Choose it again." in page.errors
