"""A firm's account: four tabs, with debts and tasks first."""

import pytest

from members.services.review import approve_firm
from tests.dues import build_dues
from tests.market import build_joint
from tests.members import build_firms, build_review
from tests.members.staff_pages import browser_of, messages_of, url
from tests.notices import build_notices
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db


def test_dues_and_the_course_fees_of_its_own_people_come_first():
    own, course = build_firms.representative(), build_trainings.course(fee=8_000_000)
    build_dues.switch_on()
    build_dues.fees(small=40_000_000)
    build_dues.pay(build_dues.charge_of(own.firm), 20_000_000)
    for name, firm in (("Behnam", own.firm), ("Yaser", own.firm), ("Stranger", build_firms.firm())):
        build_trainings.enrolment(course, build_trainings.learner(name), firm=firm)
    browser = browser_of(own.user)

    home, payments = browser.open(url("accounts:home")), browser.open(url("dues:firm", own.firm.tracking_code))

    assert "Overview Payments Activity Profile To pay 36,000,000 rials" in home.text
    assert "Course fees, 2 people 16,000,000" in home.text
    assert "Behnam 8,000,000 Yaser 8,000,000 Left to pay 16,000,000 rials" in payments.text
    assert "Past payments 20,000,000 rials" in payments.text


def test_an_invitation_is_a_task_for_those_it_addresses_until_they_reply():
    own = build_firms.representative()
    notice, browser = build_notices.notice(day=3), browser_of(own.user)
    build_notices.notice(day=3, section=build_firms.section())
    build_notices.notice(day=3, capability=build_firms.capability())
    build_notices.notice(day=3, to_network=build_joint.network(build_firms.firm()))
    assert "Your tasks 1 Reply to an invitation" in browser.open(url("accounts:home")).text

    notice.replies.create(firm=own.firm, is_coming=False)

    assert "Your tasks" not in browser.open(url("accounts:home")).text


def test_the_approval_and_the_tracking_page_lead_to_the_account(staff, firm_a):
    firm = build_review.application(user=firm_a)

    approve_firm(firm=firm, by=staff, seen=0, checklist=build_review.ALL_RIGHT)

    assert "https://portal.example/accounts/" in messages_of()[0][1].split()
    assert url("accounts:login") in browser_of(None).open(url("members:register_track", firm.tracking_code)).links
