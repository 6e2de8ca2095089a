"""The cluster's modules and editable lists in its data file. Like its name, they are loaded only into a new portal."""

import re
from collections.abc import Sequence
from contextlib import AbstractContextManager
from dataclasses import asdict
from typing import Any

from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _

from core import cluster_settings, modules
from core.choice_lists import KEY_LENGTH, ChoiceList, Entry
from core.data_files import files
from core.palette import validate_accent
from council.models import Cluster
from council.services.lists import save_list
from council.services.modules import switch_modules
from persian.text import normalise


def accent(value: Any) -> str:
    colour: str = files.text(value).strip().lower()
    try:
        validate_accent(colour)
    except ValidationError as error:
        raise ValueError(error.messages[0]) from None
    return colour


def entry_key(value: Any) -> str:
    key: str = files.text(value)
    if not re.fullmatch(rf"[a-z0-9_]{{1,{KEY_LENGTH}}}", key):
        raise ValueError(_("Use at most 30 lower-case Latin letters, digits and underscores."))
    return key


KIND = {"key": entry_key, "name?": files.text, "name_en?": files.text}
MODULES = {f"{key}?": files.flag for key in modules.registered()}


def load_modules(file: Any, context: Any) -> None:
    if "modules" in file.content and Cluster.objects.filter(modules__isnull=True).exists():
        with context.going_on(), file.at("modules"):
            switch_modules(choices=file.content["modules"])


def is_unedited(choice_list: ChoiceList) -> bool:
    cluster = Cluster.objects.first()
    return cluster is not None and choice_list.key not in (cluster.lists or {})


def expecting_kinds(file: Any, name: str, choice_list: ChoiceList) -> AbstractContextManager[None]:
    """For rows that are saved before the cluster's own: within the block, the list has the file's keys too."""
    entries = [*choice_list.entries(), *(Entry(row["key"]) for _place, row in file.rows(name))]
    future = Cluster(lists={choice_list.key: [asdict(entry) for entry in entries]})
    return cluster_settings.read_from(lambda: future)


def check_kind(place: Any, row: dict[str, Any], choice_list: ChoiceList) -> None:
    if not choice_list.has(row["kind"]):
        allowed = ", ".join(dict(choice_list.offered()))
        raise place.at("kind").refuse(_("Expected one of: %(allowed)s.") % {"allowed": allowed})


def load_kinds(file: Any, name: str, choice_list: ChoiceList, context: Any, *, unlisted: Sequence[str] = ()) -> None:
    """The file names all entries that are in use. A built-in one needs only its key.

    ``unlisted``: built-in keys that suit one trade only. If the file leaves them out, staff do not see them either.
    """
    if name not in file.content or not is_unedited(choice_list):
        return
    with context.going_on(), file.at(name):
        entries = []
        for place, row in file.rows(name):
            if "name" not in row and (row["key"] not in choice_list.built_in or "name_en" in row):
                raise place.at("name").refuse(files.missing())
            names = (normalise(row.get(column, ""), one_line=True) for column in ("name", "name_en"))
            entries.append(Entry(row["key"], *names))
        named = {entry.key for entry in entries}
        entries += [Entry(key, is_offered=False, is_listed=False) for key in unlisted if key not in named]
        save_list(choice_list=choice_list, entries=entries, is_whole=True)
