"""Records that a file names and the portal lacks, such as an institution. “Import” adds them, and Undo removes them."""

import zlib
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any

from django.core.exceptions import ValidationError
from django.db import models
from django.utils.translation import gettext as _

from core.user_types import RequestUser
from spreadsheets.reading.columns import head_key

NEW = "+"  # an answer that begins with it adds a record; the name follows, unless it is the file's word


@dataclass(frozen=True)
class Addable:
    """A kind of record that a question offers to add by its name.

    ``add(name)`` saves one. ``announcement``: the preview's sentence, with ``%(name)s``.
    """

    model: type[models.Model]
    add: Callable[[str], models.Model]
    announcement: Any
    proposes_name: bool = True  # the file's word is a likely name for the record

    @property
    def permission(self) -> str:
        return f"{self.model._meta.app_label}.add_{self.model._meta.model_name}"

    @property
    def longest(self) -> int:
        field: Any = self.model._meta.get_field("name")
        return int(field.max_length)

    def placeholder(self, name: str) -> Any:
        """Return an unsaved record for the preview. Its negative key makes those of one name equal."""
        return self.model(pk=-1 - zlib.crc32(name_key(name).encode()), name=name)


@dataclass(frozen=True)
class Addition:
    addable: Addable
    name: str

    def __str__(self) -> str:
        return str(self.addable.announcement) % {"name": self.name}


def name_key(name: str) -> str:
    return head_key(name) or name


def is_placeholder(row: models.Model | None) -> bool:
    return row is not None and row.pk < 0


def add_records(additions: Iterable[Addition], *, by: RequestUser) -> list[models.Model]:
    """Call it in the import's transaction. Raises ValidationError if the user may not add one of them."""
    added = []
    for addition in additions:
        if not by.has_perm(addition.addable.permission):
            raise ValidationError(_("You do not have permission to add “%(name)s”.") % {"name": addition.name})
        added.append(addition.addable.add(addition.name))
    return added
