"""A member's page in the admin and the firm's own home page give the same debt."""

import pytest
from django.contrib.auth.models import Permission

from dues import services
from members.models import Firm
from tests.dues.build_dues import charge_of, fees, pay
from tests.dues.pages import open_page
from tests.members import build_firms
from tests.trainings import build_trainings

pytestmark = pytest.mark.usefixtures("english")


def first_figure(user, firm):
    page = open_page(user, "admin:members_firm_change", firm.pk)
    return " ".join(page.tree.xpath("//div[contains(@class, 'figures')]/*")[0].text_content().split())


def test_page_leads_with_all_debts(charge, firm, staff):
    fees(1403)
    pay(charge_of(firm, 1403), 500_000)
    build_trainings.enrolment(build_trainings.course(fee=900), firm=firm)

    assert first_figure(staff, firm) == "Owed, all years 3,500,900 rials Dues: 3,500,000 · Course fees: 900"
    assert "To pay 3,500,900 rials" in open_page(firm.person, "accounts:home").text


def test_settled_member_owes_nothing(charge, firm, staff):
    pay(charge, 2_000_000)
    assert first_figure(staff, firm) == "Owed, all years Nothing owed"


def test_credit_is_named(charge, firm, staff):
    fees(1403)
    pay(charge, 2_000_000)
    services.change_charge(charge=charge, amount=1_500_000, reason="Board", by=staff)
    assert first_figure(staff, firm).endswith("Dues: 2,000,000 · Covered by credit: 500,000")


def test_applicant_has_no_figure(charge, staff):
    applicant = build_firms.firm(state=Firm.State.APPLIED, active_since=None)
    assert "Owed" not in first_figure(staff, applicant)


def test_debt_needs_the_permission(charge, firm, staff):
    Permission.objects.filter(codename="view_charge").delete()
    assert "Owed" not in first_figure(staff, firm)
