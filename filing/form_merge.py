"""Three-way merge of a submitted form with what somebody else saved since it was opened.

The page carries a digest of each value that it started with. Comparing it with the stored and the submitted value
tells who changed the field. The digests grant nothing: the sender could overwrite any of these fields anyway.
"""

import hashlib
from typing import Any

from django import forms
from django.forms.formsets import DELETION_FIELD_NAME
from django.utils.datastructures import MultiValueDict
from django.utils.html import format_html
from django.utils.safestring import SafeString

from core.forms.renderer import DrawnField

Inputs = dict[str, list[str]]  # by HTML name


class VersionInput(DrawnField):
    """A hidden version number, followed by the digests of the stored values."""

    @property
    def digests_name(self) -> str:
        return f"{self.html_name}_digests"

    def as_widget(self, *args: Any, **kwargs: Any) -> SafeString:
        html = super().as_widget(*args, **kwargs)
        if self.initial is None or not isinstance(self.form, MergingForm):
            return html
        by_name = {field.name: _digest(_stored(field)) for field in _mergeable(self.form)}
        if self.form.conflicting_fields and str(self.data) != str(self.initial):
            # A conflict lasts until the form takes the current version, which it does when it warns the user.
            original = self.original_digests()
            by_name |= {name: original.get(name, _digest({})) for name in self.form.conflicting_fields}
        digests = " ".join(f"{name}:{digest}" for name, digest in by_name.items())
        return format_html('{}<input type="hidden" name="{}" value="{}">', html, self.digests_name, digests)

    def original_digests(self) -> dict[str, str]:
        pairs = (pair.partition(":") for pair in str(self.form.data.get(self.digests_name, "")).split())
        return {name: digest for name, _colon, digest in pairs if name in self.form.fields}

    def was_edited(self) -> bool:
        return any(_digest(_submitted(self.form[name])) != digest for name, digest in self.original_digests().items())

    def merge(self, *, is_deleting: bool) -> list[str] | None:
        """Put the other person's values into the fields that this user left alone, and return the conflicting ones.

        Without conflicts, the form takes the current version. Returns None if the page sent no digests.
        """
        original = self.original_digests()
        if not original:
            return None
        conflicts: list[str] = []
        merged: Inputs = {}
        for field in _mergeable(self.form):
            stored = _stored(field)
            before = original.get(field.name, _digest({}))
            if _digest(stored) == before:
                continue
            if _digest(_submitted(field)) == before:
                merged |= stored
                conflicts += [field.name] if is_deleting else []
            elif field.field.has_changed(field.initial, field.data):
                conflicts.append(field.name)
        if not conflicts and str(self.data) != str(self.initial):
            merged[self.html_name] = [str(self.initial)]
        if merged:
            replace_data(self.form, merged)
        return conflicts


class MergingForm(forms.Form):
    """Merges before it validates. ``version_field`` names its ``RowVersionField``."""

    version_field = "row_version"
    deletion_field = DELETION_FIELD_NAME
    conflicting_fields: list[str] | None = None
    is_merged = False

    def merge(self) -> None:
        """Not in ``__init__``, because subclasses add fields and initial values after it."""
        if self.is_merged or not self.is_bound:
            return
        self.is_merged = True
        version = self[self.version_field]
        if isinstance(version, VersionInput) and version.initial is not None:
            is_deleting = self.deletion_field in self.fields and self[self.deletion_field].data
            self.conflicting_fields = version.merge(is_deleting=is_deleting)

    def has_changed(self) -> bool:
        self.merge()
        return super().has_changed()

    def full_clean(self) -> None:
        self.merge()
        super().full_clean()


def replace_data(form: forms.BaseForm, inputs: Inputs) -> None:
    """Change a copy of the form's data: the original belongs to the request and to the page's other forms."""
    data = MultiValueDict({name: _values(form.data, name) for name in form.data})
    for name, values in inputs.items():
        data.setlist(name, values)
        if not values:
            del data[name]
    form.data = data


def _mergeable(form: forms.BaseForm) -> list[forms.BoundField]:
    return [
        form[name]
        for name, field in form.fields.items()
        if not (field.disabled or field.widget.is_hidden or isinstance(field, forms.FileField))
    ]


def _stored(field: forms.BoundField) -> Inputs:
    return _inputs(field.field.widget, field.html_name, field.field.prepare_value(field.initial))


def _submitted(field: forms.BoundField) -> Inputs:
    return {name: _values(field.form.data, name) for name in _stored(field)}


def _inputs(widget: Any, name: str, value: object) -> Inputs:
    """What a browser sends for a widget that shows this value."""
    widget = getattr(widget, "widget", widget)  # the admin wraps the widgets of relations
    if hasattr(widget, "widgets_names"):
        inputs: Inputs = {}
        for part, suffix, one in zip(widget.widgets, widget.widgets_names, widget.decompress(value), strict=False):
            inputs |= _inputs(part, name + suffix, one)
        return inputs
    if isinstance(widget, forms.CheckboxInput):
        return {name: ["on"] if widget.check_test(value) else []}
    shown = widget.format_value(value)
    return {name: shown if isinstance(shown, list) else ["" if shown is None else str(shown)]}


def _values(data: Any, name: str) -> list[Any]:
    value = data.getlist(name) if hasattr(data, "getlist") else data.get(name, [])
    return value if isinstance(value, list) else [value]


def _digest(inputs: Inputs) -> str:
    """Browsers change line endings, and send choices in their own order."""
    texts = sorted(str(text).replace("\r\n", "\n").strip() for values in inputs.values() for text in values)
    return hashlib.sha256(repr([text for text in texts if text]).encode()).hexdigest()[:12]
