"""No copy of a plan carries a withheld text."""

import pytest
from django.urls import reverse

from actionplans.hooks.public_content import DELIVERABLE
from actionplans.models import Activity
from council.models import Cluster
from filing.withholding.services import withhold
from tests.actionplans import build_plans
from tests.filing.sending import downloaded
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "withheld")]
SECRET = "Reza has signed"
HARMLESS = "Twenty took part"


@pytest.fixture
def withheld(facilitator):
    plan = build.plan(1)
    activity = build.activity(plan, 50, done_when=SECRET, done_when_en=SECRET)
    build.activity(plan, 50, done_when=HARMLESS, done_when_en=HARMLESS)
    build.approve(plan)
    withhold(content=DELIVERABLE, row=activity, reason="Personal details", by=facilitator)


def test_next_year_starts_without_it(desk):
    Cluster.objects.update(years=4)
    year = build_plans.planning_year(1404)

    submit_form(desk, reverse("admin:actionplans_begin", args=[1404]), {"plan": Activity.objects.first().plan_id})

    copies = Activity.objects.filter(plan__year=year).order_by("number")
    assert list(copies.values_list("done_when", "done_when_en")) == [("", ""), (HARMLESS, HARMLESS)]


def test_file_for_importing_lacks_it(desk):
    book = downloaded(desk, reverse("admin:actionplans_blank"), year=1403)
    cells = [cell for sheet in book for row in sheet.values for cell in row]
    assert HARMLESS in cells
    assert SECRET not in cells
