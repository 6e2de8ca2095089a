"""The pages of a decision that is entered from paper minutes."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.services.earlier_approval import record_earlier_approval
from council.services.paper_decisions import Paper
from tests.support import build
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
