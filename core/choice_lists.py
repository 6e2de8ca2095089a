"""Lists of choices that a cluster can edit, such as the types of courses.

The built-in entries always exist, and no entry is ever deleted, so a stored key keeps its meaning. An entry that the
cluster does not use is only no longer offered in forms.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.db import models

from core import cluster_settings
from persian.pairs import in_language

KEY_LENGTH = 30


@dataclass(frozen=True)
class Entry:
    """``name`` is empty while the entry has its built-in label. One that is not ``is_listed`` is not shown to staff."""

    key: str
    name: str = ""
    name_en: str = ""
    is_offered: bool = True
    is_listed: bool = True


class ChoiceList:
    """``key`` names it in ``Cluster.lists``. ``describe(key)`` gives the label of an added entry without a name."""

    def __init__(self, key: str, built_in: Sequence[tuple[str, Any]], describe: Callable[[str], str] = str) -> None:
        self.key = key
        self.built_in = dict(built_in)
        self.describe = describe

    def entries(self) -> list[Entry]:
        return self.entries_of(cluster_settings.cluster())

    def entries_of(self, cluster: Any) -> list[Entry]:
        stored = [Entry(**row) for row in (getattr(cluster, "lists", None) or {}).get(self.key, [])]
        known = {entry.key for entry in stored}
        return [*stored, *(Entry(key) for key in self.built_in if key not in known)]

    def find(self, key: str) -> Entry:
        return next((entry for entry in self.entries() if entry.key == key), Entry(key))

    def label(self, entry: Entry) -> str:
        if entry.name:
            return str(in_language(entry.name, entry.name_en))
        return str(self.built_in.get(entry.key) or self.describe(entry.key))

    def choices(self) -> list[tuple[str, str]]:
        return [(entry.key, self.label(entry)) for entry in self.entries()]

    def offered(self) -> list[tuple[str, str]]:
        return [(entry.key, self.label(entry)) for entry in self.entries() if entry.is_offered]

    def has(self, key: str) -> bool:
        return key in self.built_in or any(entry.key == key for entry in self.entries())


class ListSelect(forms.Select):
    """Leaves out the entries that are not offered, except the one that the record already has."""

    def __init__(self, choice_list: ChoiceList, attrs: dict[str, Any] | None = None) -> None:
        super().__init__(attrs)
        self.choice_list = choice_list

    def optgroups(self, name: str, value: Any, attrs: Any = None) -> list[Any]:
        hidden = {entry.key for entry in self.choice_list.entries() if not entry.is_offered} - set(value)
        return [group for group in super().optgroups(name, value, attrs) if group[1][0]["value"] not in hidden]


class ListField(models.CharField):
    """A key of a ``ChoiceList``. To migrations it is a plain ``CharField``, because its choices are data."""

    def __init__(self, *args: Any, choice_list: ChoiceList, **kwargs: Any) -> None:
        self.choice_list = choice_list
        kwargs.update(max_length=KEY_LENGTH, choices=choice_list.choices)
        super().__init__(*args, **kwargs)

    def deconstruct(self) -> Any:
        name, _path, args, kwargs = super().deconstruct()
        del kwargs["choices"]
        return name, "django.db.models.CharField", args, kwargs

    def clone(self) -> Any:
        _name, _path, args, kwargs = self.deconstruct()
        return models.CharField(*args, **kwargs)

    def check(self, **kwargs: Any) -> Any:
        """System checks run before the tables exist, so they see the built-in entries."""
        with cluster_settings.read_from(lambda: None):
            return super().check(**kwargs)

    def validate(self, value: Any, model_instance: Any) -> None:
        if value in self.empty_values:
            super().validate(value, model_instance)
        elif not self.choice_list.has(value):
            raise ValidationError(self.error_messages["invalid_choice"], "invalid_choice", {"value": value})

    def formfield(self, *args: Any, **kwargs: Any) -> Any:
        kwargs.setdefault("widget", ListSelect(self.choice_list))
        return super().formfield(*args, **kwargs)
