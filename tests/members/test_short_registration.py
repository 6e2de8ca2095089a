"""Registration asks little, states the fee, and loses nothing."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile

from members.domain.firm_fields import FoundingYearField
from members.models import Firm
from members.views.registration.steps import payload_of
from persian.jalali import today, year_of
from tests.dues import build_dues
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.support.outbox import code_in, last_message
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db
WORK = {"sections": "1", "size": "small", "city": "Ahvaz", "contact_person": "Maryam"}


@pytest.fixture
def second_page(registration_choices, groups):
    page = browser_of(None).open(url("members:register_start")).form("contact").submit({"contact": "a@example.org"})
    return page.form("name").submit({"name": "Karun", "national_id": "10380284790", "founded": "2016"}).accepted()


def test_the_shortest_way_keeps_a_document_without_a_type_and_states_the_own_fee(second_page):
    build_dues.switch_on()
    build_dues.fees(small=2_500_000, large=9_000_000)
    page = second_page.form("city").submit(WORK)
    page = page.form("files").submit({"files": SimpleUploadedFile("notice.pdf", PDF)}).form("listing").submit()

    page.form("code").submit({"code": code_in(last_message())}).accepted()

    firm = Firm.objects.get()
    assert (firm.founded, firm.postal_code, firm.documents.get().kind) == (1395, None, "other")
    assert ("2,500,000" in page.text, "9,000,000" in page.text) == (True, False)
    assert "9,000,000" in browser_of(None).open(url("council:joining")).text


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
