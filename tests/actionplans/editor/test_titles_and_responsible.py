"""Titles of 500 characters, plans without a pillar, and who is responsible for an activity."""

import pytest
from django.test import Client

from actionplans.models import ActionPlan
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.editing import amend, confirm, edit, groups, submit, url

pytestmark = pytest.mark.django_db
LONG = "Joint work " * 45 + "ended"
PUBLIC = "/en/progress/1403/plans/1/"


def test_longest_titles_pass_through_amendments(editor, plan, meeting, staff):
    ActionPlan.objects.filter(pk=plan.pk).update(title=LONG, title_en=LONG)
    question = edit(editor, plan, activities__0__title=LONG, activities__0__title_en=LONG)
    confirm(editor, submit(editor, question, **{"identity-activities:1": "same"}))
    assert pending().agenda_item.title_en.endswith("…")

    adopt(staff)

    baseline = plan.baselines.get(version=2)
    assert baseline.words.title_en == LONG
    assert baseline.activities.get(activity__number=1).title_en == LONG


def test_pillar_is_shown_only_if_chosen(editor, plan):
    assert "Pillar" not in Client().get(f"{PUBLIC}history/").text

    confirm(editor, edit(editor, plan, pillar="services"))

    assert "Service providers" in Client().get(f"{PUBLIC}history/").text


def test_responsible_needs_no_decision(editor, plan):
    review = edit(editor, plan, activities__0__responsible="Sara Nouri")
    assert list(groups(review)) == ["at-once"]

    confirm(editor, review)

    assert "Sara Nouri" in editor.get(url(plan)).text
    assert "Sara Nouri" not in Client().get(PUBLIC).text


def test_new_activity_keeps_responsible(editor, plan, meeting, staff):
    new = {"title": "Fair", "start": "2024-12-01", "finish": "2025-01-01", "weight": "40", "responsible": "Sara"}
    amend(editor, plan, activities__1__DELETE="on", **{f"activities__2__{name}": one for name, one in new.items()})

    adopt(staff)

    assert plan.activities.get(title="Fair").responsible == "Sara"
