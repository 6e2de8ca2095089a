"""The migration operation that rewords labels."""

import pytest
from django.db import models
from django.db.migrations.state import ModelState, ProjectState

from core.db.labels import AlterLabels


def labels_of(state):
    model = state.models["shop", "item"]
    field = model.fields["name"]
    message = model.get_constraint_by_name("unique_name").violation_error_message
    return field.verbose_name, field.max_length, model.options["verbose_name"], message


def test_labels_change_in_the_new_state_only():
    constraint = models.UniqueConstraint(fields=["name"], name="unique_name", violation_error_message="Taken.")
    fields = [("name", models.CharField("name", max_length=20))]
    before = ProjectState()
    before.add_model(ModelState("shop", "Item", fields, {"verbose_name": "item", "constraints": [constraint]}))
    after = before.clone()

    AlterLabels(
        fields={"item.name": {"verbose_name": "title"}},
        options={"item": {"verbose_name": "product"}},
        constraints={"item.unique_name": "Already in use."},
    ).state_forwards("shop", after)

    assert labels_of(before) == ("name", 20, "item", "Taken.")
    assert labels_of(after) == ("title", 20, "product", "Already in use.")


@pytest.mark.parametrize(
    "changes", [{"fields": {"item.name": {"max_length": 5}}}, {"options": {"item": {"db_table": "other"}}}]
)
def test_a_change_to_the_table_is_refused(changes):
    with pytest.raises(ValueError, match="cannot change"):
        AlterLabels(**changes)
