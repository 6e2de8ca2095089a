"""Linked items and their facts, in a form that can be stored as JSON and shown later in either language."""

import datetime as dt
from collections.abc import Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from django.utils import translation
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

LANGUAGES = ("fa", "en")

# A lazy translation, a text that is the same in both languages, or a pair of Persian and English.
Label = str | Promise | tuple[str, str]
Stored = dict[str, Any]


def in_both_languages(label: Label) -> dict[str, str]:
    if isinstance(label, tuple):
        return {"fa": label[0], "en": label[1] or label[0]}
    texts = {}
    for language in LANGUAGES:
        with translation.override(language):
            texts[language] = str(label)
    return texts


@dataclass(frozen=True)
class Fact:
    """One value of a linked item. Only ``key`` and ``value`` are compared, so a new translation is no change.

    Voters see every fact. The minutes, which become public, list only those marked ``in_minutes``.
    """

    key: str
    label: Label
    type: str
    value: Any
    wording: Label | None = None
    in_minutes: bool = False

    def stored(self) -> Stored:
        stored = {"key": self.key, "label": in_both_languages(self.label), "type": self.type, "value": self.value}
        if self.wording is not None:
            stored["wording"] = in_both_languages(self.wording)
        return stored | ({"in_minutes": True} if self.in_minutes else {})


@dataclass(frozen=True)
class Item:
    """One thing that a proposal acts on: ``action`` says what adoption does, ``title`` to what.

    ``key`` is unique within its subject and stays the same when the proposal moves. ``parts`` are the item's own rows,
    such as a plan's activities; they have no parts themselves, and the minutes leave them out.
    """

    key: str
    action: Label
    title: tuple[str, str]
    facts: Sequence[Fact] = field(default_factory=tuple)
    parts: Sequence["Item"] = field(default_factory=tuple)

    def stored(self, prefix: str = "") -> Stored:
        return {
            "key": f"{prefix}{self.key}",
            "action": in_both_languages(self.action),
            "title": in_both_languages(self.title),
            "facts": [fact.stored() for fact in self.facts if fact.value is not None],
            "parts": [part.stored() for part in self.parts],
        }


def text(key: str, label: Label, persian: str, english: str = "", *, in_minutes: bool = False) -> Fact:
    value = in_both_languages((persian or english, english)) if persian or english else None
    return Fact(key, label, "text", value, in_minutes=in_minutes)


def money(key: str, label: Label, rials: int | None, *, in_minutes: bool = False) -> Fact:
    return Fact(key, label, "money", None if rials is None else int(rials), in_minutes=in_minutes)


def number(key: str, label: Label, value: Decimal | int | str | None, *, in_minutes: bool = False) -> Fact:
    return Fact(key, label, "number", exact(value), in_minutes=in_minutes)


def percent(key: str, label: Label, value: Decimal | int | str | None, *, in_minutes: bool = False) -> Fact:
    return Fact(key, label, "percent", exact(value), in_minutes=in_minutes)


def day(key: str, label: Label, value: dt.date | None, *, in_minutes: bool = False) -> Fact:
    return Fact(key, label, "day", value.isoformat() if value else None, in_minutes=in_minutes)


def choice(key: str, label: Label, code: str | int | None, wording: Label, *, in_minutes: bool = False) -> Fact:
    """A choice or a related row: ``code`` is compared, ``wording`` is shown."""
    return Fact(key, label, "choice", None if code == "" else code, wording, in_minutes)


def flag(key: str, label: Label, *, value: bool, in_minutes: bool = False) -> Fact:
    return choice(key, label, int(value), _("Yes") if value else _("No"), in_minutes=in_minutes)


def exact(value: Decimal | int | str | None) -> str | None:
    """A number without trailing zeros, so that 12.50 from the database equals 12.5 from a form."""
    return None if value is None or value == "" else f"{Decimal(value).normalize():f}"
