"""Without email and SMS, public pages promise nothing that needs them, and lead to the secretariat."""

import pytest
from django.urls import reverse

from tests.members import build_firms
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "no_messages")]


def page(name, *args):
    return Person().open(reverse(name, args=args))


def test_no_alerts_or_later_documents_are_promised():
    assert "Get alerts" not in page("market:board").text + page("trainings:course_list").text
    assert "sent later" not in page("members:register_start").text


def test_sign_in_says_how_to_get_an_account():
    for name in ("market:need_new", "trainings:job_desk_list"):
        assert "No account? Ask the secretariat" in page(name).text


def test_only_a_profile_without_a_contact_leads_to_the_secretariat():
    firms = [build_firms.firm(website="https://example.org", shows_website=shown) for shown in (False, True)]
    texts = [page("members:firm_detail", firm.entry.slug).text for firm in firms]
    assert ["Contact via the secretariat" in text for text in texts] == [True, False]
