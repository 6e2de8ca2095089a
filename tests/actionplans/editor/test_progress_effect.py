"""The review says what an amendment does to the plan's public figure."""

from decimal import Decimal

import pytest

from tests.actionplans.editing import edit, text_of
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]
NEW_ACTIVITY = {"activities__2__title": "Fair", "activities__2__weight": "50"}
HALVED = NEW_ACTIVITY | {"activities__0__weight": "30", "activities__1__weight": "20"}


def effect(editor, plan, fields):
    return text_of(edit(editor, plan, **fields), "#progress-effect")


def test_unverified_plan_gives_reported_progress(editor, plan):
    build.entry(plan.activities.get(number=1), Decimal(50))
    text = effect(editor, plan, HALVED)
    assert "reported progress goes from 30.0% to 15.0%" in text
    assert "A new activity starts at zero." in text


def test_verified_progress_comes_first(editor, plan):
    build.entry(plan.activities.get(number=1), Decimal(50), verified=Decimal(40))
    build.entry(plan.activities.get(number=2), Decimal(90))
    text = effect(editor, plan, HALVED)
    assert "verified progress goes from 24.0% to 12.0%" in text
    assert "A new activity starts at zero." in text


def test_reweighting_names_no_new_activity(editor, plan):
    build.entry(plan.activities.get(number=1), Decimal(50))
    text = effect(editor, plan, {"activities__0__weight": "20", "activities__1__weight": "80"})
    assert "reported progress goes from 30.0% to 10.0%" in text
    assert "new activity" not in text


def test_no_progress_needs_no_warning(editor, plan):
    review = edit(editor, plan, **HALVED)
    assert "Needs a council decision" in review.text
    assert text_of(review, "#progress-effect") == ""
