"""The page of who leads a plan, and what they sent on the facilitator's desk: in both languages, narrow and wide."""

from decimal import Decimal

import pytest

from actionplans.services import pass_over, send_lead_report
from actionplans.services.leading import send_lead_value
from council.models import InstitutionAgent
from tests.actionplans import build_plans
from tests.actionplans.build_desk import plan_url
from tests.handover import build_handover
from tests.support import build

pytestmark = pytest.mark.release
TALL = 3000  # nothing lies under the bar at the lower edge


@pytest.fixture
def agent(person_in):
    """Acts for the lead of a plan of three activities, and sent word on two of them."""
    plan = build_plans.running_plan(by=person_in("staff"), activities=4)
    plan.lead = build.institution("tvto", "اداره کل فنی و حرفه‌ای", name_en="Vocational training office")
    plan.save()
    user = build.user("مینا راد")
    InstitutionAgent.objects.create(institution=plan.lead, user=user)
    first, second, third, _last = plan.activities.order_by("number")
    build.entry(third, Decimal(40), returned="برگه حضور پیوست نیست.")
    for activity in (first, second):
        report = send_lead_report(activity=activity, text="دو دوره برگزار شد", percent=Decimal(45), by=user)
    pass_over(report=report, answer="این گزارش تکراری است.", by=person_in("supervisor"))
    send_lead_value(indicator=build.indicator(plan), value=Decimal(16), by=user)
    return user


def type_too_much(page):
    page.locator("input[name$=percent]").first.fill("۱۲۰")
    page.locator("main form button.btn").last.click()
    page.wait_for_selector("#errors")


def take_over(page):
    page.locator("button[name=take]").first.click()
    page.wait_for_selector("input[name$=taken]")


def test_the_page_of_a_lead_institution_is_accessible(look_over, agent):
    look_over("/progress/own/", user=agent, height=TALL, forgive="422", steps=[type_too_much])


def test_what_was_sent_is_accessible_on_the_progress_desk(look_over, agent, person_in):
    page = plan_url()
    look_over(page, user=person_in("facilitator"), height=TALL, steps=[take_over])


def test_all_criteria_are_scored_on_an_accessible_page(look_over, person_in):
    build_handover.criterion(score=2, text_en="A manager of its own")
    build_handover.criterion(must_have=False)

    def score(page):
        reason, three = page.locator(".scores textarea").first, page.locator(".scores input[value='3']").first
        assert reason.is_hidden()
        three.check(force=True)
        reason.fill("دو شبکه فعال")
        page.locator(".scores .clear").first.click()
        assert reason.is_visible()
        three.check(force=True)
        page.locator(".send .primary").click()
        page.wait_for_selector("[value=confirm]")

    look_over("/admin/handover/criterion/assess/", user=person_in("supervisor"), height=TALL, steps=[score])
