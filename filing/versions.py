"""Two people edit one row: changes to different fields are merged, and the second person settles the others.

A versioned model has ``row_version``. Its edit form carries the version that was shown; the save raises it with one
conditional ``UPDATE … WHERE row_version = …``, so no race slips between the check and the write on either engine.
The version of any other row is a print of what the form shows of it; the save holds the row and looks once more.
"""

import datetime as dt
import hashlib
import json
from collections.abc import Iterator
from contextlib import contextmanager
from decimal import Decimal

from django import forms
from django.contrib.admin.utils import flatten_fieldsets
from django.core.exceptions import ValidationError
from django.db.models import F
from django.forms.formsets import DELETION_FIELD_NAME
from django.forms.models import BaseInlineFormSet, InlineForeignKeyField
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from core.db.constraints import refuse_repeated
from filing import idempotency
from filing.form_merge import MergingForm, VersionInput, replace_data
from persian.digits import localised
from persian.jalali import format_day, format_moment
from persian.numbers import number

FIELD = "row_version"
TRIES = 3


class RowChanged(Exception):  # noqa: N818  (an event between two people, not a fault)
    """Somebody saved the row between this form's check and its write. Nothing was written; ask the form again."""


class RowVersionField(forms.IntegerField):
    """The version that was shown. Rubbish counts as «not known»: the person then sees both values, never an error."""

    widget = forms.HiddenInput
    bound_field_class = VersionInput

    def __init__(self, **kwargs):
        super().__init__(required=False, min_value=0, **kwargs)

    def clean(self, value):
        try:
            return super().clean(value)
        except ValidationError:
            return None

    def has_changed(self, initial, data):
        return False


class VersionedFormMixin(MergingForm):
    """For a ModelForm of a model with ``row_version``; put it before ``ModelForm``.

    When the row has changed since it was shown, ``conflicts`` holds (label, theirs, yours) of every conflicting field,
    each such field has an error that shows both, and the form that is shown again carries the new version: saving once
    more is a decision made knowingly. ``save()`` claims the version; who saves the instance by hand after
    ``save(commit=False)`` calls ``claim_version()`` first, in one transaction with the write. Raises RowChanged.
    """

    row_version = RowVersionField()

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.conflicts = []
        self.current_version = self._version_shown() if self.instance.pk else None
        self.initial[FIELD] = self.current_version

    def _version_shown(self):
        if hasattr(type(self.instance), FIELD):
            return self.instance.row_version
        self.loaded = values_of(self.instance)
        self.columns = [field for field in columns_of(self.instance) if field.name in self.fields]
        return print_of({field.name: self.initial.get(field.name) for field in self.columns})

    def full_clean(self):
        self.conflicts = []
        super().full_clean()
        if self.is_bound and self.is_stale():
            self._show_both_values()

    def is_stale(self):
        """Whether somebody else saved this row since it was shown, and something differs from what stands here.

        A print that was not sent at all is of a page that shows none; a version that is missing counts as an old one.
        """
        if not hasattr(type(self.instance), FIELD) and self.add_prefix(FIELD) not in self.data:
            return False
        seen = getattr(self, "cleaned_data", {}).get(FIELD)
        return self.instance.pk is not None and seen != self.current_version and bool(self.differing())

    def differing(self):
        """The fields that both people changed. For a page without digests, all that differ from the row."""
        if self.conflicting_fields is not None:
            return self.conflicting_fields
        return [name for name in self.changed_data if name != DELETION_FIELD_NAME]

    def _show_both_values(self):
        for name in self.differing():
            bound = self[name]
            theirs = readable(bound.field, bound.initial)
            yours = readable(bound.field, self.cleaned_data.get(name, bound.data))
            if self.conflicting_fields and self.cleaned_data.get(self.deletion_field):
                yours = _("Delete")
            self.conflicts.append((bound.label, theirs, yours))
            self.add_error(
                name, _("Saved value: %(theirs)s. Your value: %(yours)s.") % {"theirs": theirs, "yours": yours}
            )
        self.add_error(
            None,
            _(
                "Someone else saved this while you were editing. Your changes are still in the form but have not been "
                "saved. Compare the fields below. Saving again will keep the values in the form."
            ),
        )
        self.data = self.data.copy()
        self.data[self.add_prefix(FIELD)] = str(self.current_version)

    def claim_version(self):
        """Raise the version if it still is the one this form was checked against; unchanged, only see that it is.

        One query, which also holds the row until the transaction ends. Raises RowChanged.
        """
        if not hasattr(type(self.instance), FIELD):
            self._hold_unchanged()
            return
        step = 1 if self.has_changed() else 0
        rows = type(self.instance).objects.filter(pk=self.instance.pk, row_version=self.current_version)
        if not rows.update(row_version=F(FIELD) + step):
            raise RowChanged(str(self.instance))
        self.instance.row_version = self.current_version = self.current_version + step

    def _hold_unchanged(self):
        """All columns are compared: the save writes them all."""
        held = self.instance._meta.base_manager.select_for_update().filter(pk=self.instance.pk).first()
        if held is None or values_of(held) != self.loaded:
            raise RowChanged(str(self.instance))
        if print_of({field.name: field.value_from_object(held) for field in self.columns}) != self.current_version:
            raise RowChanged(str(self.instance))

    def validate_constraints(self):
        """Rows of an inline may swap their unique values, so ``refuse_repeated`` checks the rules about the parent."""
        parent = {name for name, field in self.fields.items() if isinstance(field, InlineForeignKeyField)}
        if not parent:
            super().validate_constraints()
            return
        try:
            self.instance.validate_constraints(exclude=self._get_validation_exclusions() | parent)
        except ValidationError as error:
            self.add_error(None, error)

    def save(self, commit=True):
        if commit and self.instance.pk and not self.errors:
            self.claim_version()
        return super().save(commit)


def columns_of(row):
    return [*row._meta.concrete_fields, *row._meta.many_to_many]


def values_of(row):
    return {field.attname: field.value_from_object(row) for field in row._meta.concrete_fields}


def print_of(values):
    """A number that stands for what a form shows of a row; a list of rows in any order."""
    facts = {}
    for name, value in values.items():
        is_list = isinstance(value, list | tuple)
        facts[name] = sorted(str(getattr(one, "pk", one)) for one in value) if is_list else str(value)
    return int(hashlib.sha256(json.dumps(facts, sort_keys=True).encode()).hexdigest()[:12], 16)


class VersionedModelForm(VersionedFormMixin, forms.ModelForm):
    """The form of ``VersionedAdmin`` and ``VersionedInlineMixin``; derive from it for a form of your own."""


class VersionedInlineFormSet(BaseInlineFormSet):
    """A row that somebody changed since it was shown is not deleted unseen. (Django checks no form that is deleted.)"""

    def add_fields(self, form, index):
        """A row that somebody else has deleted stays deleted."""
        super().add_fields(form, index)
        form.has_lost_edits = False
        if form.is_bound and self.can_delete and index < self.initial_form_count() and form.instance.pk is None:
            form.has_lost_edits = form[FIELD].was_edited() and not form[DELETION_FIELD_NAME].data
            replace_data(form, {form.add_prefix(DELETION_FIELD_NAME): ["on"]})

    def clean(self):
        refuse_repeated(self)
        if any(self.errors):
            return
        super().clean()
        for form in self.deleted_forms:
            if form.has_lost_edits:
                typed = [readable(one.field, one.data) for one in form.visible_fields() if one.name in form.base_fields]
                text = _("Someone else has deleted a row that you changed. Add it again if you need it: %(values)s")
                raise ValidationError(text % {"values": _(", ").join(typed)})
            if form.conflicts:
                raise ValidationError(
                    _(
                        "Someone else has changed “%(row)s” since you opened it. Review it before trying to delete it "
                        "again."
                    )
                    % {"row": form.instance}
                )

    def temporary_values(self, index):
        """Override it if the model has a unique constraint: values with which this row collides with no other."""
        return {}

    def save_existing_objects(self, commit=True):
        """Rows may take over each other's unique values, so all that change or go give theirs up first."""
        for index, form in enumerate(self.initial_forms):
            if commit and form.instance.pk and form.has_changed():
                form.claim_version()
                if values := self.temporary_values(index):
                    self.model.objects.filter(pk=form.instance.pk).update(**values)
        return super().save_existing_objects(commit)

    def save_existing(self, form, obj, commit=True):
        """The row's version has been claimed already."""
        form.save(commit=False)
        if commit:
            obj.save()
            form.save_m2m()
        return obj


class _VersionedFieldsets:
    """Shows the hidden field wherever the row may be changed; the model's own column stays out of the form."""

    form = VersionedModelForm

    def get_exclude(self, request, obj=None):
        return [*(super().get_exclude(request, obj) or []), FIELD]

    def get_fields(self, request, obj=None):
        return [name for name in super().get_fields(request, obj) if name != FIELD]

    def get_fieldsets(self, request, obj=None):
        fieldsets = super().get_fieldsets(request, obj)
        if obj is None or not self.has_change_permission(request, obj):
            return fieldsets
        (title, options), *rest = fieldsets
        fields = [name for name in options["fields"] if name != FIELD]
        return [(title, options | {"fields": [*fields, FIELD]}), *rest]


def with_part(form, part):
    """The form with what every form of the desk carries, whoever wrote it."""
    return form if issubclass(form, part) else type(form.__name__, (part, form), {"__module__": form.__module__})


class VersionedInlineMixin(_VersionedFieldsets):
    """For TabularInline and StackedInline, one version per row; put it first."""

    formset = VersionedInlineFormSet

    def get_formset(self, request, obj=None, **kwargs):
        return super().get_formset(
            request, obj, form=with_part(kwargs.pop("form", self.form), VersionedFormMixin), **kwargs
        )


class VersionedAdmin(_VersionedFieldsets, idempotency.OnceAdmin):
    """The base of every ModelAdmin with a form: two people do not wipe each other's changes, sent twice adds once.

    Put it before other bases, after mixins. Its own form, if any, need know nothing of it.
    """

    def get_form(self, request, obj=None, change=False, **kwargs):
        names = kwargs["fields"] if "fields" in kwargs else flatten_fieldsets(self.get_fieldsets(request, obj))
        kwargs["fields"] = names and [name for name in names if name not in (FIELD, idempotency.FIELD)]
        form = super().get_form(request, obj, change=change, **kwargs)
        return with_part(form, VersionedFormMixin if obj else idempotency.OnceForm)

    def get_fieldsets(self, request, obj=None):
        fieldsets = super().get_fieldsets(request, obj)
        if obj is not None or not fieldsets:
            return fieldsets
        (title, options), *rest = fieldsets
        return [(title, options | {"fields": [*options["fields"], idempotency.FIELD]}), *rest]

    def save_model(self, request, obj, form, change):
        if change:
            form.claim_version()
        super().save_model(request, obj, form, change)

    def changeform_view(self, request, *args, **kwargs):
        """A save that lost the race was rolled back whole; asked again, the form sees and shows the other's values."""
        for _try in range(TRIES - 1):
            try:
                return super().changeform_view(request, *args, **kwargs)
            except RowChanged:
                continue
        return super().changeform_view(request, *args, **kwargs)


@contextmanager
def revalidate_on_refusal() -> Iterator[None]:
    """For ``save_model()``: a service that refuses what the form has just accepted met a concurrent change."""
    try:
        yield
    except ValidationError as refusal:
        raise RowChanged from refusal


YES_NO = {True: gettext_lazy("yes"), False: gettext_lazy("no")}


def readable(field, value):
    """A field's value as a person reads it in the active language: labels of choices, Jalali days; «—» for nothing."""
    if isinstance(field, forms.ModelChoiceField):
        text = _readable_rows(field, value)
    elif isinstance(field, forms.BooleanField):
        text = str(YES_NO[bool(value)])
    elif isinstance(field, forms.ChoiceField):
        text = _readable_choice(field, value)
    else:
        text = _readable_plain(value)
    return text or "—"


def _readable_rows(field, value):
    """One related row or several; a key that is none of the offered rows is shown as it was sent."""
    if value in field.empty_values:
        return ""
    several = isinstance(field, forms.ModelMultipleChoiceField)
    keys = [getattr(one, "pk", one) for one in (value if several else [value])]
    try:
        rows = field.queryset.filter(pk__in=keys)
        return _(", ").join(field.label_from_instance(row) for row in rows) or _readable_plain(value)
    except ValueError, TypeError, OverflowError:
        return _readable_plain(value)


def _readable_choice(field, value):
    flat = {}
    for key, label in field.choices:
        flat.update(label if isinstance(label, list | tuple) else {key: label})
    values = value if isinstance(value, list | tuple | set) else [value]
    labels = {str(key): str(label) for key, label in flat.items()}
    return _(", ").join(labels.get(str(one), str(one)) for one in values if one not in field.empty_values)


def _readable_plain(value):
    if isinstance(value, dt.date):
        return format_moment(value) if isinstance(value, dt.datetime) else format_day(value)
    if isinstance(value, dt.time):
        return localised(f"{value:%H:%M}")
    if isinstance(value, Decimal | int) and not isinstance(value, bool):
        return number(value)
    if isinstance(value, list | tuple):
        return _(", ").join(_readable_plain(one) for one in value)
    if isinstance(value, str | Promise):
        return str(value)
    return "" if value is None else str(value)
