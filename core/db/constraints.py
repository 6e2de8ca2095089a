"""Shorthands for check and unique constraints in ``Meta.constraints``. ``words`` is the error message in forms."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import CheckConstraint, Model, Q, UniqueConstraint, Value
from django.forms.formsets import DELETION_FIELD_NAME
from django.forms.models import BaseInlineFormSet


def always(condition: Q, name: str, words: Any = None) -> CheckConstraint:
    return CheckConstraint(condition=condition, name=name, violation_error_message=words)


def once(fields: list[str], name: str, words: Any = None, **more: Any) -> UniqueConstraint:
    """A unique constraint with an error message."""
    return UniqueConstraint(fields=fields, name=name, violation_error_message=words, **more)


def refuse_repeated(rows: BaseInlineFormSet) -> None:
    """Report duplicates among the rows as they would be after saving, including any that somebody else has added.

    Django would compare each row with the stored ones, or the submitted rows with each other only.
    """
    shown = {form.instance.pk for form in rows.initial_forms}
    kept = [form for form in rows.forms if form.is_valid() and not form.cleaned_data.get(DELETION_FIELD_NAME)]
    unchanged = [form.instance for form in kept if form.instance.pk and not form.has_changed()]
    unchanged += [row for row in rows.get_queryset() if row.pk not in shown]
    for rule in rows.fk.model._meta.constraints:
        if not isinstance(rule, UniqueConstraint) or rows.fk.name not in rule.fields:
            continue
        names = [name for name in rule.fields if name != rows.fk.name]
        taken = {_unique_key(row, names, rule.condition) for row in unchanged}
        for form in kept:
            key = _unique_key(form.instance, names, rule.condition) if form.has_changed() else None
            if key and key in taken:
                form.add_error(None, ValidationError(rule.get_violation_error_message(), code="unique_together"))
            taken.add(key)


def _unique_key(row: Model, names: list[str], condition: Q | None) -> tuple[Any, ...] | None:
    """The values that must be unique, or None if the constraint does not apply to the row."""
    values = {field.name: Value(getattr(row, field.attname), field) for field in row._meta.concrete_fields}
    key = tuple(values[name].value for name in names)
    return None if None in key or (condition and not condition.check(values)) else key
