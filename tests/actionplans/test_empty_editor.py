"""The editor of a plan that has no rows yet."""

import pytest

from tests.actionplans.editing import elements, url
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


@pytest.mark.parametrize("rows", [0, 1])
def test_the_removal_warning_and_the_total_need_a_row(client, facilitator, rows):
    plan = build.plan()
    for _row in range(rows):
        build.activity(plan)
    client.force_login(facilitator)

    page = client.get(url(plan, "edit"))

    assert page.text.count("Saving deletes the rows") == rows
    assert [one.get("hidden") is None for one in elements(page, ".weight-sum")] == [bool(rows)]
