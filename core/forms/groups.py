"""How an admin form arranges its ``fieldsets``: headings, lines and folds, with the English fields last."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django import forms
from django.contrib.admin.utils import flatten, flatten_fieldsets
from django.utils.translation import gettext as _

from core.forms.renderer import DrawnField


@dataclass(frozen=True)
class FieldGroup:
    """``lines`` hold bound fields and read-only facts."""

    title: object
    lines: list[list[Any]]
    description: object = ""
    may_fold: bool = False

    @property
    def inputs(self) -> list[DrawnField]:
        return [field for line in self.lines for field in line if isinstance(field, DrawnField)]

    @property
    def is_optional(self) -> bool:
        """Whether the heading says “(optional)” for all its fields."""
        return bool(self.title and self.inputs) and all(field.is_optional for field in self.inputs)

    @property
    def is_folded(self) -> bool:
        """Never if a field must be filled in."""
        return self.may_fold and not any(
            one.field.required and one.initial in one.field.empty_values for one in self.inputs
        )

    @property
    def is_open(self) -> bool:
        return any(one.errors or one.lost_upload or has_text(one) for one in self.inputs)


def has_text(field: DrawnField) -> bool:
    return isinstance(field.field, forms.CharField) and bool(field.value())


def field_groups(form: Any, fieldsets: Iterable[Any], read_only: Mapping[str, Any]) -> list[FieldGroup]:
    """The groups that have something to show. ``read_only`` has a fact, or None, for each name that is no input."""
    shown = {field.name: field for field in form.visible_fields() if is_asked(field)} | dict(read_only)
    groups = []
    english = []
    for title, options in fieldsets:
        lines = []
        for names in options["fields"]:
            fields = [shown[name] for name in flatten([names]) if shown.get(name) is not None]
            english += [[field] for field in fields if is_translation(field)]
            if line := [field for field in fields if not is_translation(field)]:
                lines.append(line)
        description = options.get("description", "")
        groups.append(FieldGroup(title, lines, description, may_fold=bool(title and description)))
    groups.append(FieldGroup(_("In English"), english, may_fold=True))
    return [group for group in groups if group.lines]


def is_asked(field: DrawnField) -> bool:
    has_no_answers = field.widget_type == "radioselect" and getattr(field.field, "choices", None) == []
    return not (field.is_skipped or has_no_answers)


def is_translation(field: object) -> bool:
    return isinstance(field, DrawnField) and field.is_english and not field.field.required


def fieldsets_of(form: Any) -> list[Any]:
    """The form's own ``fieldsets``, if any. Fields that they do not name join the first."""
    fieldsets = getattr(form, "fieldsets", None) or [(None, {"fields": []})]
    (title, options), *rest = fieldsets
    named = flatten_fieldsets(fieldsets)
    others = [name for name in form.fields if name not in named]
    return [(title, options | {"fields": [*options["fields"], *others]}), *rest]
