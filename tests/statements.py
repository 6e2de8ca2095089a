"""Which tests run on PostgreSQL too: with one test for each shape of SQL statement, every statement runs there.

``make test`` runs the whole suite on SQLite and notes the statements of each test. A shape is a statement of the portal
without its values and lists of columns; a lock that SQLite leaves out counts as a part of it, and so do values on which
the engines part (a zero byte, a number beyond 32 bits). So is each line that compares ``connection.vendor``.

Races and tests marked ``engines`` (order, search, triggers, locks) run there always; of all others the cheapest are
chosen that meet the shapes which those leave. A long test may name its parts (``part``): PostgreSQL then runs only
those that bring something new.
"""

import inspect
import re
import sys
from collections import Counter, defaultdict
from contextlib import contextmanager
from functools import cache
from hashlib import blake2b
from heapq import heapify, heappop, heappush
from time import process_time
from types import MappingProxyType

import pluggy
import pytest
from django.db import DEFAULT_DB_ALIAS, DatabaseError, connections
from django.db.backends.signals import connection_created
from django.db.models.sql.compiler import SQLCompiler

from tests.changes import LEVEL, TESTS
from tests.costs import file_of
from tests.prepared_databases import KEPT, ROOT

CHOSEN = KEPT / "postgresql.txt"
ALWAYS = {"postgresql", "race", "engines"}  # marks
NAME = r'"\w+"(?:\."\w+")?'
COLUMN = rf'{NAME}(?: AS "\w+")?'
SHORTER = [
    (re.compile(r"\s+"), " "),
    (re.compile(r"%s(?:, ?%s)+"), "%s"),
    (re.compile(r"\(%s\)(?:, ?\(%s\))+"), "(%s)"),
    (re.compile(r"\b[T-W]\d+\b"), "T"),
    (re.compile(r"\b\d+\b"), "0"),
    (re.compile(r"COUNT\(\*\)"), "count"),
    (re.compile(rf"{COLUMN}(?:, {COLUMN})+"), "columns"),
    (re.compile(rf"{NAME} = (?:%s|NULL)(?:, {NAME} = (?:%s|NULL))+"), "columns = %s"),
    (re.compile(rf"(WHEN \({NAME} = %s\) THEN %s)(?: WHEN \({NAME} = %s\) THEN %s)+"), r"\1"),
    (
        re.compile(rf"({NAME}(?:::text)? LIKE %s(?: ESCAPE '\\')?)(?: OR {NAME}(?:::text)? LIKE %s(?: ESCAPE '\\')?)+"),
        r"\1",
    ),
]
# What the engines may read differently: functions, sums, patterns, subqueries, arithmetic. All else is the same for
# every table, so names count only beside one of these.
PECULIAR = re.compile(
    r"\w\(|CASE|\|\||::|GROUP BY|DISTINCT|EXISTS|LIKE|COLLATE|\(SELECT|ON CONFLICT| [-+*/%] |FOR UPDATE|Error"
)
CONDITION = r"(?:NOT )?\(*(?:x (?:[=<>]+|IN|IS|IS NOT) (?:\(%s\)|%s|NULL|x|0)|x)\)*"
SHORTER_YET = [
    (re.compile(NAME), "x"),
    (re.compile(rf"(?<=WHERE ){CONDITION}(?: (?:AND|OR) {CONDITION})*"), "conditions"),
    (re.compile(rf"(?<=ON ){CONDITION}(?: (?:AND|OR) {CONDITION})*"), "conditions"),
]
CALLS_TESTS = inspect.getfile(pluggy.HookCaller)  # and fixtures: no room stands below it
INT4 = 2**31
PART = "\t"  # between a test and one of its parts, where they are written down
met = set()  # the shapes that the running test has met since its last part began
met_before = set()  # and until then
met_in_parts = {}  # those of its parts, each with the seconds it took


@cache
def shape(statement):
    """A number for all statements that differ only in their values and plain columns; None for savepoints."""
    if "SAVEPOINT" in statement[:30]:
        return None
    for pattern, short in SHORTER:
        statement = pattern.sub(short, statement)
    if not PECULIAR.search(statement):
        for pattern, short in SHORTER_YET:
            statement = pattern.sub(short, statement)
    return number_of(statement)


def number_of(text):
    return int.from_bytes(blake2b(text.encode(), digest_size=7).digest())


def parts_engines(value):
    return (isinstance(value, str) and "\0" in value) or (isinstance(value, int) and not -INT4 <= value < INT4)


def is_asked_by_portal():
    """Whether code of a room is at work; what a test asks to look at rows is no statement of the portal."""
    frame = sys._getframe(2)
    while frame is not None and (file := frame.f_code.co_filename) != CALLS_TESTS:
        if is_of_a_room(file):
            return True
        frame = frame.f_back
    return False


@cache
def is_of_a_room(file):
    return any(file.startswith(f"{ROOT / room}/") for room in LEVEL)


def note(execute, sql, params, many, context):
    """An execute wrapper of Django's: remember the shape, and whether the database refused."""
    number = shape(str(sql))
    if number is not None:
        if number not in met and is_asked_by_portal():
            met.add(number)
        if not many and isinstance(params, list | tuple) and any(map(parts_engines, params)):
            met.add(number + 1)
    try:
        return execute(sql, params, many, context)
    except DatabaseError as error:
        met.add(shape(f"{type(error).__name__} {sql}"))
        raise


class Vendor(str):
    """The engine's name, which notes who compares it: what a room or a test does on PostgreSQL alone, SQLite never
    sees as a statement.
    """

    __slots__ = ()
    __hash__ = str.__hash__

    def __eq__(self, other):
        note_line(sys._getframe(1))
        return str.__eq__(self, other)

    def __ne__(self, other):
        note_line(sys._getframe(1))
        return str.__ne__(self, other)


def note_line(frame):
    file = frame.f_code.co_filename
    if is_of_a_room(file) or file.startswith(f"{TESTS}/"):
        met.add(number_of(f"{file}:{frame.f_lineno}"))


def watch_connection(connection, **_signal):
    if note not in connection.execute_wrappers:
        connection.execute_wrappers.append(note)


@contextmanager
def part(name):
    """What the running test does inside could be done without the rest of it: see ``parts_to_run``."""
    met_before.update(met)  # not the other way round: a crawl has thousands of parts
    met.clear()
    began = process_time()
    yield
    met_in_parts[name] = round(process_time() - began, 3), sorted(met - {None})


def begin():
    """Note all statements of this process from now on."""
    connection_created.connect(watch_connection)
    SQLCompiler.as_sql = noting_locks(SQLCompiler.as_sql)
    engine = type(connections[DEFAULT_DB_ALIAS])
    engine.vendor = Vendor(engine.vendor)


def noting_locks(as_sql):
    """The compiler's method, which also notes the lock that SQLite cannot say."""

    def as_noted_sql(compiler, *args, **kwargs):
        statement, params = as_sql(compiler, *args, **kwargs)
        if compiler.query.select_for_update:
            met.add(shape(f"{statement} FOR UPDATE"))
        return statement, params

    return as_noted_sql


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol():
    met.clear()
    met_before.clear()
    met_in_parts.clear()
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if call.when == "teardown" and (whole := (met | met_before) - {None}):
        report.statements, report.parts = sorted(whole), dict(met_in_parts)
        report.is_always_there = bool(marks_of(item) & ALWAYS)
    return report


def is_needless(path):
    """Whether no test of this file was chosen for PostgreSQL. What is newer than the notes is read."""
    if not (path.name.startswith("test_") and path.suffix == ".py" and CHOSEN.exists()):
        return False
    is_known = path.stat().st_mtime < CHOSEN.stat().st_mtime
    return is_known and path.relative_to(ROOT).as_posix() not in set(map(file_of, chosen()))


def marks_of(item):
    return {mark.name for mark in item.iter_markers()}


def rule_for_sqlite():
    """Everything but races: SQLite lets one write at a time, so a missing lock shows on PostgreSQL only."""
    return lambda item: "race" not in marks_of(item) or "engines" in marks_of(item)


def rule_for_marked():
    """What belongs on PostgreSQL by its marks; it needs no notes, so it runs while they are taken."""
    return lambda item: "browser" not in marks_of(item) and bool(marks_of(item) & ALWAYS)


def rule_for_postgresql():
    """Of the others what was chosen; when nothing was noted, everything but browsers."""
    return lambda item: not marks_of(item) & {"browser", *ALWAYS} and (not CHOSEN.exists() or item.nodeid in chosen())


@cache
def chosen():
    """The parts that were chosen of each test; None for all of it."""
    found = {}
    for line in CHOSEN.read_text().splitlines():
        test, _tab, name = line.partition(PART)
        found.setdefault(test, set()).add(name)
    return {test: None if "" in names else names for test, names in found.items()}


def parts_to_run(item):
    """The names of the parts that this run needs of a test; None for all of it."""
    if item.config.getoption("--part") != "postgresql" or not CHOSEN.exists():
        return None
    return chosen()[item.nodeid]


def choose(statements, seconds, *, shared=MappingProxyType({}), always=frozenset()):
    """Few and cheap tests that meet every shape which those that run ``always`` leave: each time the one that brings
    most new shapes for its time. The first of a file pays for what its tests share (``shared``: seconds by file).
    """
    missing = set().union(*statements.values()) - set().union(*(statements[test] for test in always))
    wanted, files = frozenset(missing), defaultdict(list)
    only_in = {}
    for test in statements:
        files[file_of(test)].append(test)
        for number in statements[test] & missing:
            only_in[number] = file_of(test) if only_in.get(number, file_of(test)) == file_of(test) else None
    open_files = set(only_in.values())  # needed however the others are chosen

    def worth(test):
        first = 0 if file_of(test) in open_files else shared.get(file_of(test), 0)
        return -len(statements[test] & missing) / (seconds[test] + first + 0.02)

    heap = [(worth(test), test) for test in statements]
    heapify(heap)
    picked = []
    while missing:
        promised, test = heappop(heap)
        if (now := worth(test)) > promised:
            heappush(heap, (now, test))  # others have met some of its shapes since
            continue
        picked.append(test)
        missing -= statements[test]
        if (file := file_of(test)) not in open_files:
            open_files.add(file)
            for other in files[file]:
                heappush(heap, (worth(other), other))  # cheaper now
    return sorted(without_needless(picked, statements, seconds, shared, wanted))


def without_needless(picked, statements, seconds, shared, wanted):
    """Leave out whole files, then tests, all of whose shapes the others meet too; the dearest first."""
    met_by = Counter(number for test in picked for number in statements[test] & wanted)
    files = defaultdict(list)
    for test in picked:
        files[file_of(test)].append(test)
    groups = sorted(files.values(), key=lambda tests: -sum(map(seconds.get, tests)) - shared.get(file_of(tests[0]), 0))
    left = set(picked)
    for tests in [*groups, *([test] for test in sorted(picked, key=seconds.get, reverse=True))]:
        own = Counter(number for test in left.intersection(tests) for number in statements[test] & wanted)
        if all(met_by[number] > count for number, count in own.items()):
            left -= set(tests)
            met_by -= own
    return left


class Statements:
    """Gathers what the processes report, and writes down the choice; lives where the run is steered."""

    def __init__(self):
        self.statements, self.seconds, self.shared, self.always = {}, {}, Counter(), set()

    def pytest_runtest_logreport(self, report):
        if not hasattr(report, "statements") or {"browser", "sqlite"} & set(report.keywords):
            return
        self.statements[report.nodeid] = set(report.statements)
        self.seconds[report.nodeid], shared, _once = report.seconds
        self.shared[file_of(report.nodeid)] += shared
        if report.is_always_there:
            self.always.add(report.nodeid)
        for name, (seconds, statements) in report.parts.items():
            self.statements[f"{report.nodeid}{PART}{name}"] = set(statements)
            self.seconds[f"{report.nodeid}{PART}{name}"] = seconds

    def pytest_sessionfinish(self):
        CHOSEN.write_text("\n".join(choose(self.statements, self.seconds, shared=self.shared, always=self.always)))
