"""The pages of a decision that is entered from paper minutes."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.services.earlier_approval import record_earlier_approval
from council.services.paper_decisions import Paper
from tests.support import build
from tests.support.paper import amend_on_paper, approve_on_paper, drafts
from tests.support.world import PDF

pytestmark = pytest.mark.release


def test_pages_are_accessible(look_over, staff):
    build.cluster(stage="handed_over")
    for number in (1402, 1403):
        plan = build.plan(year=build.year(number, state="planning"))
        build.activity(plan)
        build.funding(plan)
    paper = Paper(build.APPROVAL_DAY, "12/345", SimpleUploadedFile("minutes.pdf", PDF))
    record_earlier_approval(year=plan.year, paper=paper, by=staff)
    build.seat(user=staff)

    look_over("/admin/earlier-decision/", user=staff)
    look_over("/council/decisions/1403-00-01/", "/council/desk/", user=staff, public=True)


def test_amendment_pages_are_accessible(look_over, staff):
    year = build.year(state="planning")
    plan, other = drafts(year, 60, 40)
    approve_on_paper(year, staff)
    amend_on_paper(other, staff, {"title": "Fair"})
    plans = "/admin/actionplans/actionplan"

    def tick_paper(page):
        page.locator("[name=activities-0-finish]").fill("1403/09/30")
        page.locator("[name=_save]").first.click()
        page.locator("[name=review-earlier]").click()
        page.wait_for_selector("[name=review-decided_on]")

    look_over(f"{plans}/{plan.pk}/stop/", f"{plans}/{plan.pk}/paper/stop/", f"{plans}/paper/1403/", user=staff)
    look_over(f"{plans}/{plan.pk}/edit/", user=staff, prepare=tick_paper)
