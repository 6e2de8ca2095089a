"""Linked items and their facts, in a form that can be stored as JSON and shown later in either language."""

import datetime as dt
from collections.abc import Sequence
from dataclasses import asdict, dataclass, field
from decimal import Decimal
from typing import Any

from django.utils import translation
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from persian.numbers import DASH

LANGUAGES = ("fa", "en")

# A lazy translation, a text that is the same in both languages, or a pair of Persian and English.
Label = str | Promise | tuple[str, str]
Stored = dict[str, Any]


class Translations:
    """Labels that are translated together, because switching the language costs more than translating one."""

    def __init__(self) -> None:
        self.waiting: list[tuple[Label, dict[str, str]]] = []

    def add(self, label: Label) -> dict[str, str]:
        """The label in both languages. Unless it is a pair, ``fill()`` writes them into the result."""
        if isinstance(label, tuple):
            return {"fa": label[0], "en": label[1] or label[0]}
        texts: dict[str, str] = {}
        self.waiting.append((label, texts))
        return texts

    def fill(self) -> None:
        for language in LANGUAGES if self.waiting else ():
            with translation.override(language):
                for label, texts in self.waiting:
                    texts[language] = str(label)


def in_both_languages(label: Label) -> dict[str, str]:
    translations = Translations()
    texts = translations.add(label)
    translations.fill()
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

    def stored(self, translations: Translations) -> Stored:
        stored = {"key": self.key, "label": translations.add(self.label), "type": self.type, "value": self.value}
        if self.wording is not None:
            stored["wording"] = translations.add(self.wording)
        return stored | ({"in_minutes": True} if self.in_minutes else {})


@dataclass(frozen=True)
class ShownDifference:
    """One row of a before-and-after table, as plain text in one language."""

    what: str
    where: str
    before: str
    after: str
    note: str = ""

    @property
    def name(self) -> str:
        return " · ".join(filter(None, [self.where, self.what]))

    def __str__(self) -> str:
        if self.before == DASH:
            line = f"{self.name}: {self.after}"
        else:
            line = _("{name}: from {old} to {new}").format(name=self.name, old=self.before, new=self.after)
        return f"{line} ({self.note})" if self.note else line


@dataclass(frozen=True)
class Difference:
    """One change that adoption makes. Only ``key`` and ``value`` are compared, and nothing if the key is empty."""

    key: str
    value: Any
    persian: ShownDifference
    english: ShownDifference

    def stored(self) -> Stored:
        return {"key": self.key, "value": self.value, "fa": asdict(self.persian), "en": asdict(self.english)}


@dataclass(frozen=True)
class Item:
    """One thing that a proposal acts on: ``action`` says what adoption does, ``title`` to what.

    ``key`` is unique within its subject and stays the same when the proposal moves. ``parts`` are the item's own rows,
    such as a plan's activities; they have no parts themselves, and the minutes leave them out. ``changes`` is the
    before-and-after table of an item that alters something. An item that is a row of such a table ``is_hidden``.
    Items with the same ``table`` (an action and a title) are shown last, as the rows of one table.
    """

    key: str
    action: Label
    title: tuple[str, str]
    facts: Sequence[Fact] = field(default_factory=tuple)
    parts: Sequence[Item] = field(default_factory=tuple)
    changes: Sequence[Difference] | None = None
    is_hidden: bool = False
    table: tuple[Label, Label] | None = None

    def stored(self, prefix: str = "") -> Stored:
        translations = Translations()
        stored = self.stored_with(translations, prefix)
        translations.fill()
        return stored

    def stored_with(self, translations: Translations, prefix: str = "") -> Stored:
        return {
            "key": f"{prefix}{self.key}",
            "action": translations.add(self.action),
            "title": translations.add(self.title),
            "facts": [fact.stored(translations) for fact in self.facts if fact.value is not None],
            "parts": [part.stored_with(translations) for part in self.parts],
            **({} if self.changes is None else {"changes": [row.stored() for row in self.changes]}),
            **({"is_hidden": True} if self.is_hidden else {}),
            **({"table": [translations.add(label) for label in self.table]} if self.table else {}),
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
