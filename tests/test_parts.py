"""What ``make test`` runs on PostgreSQL, and ``make check`` after a change."""

import os
from types import SimpleNamespace

import pytest
from django.contrib.auth.models import Group
from django.db import IntegrityError, connection, connections, transaction
from django.db.models.sql.compiler import SQLCompiler
from django.dispatch import Signal

from accounts import roles, waiting
from ops.backups import create, sqlite
from tests import build, conftest, costs, statements
from tests.changes import folders_to_test
from tests.conftest import PARTS
from tests.statements import choose, chosen, met, note, noting_locks, part, parts_to_run, shape

SELECT = 'SELECT "a"."x", "a"."y" FROM "a" WHERE "a"."x" IN (%s, %s) LIMIT 21'


def test_statements_of_one_shape_differ_in_values_and_plain_columns_alone():
    """Beside a function, a sum or a pattern the names count as well, for their types do."""
    assert shape(SELECT) == shape('SELECT "b"."x", "b"."z", "b"."y" FROM "b" WHERE "b"."z" IN (%s) LIMIT 5')
    others = [
        f"{SELECT} FOR UPDATE",
        SELECT.replace("IN", "LIKE"),
        f"{SELECT} OFFSET 2",
        SELECT.replace("%s", "UPPER(%s)"),
    ]
    others += [other.replace('"a"', '"b"') for other in others if "OFFSET" not in other]
    assert len({shape(SELECT), *map(shape, others)}) == 8
    assert shape('RELEASE SAVEPOINT "s1"') is None


def test_the_cheapest_tests_that_meet_every_shape_are_chosen():
    met_by = {"all": {1, 2, 3, 4}, "both": {1, 2}, "one": {1}, "three": {3, 4}, "last": {5}}

    assert choose(met_by, {"all": 9, "both": 0.1, "one": 0.1, "three": 0.1, "last": 5}) == ["both", "last", "three"]
    later = {"dear": {1, 2, 3}, "a": {1, 4}, "b": {2, 5}, "c": {3, 6}}
    assert choose(later, {"dear": 2, "a": 2, "b": 2, "c": 2}) == ["a", "b", "c"]
    assert choose({}, {}) == []


def test_the_first_test_of_a_file_pays_for_what_its_tests_share():
    met_by = {"dear::a": {1}, "dear::b": {2}, "plain::a": {1}, "plain::b": {2}}
    seconds = {"dear::a": 0.1, "dear::b": 0.1, "plain::a": 1, "plain::b": 1}

    assert choose(met_by, seconds) == ["dear::a", "dear::b"]
    assert choose(met_by, seconds, shared={"dear": 15}) == ["plain::a", "plain::b"]
    assert choose(met_by | {"dear::c": {3}}, seconds | {"dear::c": 0.1}, shared={"dear": 15}) == [
        "dear::a",
        "dear::b",
        "dear::c",
    ]


def test_what_runs_there_always_needs_no_other_test():
    met_by = {"race::a": {1, 2}, "race::b": {2, 3}, "other::a": {1}}
    seconds = {"race::a": 9, "race::b": 1, "other::a": 0.1}

    assert choose(met_by, seconds, shared={"race": 15}, always={"race::a"}) == ["race::b"]


def test_a_part_of_a_test_is_chosen_without_the_rest_of_it(db, monkeypatch, tmp_path, request):
    """All that it meets counts for the whole test too."""
    for name, empty in {"met": set(), "met_before": set(), "met_in_parts": {}}.items():
        monkeypatch.setattr(statements, name, empty)
    with connection.execute_wrapper(note):
        roles.apply_roles()
        before = set(statements.met)
        with part("rare"):
            waiting.items_for(build.user(is_staff=True, is_superuser=True))
    (_seconds, rare) = statements.met_in_parts["rare"]
    assert statements.met | statements.met_before == before | set(rare)
    assert set(rare) - before

    test = request.node.nodeid
    monkeypatch.setattr(statements, "CHOSEN", tmp_path / "chosen")
    statements.CHOSEN.write_text(f"{test}\trare\n{test}\tother\nwhole\nwhole\tpart")
    chosen.cache_clear()
    assert chosen() == {test: {"rare", "other"}, "whole": None}
    monkeypatch.setattr(request.config.option, "part", "postgresql")
    assert parts_to_run(request.node) == {"rare", "other"}
    monkeypatch.setattr(request.config.option, "part", "sqlite")
    assert parts_to_run(request.node) is None
    chosen.cache_clear()


def test_postgresql_reads_only_the_files_that_it_needs(monkeypatch, tmp_path):
    monkeypatch.setattr(statements, "CHOSEN", tmp_path / "chosen")
    monkeypatch.setattr(statements, "ROOT", tmp_path)
    for name in ("test_chosen.py", "test_other.py", "conftest.py", "test_newer.py"):
        (tmp_path / name).touch()
        os.utime(tmp_path / name, (2**33, 2**33) if "newer" in name else (0, 0))
    assert not any(map(statements.is_needless, tmp_path.iterdir()))  # nothing was noted

    statements.CHOSEN.write_text("test_chosen.py::test_a\tpart")
    chosen.cache_clear()
    assert [path.name for path in tmp_path.iterdir() if statements.is_needless(path)] == ["test_other.py"]
    chosen.cache_clear()


@pytest.mark.parametrize(
    ("name", "marks", "parts"),
    [
        ("chosen", [], ["postgresql", "sqlite"]),
        ("other", [], ["sqlite"]),
        ("other", ["race"], ["marked"]),
        ("other", ["race", "engines"], ["marked", "sqlite"]),
        ("chosen", ["engines"], ["marked", "sqlite"]),
        ("other", ["browser", "engines"], ["sqlite"]),
    ],
)
def test_each_test_runs_once_on_each_engine_that_needs_it(monkeypatch, tmp_path, name, marks, parts):
    monkeypatch.setattr(statements, "CHOSEN", tmp_path)
    monkeypatch.setattr(statements, "chosen", lambda: {"chosen": None})
    test = SimpleNamespace(nodeid=name, iter_markers=lambda: [SimpleNamespace(name=mark) for mark in marks])

    assert [part for part in ("marked", "postgresql", "sqlite") if all(rule()(test) for rule in PARTS[part])] == parts


@pytest.mark.sqlite
@pytest.mark.parametrize("name", ["marked", "postgresql"])
def test_a_part_of_postgresql_does_not_run_on_sqlite_unnoticed(name):
    with pytest.raises(pytest.UsageError, match="for PostgreSQL"):
        conftest.pytest_configure(SimpleNamespace(getoption=lambda _option: name))


@pytest.mark.sqlite  # the notes are taken there
def test_what_the_engines_part_on_is_a_shape_of_its_own(db, monkeypatch):
    """A lock that SQLite leaves out, a value that one of them refuses, and a refusal."""
    monkeypatch.setattr(SQLCompiler, "as_sql", noting_locks(SQLCompiler.as_sql))

    monkeypatch.setattr(statements, "is_of_a_room", lambda file: file == __file__)  # as if this file were one

    def shapes_of(act):
        met.clear()
        with connection.execute_wrapper(note):
            act()
        return set(met)

    def make_twice():
        with pytest.raises(IntegrityError), transaction.atomic():
            Group.objects.create(name=Group.objects.first().name)

    plain = shapes_of(lambda: list(Group.objects.filter(pk=1)))
    large = shapes_of(lambda: list(Group.objects.filter(pk=2**40)))
    locked = shapes_of(lambda: list(Group.objects.select_for_update().filter(pk=1)))
    assert plain < large
    assert plain < locked != large
    assert len(shapes_of(make_twice)) == len(shapes_of(lambda: Group.objects.create(name="another"))) + 2


@pytest.mark.sqlite  # the notes are taken there
def test_each_line_that_asks_for_the_engine_is_a_shape_of_its_own(monkeypatch):
    engine = type(connections["default"])
    monkeypatch.setattr(engine, "vendor", "sqlite")
    monkeypatch.setattr(SQLCompiler, "as_sql", SQLCompiler.as_sql)
    monkeypatch.setattr(statements, "connection_created", Signal())
    statements.begin()

    met.clear()
    assert connection.vendor == "sqlite"
    assert connection.vendor != "postgresql"
    assert len(met) == 2
    assert [create.engine(), create.engine()] == [sqlite, sqlite]
    assert len(met) == 3


def test_what_a_test_alone_asks_is_no_statement_of_the_portal(db):
    with connection.execute_wrapper(note):
        met.clear()
        assert Group.objects.filter(name="x").count() == 0
        assert met == set()
        roles.apply_roles()
        assert met


@pytest.mark.parametrize(
    ("file", "folders"),
    [
        ("reports/year_counts.py", {"reports", "editions", "opendata", "search", "cluster_portal"}),
        ("templates/admin/search/word.html", {"search", "cluster_portal", "look"}),
        ("ops/monitoring/views.py", {"cluster_portal", "watch"}),
        ("deploy/server/web.service", {"cluster_portal"}),
        (
            "tests/members/build_firms.py",
            {"members", "trainings", "market", "ideas", "handover", "reports", "editions"},
        ),
        ("tests/members/test_desk.py", {"members"}),
        ("static/css/desk.css", {"look", "cluster_portal"}),
        ("docs/operations.md", {"cluster_portal", "opendata", "reports"}),
        ("tests/test_house.py", set()),
        ("tests/build.py", None),
        ("templates/includes/pager.html", None),
        ("pyproject.toml", None),
    ],
)
def test_a_change_asks_for_its_room_and_those_above(file, folders):
    found = folders_to_test([file, "README.md"])

    assert found is None if folders is None else folders <= found and "persian" not in found


def test_a_quick_test_counts_with_its_share_of_what_its_file_loads(monkeypatch):
    known = {"a.py": 9.0, "a.py::one": 0.1, "a.py::two": 0.1, "b.py": 0.2, "b.py::one": 0.1, "b.py::two": 0.4}
    monkeypatch.setattr(costs, "kept", lambda: known)
    costs.shares.cache_clear()
    is_quick = costs.rule_for_quick()
    tests = [SimpleNamespace(nodeid=name, iter_markers=list) for name in known if "::" in name]

    assert [test.nodeid for test in tests if is_quick(test)] == ["b.py::one"]
    costs.shares.cache_clear()
