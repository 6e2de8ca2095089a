"""A resignation of 15 Esfand 1403 is entered on 20 Farvardin 1404."""

from importlib import import_module

import pytest
from django.apps import apps
from django.core.exceptions import ValidationError
from django.urls import reverse

from dues import services
from dues.models import Charge
from members.domain.past_standing import members_as_of
from members.models import Firm, FirmReturn
from members.services import corrections, leaving, merging, rejoining, suspension
from members.services.returns import file_return
from persian.jalali import to_gregorian, today, year_bounds
from post.models import Message
from reports.domain.results.memberships import Memberships
from tests.dues import build_dues
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english", "charge")
ESFAND = to_gregorian(1403, 12, 15)
FARVARDIN = to_gregorian(1404, 1, 15)


def leave(client, firm, day=ESFAND):
    url = reverse("admin:members_firm_standing", args=[firm.pk, "leave"])
    return submit_form(client, url, {"reason": "Resigned"} | ({"left_on": day} if day else {}))


def correct(client, firm, day):
    url = reverse("admin:members_firm_action", args=[firm.pk, "leaving-date"])
    return submit_form(client, url, {"left_on": day, "why": "Misread"})


def is_member_in(year, firm):
    return firm.pk in Memberships().between(*year_bounds(year), frozenset())


def fees():
    return dict(Charge.objects.values_list("schedule__year", "amount"))


def test_default_is_today(staff_client, firm):
    leave(staff_client, firm, None).accepted()

    assert Firm.objects.get().left_on == today()
    assert fees() == {1404: 2_000_000}
    assert Message.objects.count() == 1


def test_counts_and_dues_follow_the_day(staff_client, firm):
    build_dues.fees(1403)

    page = leave(staff_client, firm).accepted()

    assert "The unpaid dues for 1404 were removed." in page.text
    assert fees() == {1403: 2_000_000}
    assert is_member_in(1403, firm)
    assert not is_member_in(1404, firm)
    assert members_as_of(to_gregorian(1403, 12, 14)).count() == 1
    assert members_as_of(ESFAND).count() == 0
    assert ESFAND.isoformat() in page.source
    assert not Message.objects.exists()


def test_typed_fee_goes_too(staff_client, firm, charge, staff):
    services.change_charge(charge=charge, amount=500, reason="Discount", by=staff)

    assert "A fee of 500 rials had been set" in leave(staff_client, firm).text
    assert fees() == {}


def test_leaving_at_nowruz(staff_client, firm):
    leave(staff_client, firm, "1404/01/01")

    assert fees() == {}
    assert not is_member_in(1404, firm)


def test_standing_of_each_day(firm, staff, go_to):
    suspend = suspension.suspend_firm
    steps = [suspend, suspension.resume_firm, suspend, leaving.leave_cluster, rejoining.rejoin_firm]
    expected = [1, 0, 1, 0, 0, 1]
    for month, step in enumerate(steps, 2):
        go_to(month, 1)
        step(firm=firm, by=staff, reason="Decided")
        days = [to_gregorian(1404, earlier + 1, 1) for earlier in range(month)]
        assert [members_as_of(day).count() for day in days] == expected[:month]


def test_paid_fee_becomes_a_refund(staff_client, firm, charge, staff):
    build_dues.pay(charge, 2_000_000)

    assert "as a refund due" in leave(staff_client, firm).text
    assert fees() == {1404: 0}
    assert charge.payments.count() == 1

    leaving.reinstate_firm(firm=firm, by=staff, reason="Another firm")

    assert fees() == {1404: 2_000_000}
    assert Firm.objects.get().left_on is None


def test_correction_restores_the_year(staff_client, firm):
    leave(staff_client, firm)

    assert "already on record" in correct(staff_client, firm, ESFAND).text
    assert "recalculated" in correct(staff_client, firm, FARVARDIN).accepted().text
    assert fees() == {1404: 2_000_000}
    assert is_member_in(1404, firm)


@pytest.mark.parametrize(("day", "error"), [("1404/01/21", "cannot be after"), ("1400/01/01", "left earlier")])
def test_impossible_day(staff_client, firm, day, error):
    assert error in leave(staff_client, firm, day).text
    leave(staff_client, firm).accepted()
    assert error in correct(staff_client, firm, day).text


def test_correction_after_rejoining(staff_client, firm, staff, go_to):
    leave(staff_client, firm, FARVARDIN)
    rejoining.rejoin_firm(firm=firm, by=staff)
    go_to(1, 21)
    staff_client.force_login(staff)

    assert "cannot be after" in correct(staff_client, firm, today()).text
    correct(staff_client, firm, ESFAND).accepted()
    assert firm.gaps.get().left_on == ESFAND
    assert not members_as_of(FARVARDIN).exists()

    corrections.undo_admission(firm=firm, by=staff, reason="Another firm")
    assert Firm.objects.get().left_on == ESFAND


def test_merge_keeps_the_later_day(staff_client, firm, staff):
    duplicate = build_firms.firm(active_since=firm.active_since)
    leave(staff_client, duplicate, FARVARDIN)
    leave(staff_client, firm)

    merging.merge_firms(keep=firm, duplicate=duplicate, by=staff)

    assert Firm.objects.get(pk=firm.pk).left_on == FARVARDIN


def test_paper_survey_of_a_former_member(staff_client, firm):
    survey = build_firms.return_round(build.year(1403))
    url = reverse("admin:members_firm_survey", args=[firm.pk, 1403])
    leave(staff_client, firm)
    assert 'name="staff"' not in staff_client.get(url).text

    correct(staff_client, firm, FARVARDIN)
    assert url in staff_client.get(reverse("admin:members_firm_change", args=[firm.pk]), {"tab": "surveys"}).text
    with pytest.raises(ValidationError, match="Only active firms"):
        file_return(firm=firm, return_round=survey, figures=build_firms.figures(), by=firm.person)
    figures = dict.fromkeys(("staff", "women", "graduates", "exports", "local_sales"), 1)
    submit_form(staff_client, url, figures | {"sales_band": "over_200", "channel": "paper"}).accepted()

    assert FirmReturn.objects.counted().count() == 1


def test_upgrade_dates_only_former_members(firm, staff):
    restored = build_firms.firm()
    for one in (firm, restored):
        leaving.leave_cluster(firm=one, by=staff)
    leaving.reinstate_firm(firm=restored, by=staff, reason="Another firm")
    Firm.objects.update(left_on=None)

    import_module("members.migrations.0043_fill_leaving_dates").fill_leaving_dates(apps, None)

    assert dict(Firm.objects.values_list("pk", "left_on")) == {firm.pk: today(), restored.pk: None}
