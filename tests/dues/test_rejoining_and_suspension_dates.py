"""A return or a suspension of 1403 is entered on 20 Farvardin 1404."""

import pytest
from django.urls import reverse

from dues.models import Charge, FeeSchedule
from members.domain.past_standing import members_as_of
from members.models import Firm, FirmReview
from members.services import leaving, rejoining, suspension
from members.services.membership import as_rejoining_day
from persian.jalali import format_day, to_gregorian, today, year_bounds
from post.models import Message
from reports.domain.results.memberships import Memberships
from tests.dues import build_dues
from tests.members import build_firms
from tests.members.staff_pages import browser_of
from tests.spreadsheets.importers import Wizard
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english")
LEFT = to_gregorian(1402, 6, 1)
MEHR = to_gregorian(1403, 7, 1)
DEY = to_gregorian(1403, 10, 1)
END = year_bounds(1403)[1]
FEE = 1_200_000


def set_fees():
    for year in (1403, 1404):
        build_dues.fees(year, small=FEE, newcomers_pay=FeeSchedule.Joining.MONTHS)


@pytest.fixture
def former(firm, staff):
    leaving.leave_cluster(firm=firm, by=staff, left_on=LEFT)
    set_fees()
    return firm


@pytest.fixture
def charged(firm):
    set_fees()
    return firm


def step(client, firm, act, **days):
    url = reverse("admin:members_firm_standing", args=[firm.pk, act])
    return submit_form(client, url, {"reason": "Decided"} | days)


def correct(client, firm, name, **days):
    url = reverse("admin:members_firm_action", args=[firm.pk, name])
    return submit_form(client, url, {"why": "Misread"} | days)


def fees():
    return dict(Charge.objects.values_list("schedule__year", "amount"))


def is_active_on(day):
    return members_as_of(day).exists()


def test_rejoining_defaults_to_today(staff_client, former):
    step(staff_client, former, "rejoin").accepted()
    assert Firm.objects.get().rejoined_on == today()
    assert not is_active_on(END)
    assert Message.objects.count() == 1


def test_everything_follows_a_past_return(staff_client, former):
    page = step(staff_client, former, "rejoin", joined_on=DEY).accepted()

    assert not is_active_on(MEHR)
    assert is_active_on(DEY)
    assert former.pk in Memberships().between(*year_bounds(1403), frozenset())
    assert list(Firm.objects.asked_for(build.year(1403))) == [former]
    assert fees() == {1403: FEE // 4, 1404: FEE}
    assert f"Not a member from {format_day(LEFT)} to {format_day(DEY)}" in page.text
    assert not Message.objects.exists()


@pytest.mark.parametrize("day", [to_gregorian(1402, 5, 31), to_gregorian(1404, 1, 21)])
def test_impossible_return_is_refused(staff_client, former, day):
    assert "The date cannot be" in step(staff_client, former, "rejoin", joined_on=day).errors[-1]
    assert Firm.objects.get().state == Firm.State.LEFT


def decide(staff, application, values):
    page = browser_of(staff).open(reverse("admin:members_review", args=[application.pk]))
    page.form("joined_on").submit(values | {"joined_on": DEY, "act": "send"}).accepted()


def test_request_to_rejoin_is_dated(staff, former):
    rejoining.ask_to_rejoin(firm=former, by=former.person)
    decide(staff, former, {"verdict": "approve"})
    assert fees() == {1403: FEE // 4, 1404: FEE}


def test_new_application_is_dated(staff, former):
    application = build_firms.firm(former.name, state=Firm.State.APPLIED, national_id=former.national_id)
    decide(staff, application, {"verdict": "join", f"look_alike-{former.tracking_code}": "same"})
    assert Firm.objects.get(pk=former.pk).rejoined_on == DEY


def test_applications_date_is_a_return_only_after_the_departure(former):
    former.refresh_from_db()
    assert as_rejoining_day(former, DEY) == DEY
    assert as_rejoining_day(former, former.active_since) is None


def test_date_in_a_list_is_no_return(staff_client, former):
    content = f"Company,National ID,Member since\n{former.name},{former.national_id},1403/10/01"
    before = list(Firm.objects.values("state", "active_since", "rejoined_on"))
    Wizard(staff_client, "firms", content.encode(), "a.csv").write()
    assert list(Firm.objects.values("state", "active_since", "rejoined_on")) == before


def test_rejoining_date_is_corrected(staff_client, former):
    step(staff_client, former, "rejoin")

    page = correct(staff_client, former, "rejoining-date", rejoined_on=MEHR).accepted()
    assert fees() == {1403: FEE // 2, 1404: FEE}
    assert f"to {format_day(MEHR)}" in page.text

    correct(staff_client, former, "rejoining-date", rejoined_on=today()).accepted()
    assert fees() == {1404: FEE}
    assert not is_active_on(END)


def test_survey_response_holds_the_return(staff_client, former, staff):
    rejoining.rejoin_firm(firm=former, by=staff, joined_on=DEY)
    build_firms.firm_return(former, build.year(1403), is_published=False)
    page = correct(staff_client, former, "rejoining-date", rejoined_on=today())
    assert "answered the 1403 survey" in page.text
    assert Firm.objects.get().rejoined_on == DEY


def test_past_return_ends_a_suspension(firm, staff):
    suspension.suspend_firm(firm=firm, by=staff, reason="Debts", suspended_on=LEFT)
    leaving.leave_cluster(firm=firm, by=staff, left_on=MEHR)
    rejoining.rejoin_firm(firm=firm, by=staff, joined_on=DEY)
    assert is_active_on(DEY)


def test_suspension_defaults_to_today(staff_client, charged):
    step(staff_client, charged, "suspend").accepted()
    assert is_active_on(END)
    assert fees() == {1403: FEE, 1404: FEE}
    assert Message.objects.count() == 1


def test_everything_follows_a_past_suspension(staff_client, charged):
    page = step(staff_client, charged, "suspend", suspended_on=MEHR).accepted()
    assert "The unpaid dues for 1404 were removed." in page.text
    assert is_active_on(LEFT)
    assert not is_active_on(MEHR)
    assert fees() == {1403: FEE}

    step(staff_client, charged, "resume", lifted_on=DEY).accepted()
    assert not is_active_on(MEHR)
    assert is_active_on(DEY)
    assert fees() == {1403: FEE, 1404: FEE}
    assert not Message.objects.exists()


def test_suspensions_stay_in_order(staff_client, firm):
    assert step(staff_client, firm, "suspend", suspended_on=to_gregorian(1400, 1, 1)).errors
    step(staff_client, firm, "suspend", suspended_on=MEHR).accepted()
    assert step(staff_client, firm, "resume", lifted_on=LEFT).errors
    step(staff_client, firm, "resume", lifted_on=DEY).accepted()
    assert step(staff_client, firm, "suspend", suspended_on=MEHR).errors
    assert correct(staff_client, firm, "suspension-dates", suspended_on=END).errors


def test_suspension_dates_are_corrected(staff_client, charged):
    step(staff_client, charged, "suspend")
    step(staff_client, charged, "resume")
    entered = list(FirmReview.objects.values_list("pk", "at", "message"))

    correct(staff_client, charged, "suspension-dates", suspended_on=LEFT, lifted_on=to_gregorian(1404, 1, 5)).accepted()

    assert not is_active_on(END)
    assert is_active_on(to_gregorian(1404, 1, 5))
    assert fees() == {1404: FEE}
    assert list(FirmReview.objects.values_list("pk", "at", "message")) == entered
