"""Staff find a member by parts of its name or by its contact, and an applicant's earlier record by its name."""

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from members.models import Firm
from members.services.duplicates import likeness, possible_duplicates
from tests.members import build_firms
from tests.members.build_review import application, review_url, send
from trainings.admin.forms import FirmField

pytestmark = [pytest.mark.engines, pytest.mark.usefixtures("english", "cluster")]
SHORT, LONG = "شرکت رایانه نمونه الف", "شرکت مهندسی رایانه نمونه الف"
CONTACTS = ["کاظمی", "06133330000", "۳۳۳۳۰۰۰۰", "061-3333 0000", "Sales@pars.example"]


@pytest.fixture
def pars():
    build_firms.firm()
    contact = {"contact_person": "سارا کاظمی", "contact_phone": "06133330000", "contact_email": "sales@pars.example"}
    return build_firms.firm("پارس رایانه نمونه", **contact)


def test_list_finds_words_and_contacts(staff_client, pars):
    for typed in ["پارس نمونه", "شرکت پارسرایانه", pars.national_id, *CONTACTS]:
        page = staff_client.get(reverse("admin:members_firm_changelist"), {"q": typed})
        assert list(page.context["cl"].result_list) == [pars], typed


def test_dash_matches_no_blank_field(staff_client, pars):
    page = staff_client.get(reverse("admin:members_firm_changelist"), {"q": "--"})
    assert not page.context["cl"].result_list


def test_header_and_pickers_find_contacts(staff_client, pars):
    picker = {"app_label": "reach", "model_name": "visit", "field_name": "firm", "term": "کاظمی"}
    results = staff_client.get(reverse("admin:autocomplete"), picker).json()["results"]
    assert [row["id"] for row in results] == [str(pars.pk)]
    assert pars.name in staff_client.get(reverse("admin:find"), {"q": "کاظمی"}).text


def test_public_and_courses_match_no_contact(client, pars):
    for typed in CONTACTS:
        for path in ("/en/members/", "/en/search/"):
            assert pars.slug not in client.get(path, {"q": typed}).text
        with pytest.raises(ValidationError, match="No active firm"):
            FirmField().clean(typed)


def test_reviewer_sees_the_shorter_name(client, staff):
    member, firm = build_firms.firm(SHORT, national_id=None), application(LONG)
    assert send(client, staff, firm, "approve").status_code == 422
    [(other, why, _box)] = client.get(review_url(firm)).context["look_alikes"]
    assert other == member
    assert why == ["the same or a similar name"]

    send(client, staff, firm, "join", **{f"look_alike-{member.tracking_code}": "same"})

    assert Firm.objects.active().get().national_id == firm.national_id


@pytest.mark.parametrize(
    ("name", "fields", "is_shown"),
    [
        ("رایانه", {"national_id": None}, True),
        ("نمونه", {"national_id": None}, False),
        ("رایانه دیگر", {"national_id": None}, False),
        (SHORT, {}, False),
        (SHORT, {"legal_kind": "guild", "licence_number": "123"}, False),
    ],
)
def test_part_needs_six_letters_and_no_number(name, fields, is_shown):
    other, firm = build_firms.firm(name, **fields), application(LONG)
    assert (other in possible_duplicates(firm)) is is_shown
    assert bool(likeness(firm, other)) is is_shown


def test_rejected_application_is_no_part():
    build_firms.firm(SHORT, national_id=None, state=Firm.State.REJECTED)
    assert not possible_duplicates(application(LONG))
