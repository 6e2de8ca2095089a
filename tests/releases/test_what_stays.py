"""What a release gave to databases and to other programs is there in every later one."""

import json
import sys
from dataclasses import dataclass
from functools import cache
from types import ModuleType

import pytest
from django.conf import settings

from tests.releases.names import arguments_of, broken_calls, exists, missing, offered
from tests.releases.stored import RELEASES, digest_of, landed_migrations


@pytest.mark.parametrize("release", sorted(folder.name for folder in RELEASES.iterdir() if folder.is_dir()))
def test_migrations_that_a_release_had_stay_as_they_are(release):
    """Databases out there went through them: what must change is a new migration."""
    landed = landed_migrations(release)
    there = {path: digest_of(settings.BASE_DIR / path) for path in landed if (settings.BASE_DIR / path).exists()}

    assert landed
    assert there == landed


@pytest.mark.parametrize("release", sorted(folder.name for folder in RELEASES.iterdir() if folder.is_dir()))
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_the_public_names_of_a_release_still_exist(release):
    """docs/development/releasing.md says which names are public."""
    then = json.loads((RELEASES / release / "names.json").read_text(encoding="utf-8"))
    imported = (RELEASES / release / "imported.txt").read_text(encoding="utf-8").split()

    assert then
    assert imported
    assert {name: gone for name, parts in then.items() if (gone := missing(name, parts))} == {}
    assert [name for name in imported if not exists(name)] == []


def released(year, day=None, *, by, why=""): ...


@pytest.mark.parametrize(
    ("today", "faults"),
    [
        (lambda year, day=None, *, by, why="": 0, []),
        (lambda year, day=None, hour=0, *, by=None, why="", note="": 0, []),
        (lambda year, day=None, **others: 0, []),
        (lambda year, day=None, *, by, why="", note: 0, ["'note'"]),
        (lambda years, day=None, **others: 0, ["'years'"]),
        (lambda year, day=None, *, by, why: 0, ["'why'"]),
        (lambda year, day=None, *, by: 0, ["'why'"]),
        (lambda year, *, day=None, by, why="": 0, ["too many positional"]),
        (lambda year, hour=0, day=None, *, by, why="": 0, ["'day' moved"]),
    ],
    ids=["same", "optional", "kwargs", "required", "renamed", "no default", "removed", "keyword only", "moved"],
)
def test_every_call_that_a_release_accepted_must_still_bind(today, faults):
    found = broken_calls(today, arguments_of(released))

    assert len(found) == len(faults), found
    assert all(words in fault for words, fault in zip(faults, found, strict=True)), found


def test_positional_only_arguments_are_passed_by_position():
    arguments = arguments_of(lambda request, /, title="": 0)

    assert arguments == ["request", "/", "title="]
    assert broken_calls(lambda page, /, title="": 0, arguments) == []
    assert broken_calls(lambda request, title="", /: 0, arguments) != []


def test_arguments_are_recorded_for_dataclasses_and_cached_functions():
    @dataclass
    class Row:
        year: int
        day: int = 1

    assert arguments_of(cache(released)) == ["year", "day=", "*", "by", "why="]
    assert arguments_of(Row) == ["year", "day="]
    assert broken_calls(Row, ["day="]) != []


def test_a_new_name_is_public_only_if_its_package_exports_it_or_the_manual_names_it(monkeypatch):
    module = ModuleType("council.services.new")
    module.mentioned = released
    monkeypatch.setitem(sys.modules, module.__name__, module)
    monkeypatch.setattr("council.services.new", module, raising=False)
    before = offered()
    monkeypatch.setattr("council.services.exported", released, raising=False)

    after = offered(mentioned=["council.services.new.mentioned"])

    assert set(after) - set(before) == {"council.services.exported", "council.services.new.mentioned"}
    assert [name for name in after if name.startswith("council.services.meetings.")] == []
