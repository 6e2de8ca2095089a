"""A firm that returns is the same firm: its page, networks and surveys, with the gap in its membership."""

import datetime as dt

import pytest
from django.utils import timezone

from members.models import Firm, FirmReview
from members.services.directory import publish_firm
from members.services.leaving import leave_cluster, reinstate_firm
from members.services.suspension import suspend_firm
from persian.jalali import today
from tests.market import build_joint
from tests.members import build_firms, build_review, registering
from tests.members.staff_pages import acts_of, browser_of, page_of, url
from tests.support import build

pytestmark = pytest.mark.django_db
LEFT_AT = dt.datetime(2023, 6, 1, 9, tzinfo=dt.UTC)  # in 1402


def leave(firm):
    Firm.objects.filter(pk=firm.pk).update(state="left")
    FirmReview.objects.create(firm=firm, round=1, act="left", at=LEFT_AT)
    publish_firm(firm)
    firm.refresh_from_db()
    return firm


@pytest.fixture
def former():
    firm = build_firms.firm("کارون", slug="karun", national_id="10380284790", active_since=build_firms.LONG_AGO)
    build_firms.firm_return(firm, build.year(1401, ordinal=1))
    build_joint.network(firm)
    return leave(firm)


def decide(staff, firm, verdict, **fields):
    firm.refresh_from_db()
    address = url("admin:members_review", firm.pk)
    return browser_of(staff).post(address, build_review.posted(firm, verdict, **fields))


def assert_restored(client, firm):
    firm.refresh_from_db()
    assert list(Firm.objects.active()) == [firm]
    assert (firm.active_since, firm.returns.count(), firm.networks.count()) == (build_firms.LONG_AGO, 1, 1)
    assert list(firm.gaps.values_list("left_on", "rejoined_on")) == [(LEFT_AT.date(), today())]
    assert "/members/karun/" in client.get("/members/networks/one/").text


def test_a_representative_applies_with_one_click_and_a_reviewer_decides(client, staff, former):
    own = browser_of(build_firms.representative(former).user)
    assert "Apply to rejoin" in own.open(url("accounts:home")).text

    own.open(url("members:desk_firm", former.tracking_code)).form(action="apply-again").submit(twice=True).accepted()
    assert client.get("/members/karun/").status_code == 404
    decide(staff, former, "approve").accepted()

    assert_restored(client, former)
    assert acts_of(former) == ["left", "rejoin_asked", "rejoined"]
    assert "Not a member from 1 June 2023" in page_of(browser_of(staff), former).text


def test_staff_readmit_it_and_the_surveys_of_the_years_between_do_not_apply(client, staff, former):
    missed, office = build_firms.return_round(build.year(1403)), browser_of(staff)

    office.open(url("admin:members_firm_standing", former.pk, "rejoin")).form("reason").submit().accepted()

    assert_restored(client, former)
    assert [list(Firm.objects.members_on(day)) for day in (dt.date(2023, 5, 31), LEFT_AT.date(), today())] == [
        [former], [], [former],
    ]  # fmt: skip
    assert not Firm.objects.asked_for(missed.year).exists()
    assert office.get(url("admin:members_firm_survey", former.pk, 1403)).status == 409


def test_a_new_registration_is_approved_into_the_old_record_with_its_new_details(client, staff, former):
    application = registering.applied(client)
    same = {f"look_alike-{former.tracking_code}": "same"}

    assert decide(staff, application, "approve").status == 422
    assert decide(staff, application, "join", **same, **{"check-name": "wrong"}).status == 422
    page = browser_of(staff).open(url("admin:members_review", application.pk))
    page.form("seen").submit(build_review.posted(application, "join", **same)).accepted()

    assert_restored(client, former)
    assert (former.name, former.shows_about) == ("شرکت داده‌پرداز کارون", False)
    assert [row.user.email for row in former.representatives.current()] == [registering.EMAIL]
    assert client.get(url("members:register_track", application.tracking_code)).context["firm"] == former


def test_a_producer_who_returns_is_not_listed_on_an_old_consent(staff):
    producer = leave(build_firms.producer(is_listed=True, active_since=build_firms.LONG_AGO))

    browser_of(staff).open(url("admin:members_firm_standing", producer.pk, "rejoin")).form("reason").submit().accepted()

    assert list(Firm.objects.values_list("state", "is_listed", "entry")) == [("active", False, None)]


def test_it_cannot_rejoin_beside_a_second_record_or_twice(staff, former):
    office, address = browser_of(staff), url("admin:members_firm_standing", former.pk, "rejoin")
    second = build_firms.firm(national_id=former.national_id)
    assert (office.post(address).status, former.gaps.count()) == (422, 0)

    leave_cluster(firm=second, by=staff)

    assert [office.post(address).status, office.post(address).status, former.gaps.count()] == [200, 422, 1]


def test_undoing_the_end_of_a_membership_leaves_no_gap_and_revives_no_old_suspension(staff):
    firm, office = build_firms.firm(), browser_of(staff)
    suspend_firm(firm=firm, by=staff, reason="بدهی")
    leave_cluster(firm=firm, by=staff)
    office.post(url("admin:members_firm_standing", firm.pk, "rejoin")).accepted()
    leave_cluster(firm=firm, by=staff)

    step = reinstate_firm(firm=firm, by=staff, reason="اشتباه")

    assert (step.firm.state, firm.gaps.count(), timezone.localdate(step.at)) == ("active", 1, today())
