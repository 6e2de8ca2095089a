"""The proposal form of a year that has budget lines to propose, but no draft plan."""

from tests.support import build
from tests.support.forms import submit_form


def test_empty_choice_asks_for_a_budget_line(staff_client, cluster):
    plan = build.activity().plan
    build.approve(plan)
    build.funding(plan)
    url = "/en/admin/actionplans/actionplan/propose/1403/"

    page = submit_form(staff_client, url, {"held_on": "1403/06/01", "fundings": None})

    assert list(page.response.context["form"].errors) == ["fundings"]
