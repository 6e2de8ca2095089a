"""The supervisor returns what was verified by mistake."""

import pytest
from django.core.exceptions import ValidationError
from django.test import Client

from actionplans import services
from actionplans.services.returns import return_verified
from tests.actionplans.approved_plan import START
from tests.actionplans.editing import url
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db


@pytest.fixture
def entry(plan, editor, facilitator, supervisor):
    row = services.record_entry(activity=plan.activities.first(), as_of=START, percent=40, by=facilitator)
    services.verify_entry(entry=row, by=supervisor)
    editor.force_login(supervisor)
    return row


def test_return_keeps_the_history(editor, plan, entry):
    page = url(plan, "plan_verified")
    assert page in editor.get(url(plan)).text

    submit_form(editor, page, {"row": f"activity-{entry.pk}", "reason": "Wrong workshop"}, twice=True)

    assert list(entry.verifications.values_list("verdict", flat=True)) == ["returned", "verified"]
    assert "Wrong workshop" in Client().get("/en/progress/1403/plans/1/history/").text
    assert list(plan.activities.returned()) == [entry.activity]


def test_refusal_keeps_the_input(editor, plan, entry):
    page = url(plan, "plan_verified")

    assert "checked" in editor.post(page, {"row": f"activity-{entry.pk}"}).text
    for rows in ([], [f"activity-{entry.pk}", "activity-0"]):
        assert "Wrong workshop" in editor.post(page, {"row": rows, "reason": "Wrong workshop"}).text
    assert entry.verifications.count() == 1


def test_only_supervisor_returns(editor, plan, entry, staff):
    editor.force_login(staff)

    assert editor.post(url(plan, "plan_verified"), {"row": f"activity-{entry.pk}", "reason": "No"}).status_code == 403


def test_row_is_returned_once(entry, supervisor):
    with pytest.raises(ValidationError, match="no longer verified"):
        return_verified(rows=[entry, entry], reason="Wrong", by=supervisor)

    assert entry.verifications.count() == 1
