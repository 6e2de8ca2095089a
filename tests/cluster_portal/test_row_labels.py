"""On a phone a table's head is hidden, so each cell with a control names it."""

import pytest
from lxml import html

from members.models import Network
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings

pytestmark = pytest.mark.django_db
CELLS = "//*[contains(@class, 'tabular')]//tr[not(contains(@class, 'more'))]/td[.//input[@type!='hidden'] or .//select]"


def network_page():
    network = Network.objects.create(key="one", name="شبکه", kind="business", legal_form="consortium")
    network.members.create(firm=build_firms.firm(), joined_on=build.APPROVAL_DAY)
    return f"members/network/{network.pk}/change/?edit"


def course_page():
    return f"trainings/course/{build_trainings.course().pk}/change/"


def plan_page():
    return f"actionplans/actionplan/{build.activity(build.plan()).plan_id}/edit/"


@pytest.mark.parametrize(
    ("page", "removal"), [(network_page, "Delete"), (course_page, "Delete"), (plan_page, "Remove")]
)
def test_every_control_in_a_row_has_a_label(client, facilitator, page, removal):
    client.force_login(facilitator)

    cells = html.fromstring(client.get(f"/en/admin/{page()}").text).xpath(CELLS)

    labels = [cell.get("data-label") for cell in cells]
    assert removal in labels
    assert all(labels)
