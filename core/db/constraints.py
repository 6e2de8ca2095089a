"""Shorthands for check and unique constraints in ``Meta.constraints``. ``words`` is the error message in forms."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import CheckConstraint, Q, UniqueConstraint, Value
from django.forms.models import BaseInlineFormSet


def always(condition: Q, name: str, words: Any = None) -> CheckConstraint:
    return CheckConstraint(condition=condition, name=name, violation_error_message=words)


def once(fields: list[str], name: str, words: Any = None, **more: Any) -> UniqueConstraint:
    """A unique constraint with an error message."""
    return UniqueConstraint(fields=fields, name=name, violation_error_message=words, **more)


def refuse_repeated(rows: BaseInlineFormSet) -> None:
    """Report duplicates in an inline formset as form errors.

    Django skips conditional unique constraints that include the parent's foreign key.
    """
    rules = [rule for rule in rows.model._meta.constraints if isinstance(rule, UniqueConstraint) and rule.condition]
    sent = set()
    for rule in rules:
        if rows.fk.name not in rule.fields:
            continue
        for form in rows.forms:
            if form.errors or not form.has_changed() or form in rows.deleted_forms:
                continue
            row = form.instance
            values = {field.name: Value(getattr(row, field.attname), field) for field in row._meta.concrete_fields}
            key = (rule.name, *(values[name].value for name in rule.fields))
            try:
                rule.validate(rows.model, row)  # type: ignore[attr-defined]  # not in the stubs
                if key in sent and Q(rule.condition).check(values):
                    raise ValidationError(rule.get_violation_error_message(), code="unique_together")
            except ValidationError as error:
                form.add_error(None, error)
            sent.add(key)
