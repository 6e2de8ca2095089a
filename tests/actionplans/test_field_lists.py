"""Every editable field of a plan, an activity or an indicator is in the lists that must know it."""

from unittest import mock

import pytest
from django.contrib.admin.utils import flatten_fieldsets

from actionplans.admin.editing.forms import PlanForm
from actionplans.domain.amendments.snapshots import ACTIVITIES, FIELDS, INDICATORS, MANY_TO_MANY, MODELS, PLAN
from actionplans.domain.editing.changes import AT_ONCE
from actionplans.models import BaselineActivity, BaselineWords
from actionplans.services import baselines, opening, undoing
from tests.actionplans.approved_plan import running_plan

IDENTITY = {PLAN: {"id", "year"}, ACTIVITIES: {"id", "plan", "number"}, INDICATORS: {"id", "plan", "number"}}
# Next year's copy sets these in another way, or leaves them empty on purpose.
NOT_COPIED = {
    PLAN: {"number", "weight", "sections", "partners"},
    ACTIVITIES: {"weight", "start", "finish"},
    INDICATORS: {"baseline_value", "baseline_on"},
}
OR_AT_ONCE = "or, if a change needs no decision, to AT_ONCE in actionplans/domain/editing/changes.py"


def fields_of(model):
    return {field.name for field in (*model._meta.fields, *model._meta.many_to_many) if field.editable}


def editable(kind):
    return fields_of(MODELS[kind]) - IDENTITY[kind]


def assert_listed(names, listed, place):
    assert names
    missing = ", ".join(sorted(set(names) - set(listed)))
    assert not missing, f"Add {missing} to {place}. See docs/development/migrations.md."


@pytest.mark.parametrize("kind", IDENTITY)
def test_editor_knows_every_field(kind):
    assert_listed(editable(kind), FIELDS[kind], f"FIELDS[{kind.upper()}] in actionplans/domain/amendments/snapshots.py")


def test_editor_knows_many_to_many_fields():
    names = [field.name for field in MODELS[PLAN]._meta.many_to_many if field.editable]
    assert_listed(names, MANY_TO_MANY, "MANY_TO_MANY in actionplans/domain/amendments/snapshots.py")


def test_add_page_places_every_field():
    names = {name.removesuffix("_en") for name in editable(PLAN)}
    assert_listed(names, flatten_fieldsets(PlanForm.fieldsets), "PLAN_DETAILS in actionplans/admin/editing/forms.py")


@pytest.mark.parametrize(
    ("kind", "name"), [(PLAN, "OF_PLAN"), (ACTIVITIES, "OF_ACTIVITY"), (INDICATORS, "OF_INDICATOR")]
)
def test_copy_knows_every_field(kind, name):
    place = f"{name} in actionplans/services/opening.py, or to NOT_COPIED in this test"
    assert_listed(editable(kind) - NOT_COPIED[kind], getattr(opening, name), place)


def test_amendment_knows_every_plan_field():
    """Only a draft's number can change, and ``amend_plan`` has its own code for the weight and the lead."""
    names = editable(PLAN) - AT_ONCE - {"number", "weight", "lead"}
    assert_listed(names, baselines.WORDS, f"WORDS in actionplans/services/baselines.py {OR_AT_ONCE}")


def test_baseline_has_every_plan_text():
    assert_listed(baselines.WORDS, fields_of(BaselineWords), "BaselineWords in actionplans/models/baseline.py")


def test_baseline_stores_every_activity_field(staff):
    with mock.patch.object(baselines, "BaselineActivity", wraps=BaselineActivity) as model:
        running_plan(staff)

    place = f"the model BaselineActivity and freeze() in actionplans/services/baselines.py {OR_AT_ONCE}"
    assert_listed(editable(ACTIVITIES) - AT_ONCE, model.call_args.kwargs, place)


def test_undo_knows_every_activity_field():
    """``restore_activity`` has its own code for “done when”."""
    names = editable(ACTIVITIES) - AT_ONCE - {"done_when", "done_when_en"}
    assert_listed(names, undoing.FROZEN, f"FROZEN in actionplans/services/undoing.py {OR_AT_ONCE}")
