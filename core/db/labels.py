"""A migration operation for changes of wording. Migrations import it, so its arguments must stay as they are."""

from typing import Any

from django.db.migrations.operations.base import Operation, OperationCategory
from django.db.migrations.state import ModelState, ProjectState

FIELD_LABELS = frozenset({"verbose_name", "help_text", "choices", "error_messages", "validators"})
MODEL_LABELS = frozenset({"verbose_name", "verbose_name_plural", "permissions"})

Labels = dict[str, dict[str, Any]]


class AlterLabels(Operation):
    """Set the labels of many fields, models and constraints of one app in the migration state.

    ``AlterField`` renders the model and its relatives again for every field, although a label changes no table. This
    renders nothing. ``fields``: {"model.field": {argument: value}}. ``options``: {"model": {option: value}}.
    ``constraints``: {"model.constraint": error message}.
    """

    category = OperationCategory.ALTERATION

    def __init__(
        self, fields: Labels | None = None, options: Labels | None = None, constraints: dict[str, str] | None = None
    ) -> None:
        self.fields = fields or {}
        self.options = options or {}
        self.constraints = constraints or {}
        for changes, allowed in ((self.fields, FIELD_LABELS), (self.options, MODEL_LABELS)):
            if others := {name for labels in changes.values() for name in labels} - allowed:
                raise ValueError(f"AlterLabels cannot change {', '.join(sorted(others))}.")

    def state_forwards(self, app_label: str, state: ProjectState) -> None:
        """Fields and constraints are shared with earlier states, so they are replaced and never modified."""
        for path, labels in self.fields.items():
            model, name = path.split(".")
            fields = state.models[app_label, model].fields
            _name, _path, args, kwargs = fields[name].deconstruct()
            fields[name] = type(fields[name])(*args, **{**kwargs, **labels})
        for model, labels in self.options.items():
            state.models[app_label, model].options.update(labels)
        for path, message in self.constraints.items():
            model, name = path.split(".")
            set_constraint_message(state.models[app_label, model], name, message)

    def database_forwards(self, *args: Any) -> None:
        """No table changes."""

    def database_backwards(self, *args: Any) -> None:
        """No table changes."""

    def describe(self) -> str:
        return "Alter labels and help texts"


def set_constraint_message(model: ModelState, name: str, message: str) -> None:
    changed = model.get_constraint_by_name(name).clone()
    changed.violation_error_message = message
    model.options["constraints"] = [changed if one.name == name else one for one in model.options["constraints"]]
