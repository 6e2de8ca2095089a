"""A year of dues by links alone: a part payment, a receipt sent twice, a reversal and the new year."""

import datetime as dt

import pytest
import time_machine
from django.contrib.auth.models import Group
from django.test import Client

from accounts.domain import roles
from dues.models import Charge
from dues.services import charge_new_members
from persian.jalali import to_gregorian, today, year_of
from tests.dues import build_dues
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.release


def follow(page, name, within="main"):
    page.locator(within).get_by_role("link", name=name).first.click()


def submit(page, button, **fields):
    for name, value in fields.items():
        page.locator(f"[name$='{name}']:visible").fill(value)
    with page.expect_navigation():
        page.get_by_role("button", name=button, exact=True).first.click()


def set_fee(page, year, **fees):
    follow(page, "Dues", "#nav-sidebar")
    page.click("main .menu summary")
    follow(page, "Set a yearly fee")
    submit(page, "Save", due_on=f"{year}/12/29", **fees)
    page.get_by_label("Charge the active members").check()
    submit(page, "Save")


def open_dues(page):
    page.goto("/en/admin/")
    follow(page, "Dues", "#nav-sidebar")
    follow(page, "Karun")


def balances():
    return list(Charge.objects.with_balance().values_list("balance", flat=True))


def test_a_year_of_dues(visit, person_in, axe):
    person_in("staff")
    build_dues.switch_on()
    build_dues.network()
    firm, year = build_firms.firm("کارون", name_en="Karun", active_since=dt.date(2023, 1, 1)), year_of(today())
    user = build.user("خزانه‌دار", is_staff=True)
    user.groups.add(Group.objects.get(name=roles.TREASURER))
    office, member = visit(), visit()
    office.sign_in(Client(), user)
    member.sign_in(Client(), build_firms.representative(firm).user)
    office.forgive("422")  # the amount that is no number
    member.forgive("422")  # the receipt that is sent twice
    treasurer, owner = office.page, member.page
    treasurer.set_viewport_size({"width": 1280, "height": 900})

    treasurer.goto("/en/admin/")
    set_fee(treasurer, year, micro="1000000", small="2000000", medium="4000000", large="8000000")
    open_dues(treasurer)
    follow(treasurer, "Record a payment")
    submit(treasurer, "Record a payment", **{"pay-amount": "none"})
    assert axe(treasurer) == []
    submit(treasurer, "Record a payment", **{"pay-amount": "800000"})
    assert balances() == [1_200_000]

    owner.goto("/en/accounts/")
    follow(owner, "See how to pay")
    for _twice in range(2):
        owner.click(".reveal summary")
        submit(owner, "Send receipt", amount="500000", reference="4711")
    assert "You have already sent this receipt." in owner.inner_text("main")

    treasurer.goto("/en/admin/")
    follow(treasurer, "Bank receipts to confirm")
    follow(treasurer, "Karun")
    submit(treasurer, "Confirm this receipt")
    assert balances() == [700_000]

    treasurer.locator(".row-actions summary").last.click()
    follow(treasurer, "Reverse this entry")
    submit(treasurer, "Reverse this entry", reason="Wrong member")
    assert balances() == [1_500_000]

    set_fee(treasurer, year + 1, small="3000000")
    with time_machine.travel(dt.datetime.combine(to_gregorian(year + 1, 1, 1), dt.time(9), dt.UTC)):
        charge_new_members()
    follow(owner, "Payments")
    text = owner.inner_text("main")
    assert ("3,000,000" in text, "1,500,000" in text, "Wrong member" in text) == (True, True, True)
