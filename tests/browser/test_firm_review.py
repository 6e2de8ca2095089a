"""The pages of a firm's desk and of its review; the way through them is in test_firm_story.py."""

import pytest
from django.urls import reverse

from members.models import Firm
from tests.members import build_firms
from tests.members.build_review import application, document, reason

pytestmark = pytest.mark.release


@pytest.fixture
def firm(firm_a):
    section = build_firms.section()
    made = application("رایان‌گستر کارون", user=firm_a, sections=[section], address="کیان‌پارس", postal_code="6135718946")
    document(made, by=firm_a)
    reason("stamp", title="معرفی‌نامه مهر ندارد", text="معرفی‌نامه را با مهر بفرستید.")
    return made


def desk(firm, name="desk_firm"):
    return reverse(f"members:{name}", args=[firm.tracking_code])


PAGES = ["account_activity", "account_profile"]
PAGES += ["desk_firm", "desk_profile", "desk_change", "desk_documents", "desk_people", "desk_leave"]


def test_the_pages_of_the_desk_fit_and_are_accessible(look_over, firm, firm_a):
    build_firms.capability("web", "طراحی وب", parent=build_firms.capability("services", "خدمات"))
    Firm.objects.update(state="more_information")
    look_over(desk(firm), user=firm_a)
    Firm.objects.update(state="active", active_since="2024-04-01")
    look_over(*(desk(firm, name) for name in PAGES), user=firm_a)


def test_the_review_desk_fits_and_is_accessible(look_over, firm, firm_a, staff):
    build_firms.firm("شركت رايان گستر کارون", state=Firm.State.REJECTED)
    change = build_firms.firm().changes.create(before={"city": "اهواز"}, after={"city": "دزفول"}, asked_by=firm_a)
    pages = [
        reverse("admin:members_review_queue"),
        reverse("admin:members_review", args=[firm.pk]),
        reverse("admin:members_change_review", args=[change.pk]),
        reverse("admin:members_firm_standing", args=[change.firm_id, "suspend"]),
    ]

    look_over(*pages, user=staff)
