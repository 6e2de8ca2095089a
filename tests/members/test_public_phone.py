"""The telephone for customers: public by a word of its own, and only by that."""

import re

import pytest
from django.urls import reverse

from members.models import Firm
from members.services.directory import publish_firm
from members.views.registration.steps import payload_of
from persian.jalali import format_day, today
from tests.members import build_firms, registering
from tests.support import build

pytestmark = pytest.mark.django_db
PHONE = "06133334444"


def places(client, firm):
    """Whether it stands on the firm's page, in the list as a file, and in the API."""
    addresses = (
        reverse("members:firm_detail", args=[firm.slug]), reverse("members:firms_csv"), f"/api/v1/firms/{firm.slug}",
    )  # fmt: skip
    answers = [client.get(address) for address in addresses]
    return [PHONE in (b"".join(one) if one.streaming else one.content).decode() for one in answers]


def test_what_is_typed_for_customers_is_public_with_a_listed_firm_only(client, case):
    for listing, is_public in (("all", True), ("none", False)):
        with case(listing=listing):
            firm = registering.applied(client, public={"listing": listing, "public_phone": "۰۶۱-۳۳۳۳۴۴۴۴"})
            assert (firm.public_phone, firm.shows_phone) == (PHONE, is_public)
            assert payload_of(firm)["public"].get("public_phone") == (["۰۶۱۳۳۳۳۴۴۴۴"] if is_public else None)


def test_it_is_shown_everywhere_by_its_own_consent_which_has_its_day(client, firm_a):
    build.cluster()
    firm = build_firms.firm(public_phone=PHONE, is_listed=False, **dict.fromkeys(Firm.CONSENTS, False))
    build_firms.representative(firm, firm_a)
    client.force_login(firm_a)
    client.post(reverse("members:desk_list", args=[firm.tracking_code]))
    assert places(client, firm) == [False, False, False]

    firm = Firm.objects.get(pk=firm.pk)
    firm.shows_phone = True
    firm.save()
    publish_firm(firm)
    assert places(client, firm) == [True, True, True]
    form = client.get(reverse("members:desk_profile", args=[firm.tracking_code])).context["form"]
    assert format_day(today()) in form["shows_phone"].help_text


def test_consent_follows_the_phone(client, firm_a):
    firm = build_firms.firm()
    build_firms.representative(firm, firm_a)
    client.force_login(firm_a)

    page = client.get(reverse("members:desk_profile", args=[firm.tracking_code])).text

    names = re.findall(r'<input[^>]*\sname="(\w+)"', page)
    assert names[names.index("public_phone") + 1] == "shows_phone"
    assert names.count("shows_phone") == 1


@pytest.mark.usefixtures("english")
def test_staff_are_told_that_the_phone_needs_consent(client, staff):
    client.force_login(staff)
    firm = build_firms.firm()

    for address in (reverse("admin:members_firm_add"), reverse("admin:members_firm_change", args=[firm.pk])):
        assert "Hidden until you record consent for this number" in client.get(address, follow=True).text
