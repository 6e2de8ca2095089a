"""The record pages of findings and purchases."""

import pytest

from market.models import Finding
from tests.market import build_cases, build_findings
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
FINDINGS = "/en/admin/market/finding"


@pytest.fixture(autouse=True)
def signed_in(client, staff):
    client.force_login(staff)


def test_linked_plan_prevents_deletion(client):
    finding, plan = build_findings.addressed()
    response = client.post(f"/admin/market/finding/{finding.pk}/mistake/", {"why": "Typed twice"})
    assert response.status_code == 422
    assert plan.title in response.context["refusals"][0][0]
    assert Finding.objects.get().plans.get() == plan


def test_row_button_unlinks_its_plan(client):
    finding, _plan = build_findings.addressed()
    submit_form(client, f"{FINDINGS}/{finding.pk}/change/", button="Unlink").accepted()
    assert not finding.links.exists()


@pytest.mark.parametrize("is_reporter", [True, False])
def test_note_is_hidden_from_the_reporter(client, staff, facilitator, is_reporter):
    case = build_cases.row(state="rejected", note="Doubtful", filed_by=staff if is_reporter else facilitator)
    page = client.get(f"/admin/market/procurementcase/{case.pk}/change/")
    assert ("Doubtful" in page.text) is not is_reporter
