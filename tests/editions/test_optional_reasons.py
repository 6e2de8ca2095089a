"""A year from before the portal needs no invented reasons for its delays."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans.services.earlier_approval import record_earlier_approval
from council.models import Cluster
from council.services.paper_decisions import Paper
from editions.models import EditionNote
from editions.services import begin_edition
from post.tasks.clock import works
from tests.actionplans.build_desk import PDF
from tests.support import build
from tests.support.forms import submit_form
from tests.support.journeys import Person, press

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
REQUIRED = "Enter the reason and the corrective action"


def prepare(staff, *, on_paper=True, set_up_on="2025-03-21"):
    """Open the annual report of 1403, which ended on 20 March 2025 at 40 percent."""
    build.cluster()
    Cluster.objects.update(set_up_on=set_up_on)
    plan = build.plan(year=build.year(state="planning" if on_paper else "running"))
    activity = build.activity(plan)
    if on_paper:
        paper = Paper(build.APPROVAL_DAY, "7", SimpleUploadedFile("minutes.pdf", PDF))
        record_earlier_approval(year=plan.year, paper=paper, by=staff)
    else:
        build.approve(plan)
    build.entry(activity, 40, as_of=plan.year.end, verified=40)
    begin_edition(year=plan.year, by=staff)
    return Person(staff).admin("editions_prepare", 1403)


def test_paper_year_needs_no_reasons(staff):
    page = prepare(staff)
    assert page.find_form("behind:1403/1-reason")
    press(page, "Finalise the annual report")
    for work in works().values():
        work()
    for name in ("", "report.pdf"):
        assert "No reason was recorded" in page.browser.open(f"/en/progress/1403/editions/1/{name}").text


def test_year_running_at_setup_needs_reasons(staff):
    assert REQUIRED in prepare(staff, set_up_on="2025-03-20").text


def test_year_approved_here_needs_reasons(staff):
    assert REQUIRED in prepare(staff, on_paper=False).text


def test_optional_reason_can_be_removed(client, staff):
    url, names = prepare(staff).url, ("behind:1403/1-reason", "behind:1403/1-corrective_action")
    client.force_login(staff)
    submit_form(client, url, dict.fromkeys(names, "Wrong plan"), button="Save all fields")
    assert EditionNote.objects.exists()
    submit_form(client, url, dict.fromkeys(names, ""), button="Save all fields")
    assert not EditionNote.objects.exists()
