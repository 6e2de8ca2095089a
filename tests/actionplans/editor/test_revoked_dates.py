"""Revoking an amendment that gave an activity dates makes it undated again."""

import pytest

from actionplans.domain.defaults import were_dates_given
from council.services import revoke_decision
from tests.actionplans.approved_plan import adopt
from tests.actionplans.editing import amend

pytestmark = pytest.mark.django_db


def test_revocation_restores_the_answer(editor, other, meeting, staff):
    amend(editor, other, activities__0__start="1403/01/15")
    decision = adopt(staff)
    assert other.activities.get().has_dates
    revoke_decision(decision=decision, by=staff, why="Mistake")
    assert not were_dates_given(other.activities.get())
