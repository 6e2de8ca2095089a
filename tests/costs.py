"""The processor time of each test: noted by ``make test``, kept in ``.run/tests`` for the runs after it.

After the browsers, files that last long come first, so that no process works alone at the end of a run; there the
clock counts, since servers and browsers work beside a test. ``make check`` leaves out slow tests, every run ends with
what took longest, and what was never measured counts by its marks.
"""

import json
import resource
from collections import Counter
from functools import cache
from time import process_time

import pytest
from django.db import connection

from tests.prepared_databases import KEPT

SLOW = 0.3  # seconds; `make check` leaves such tests out
BEYOND = {"race": 3, "browser": 3}  # what a server or a browser beside the test works, roughly
A_TEST, LONG = 0.1, 10  # as long as nobody has measured
LONGEST = 12  # lines at the end of a run
ONCE = "(once a process)"  # databases, browsers, servers
_now = {"file": 0.0, "process": 0.0, "depth": 0, "began": 0.0, "worked": 0.0}


def processor():
    """Seconds that this process has worked, and those of its children that have ended."""
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return process_time() + children.ru_utime + children.ru_stime


def kept_file():
    return KEPT / f"seconds-{connection.vendor}.json"


@cache
def kept():
    """Seconds by test, and by file what its tests share."""
    return json.loads(kept_file().read_text()) if kept_file().exists() else {}


def lasted_file(engine):
    return KEPT / f"lasted-{engine}.json"


@cache
def lasted():
    """Seconds by test from its beginning to its end. What never ran on PostgreSQL lasts there as long as on SQLite."""
    files = map(lasted_file, dict.fromkeys(["sqlite", connection.vendor]))
    return {test: seconds for file in files if file.exists() for test, seconds in json.loads(file.read_text()).items()}


def seconds_of(item):
    """What the test took when it was last measured, or a guess."""
    marks = {mark.name for mark in item.iter_markers()}
    unmeasured = [seconds for mark, seconds in BEYOND.items() if mark in marks]
    return kept().get(item.nodeid, LONG if "long" in marks else A_TEST) + sum(unmeasured)


@cache
def shares():
    """By file what its tests share, for each of them."""
    tests = Counter(file_of(name) for name in kept() if "::" in name)
    return {file: kept().get(file, 0) / number for file, number in tests.items()}


def rule_for_quick():
    """Sample years and old databases are loaded for a whole file: each test counts with its share of that."""
    return lambda item: seconds_of(item) + shares().get(file_of(item.nodeid), 0) <= SLOW


def longest_first(items):
    """The tests sorted by file, those files first that last longest.

    Before them come the browsers: they wait much, and the races on PostgreSQL, which begin with the run, fill that.
    """
    seconds = Counter()
    for item in items:
        seconds[item.path] += lasted().get(item.nodeid) or seconds_of(item)
    return sorted(items, key=lambda item: (item.path.parent.name != "browser", -seconds[item.path], str(item.path)))


def file_of(test):
    return test.split("::")[0]


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef):
    """What a file or a process shares is not charged to the test that comes first."""
    if fixturedef.scope == "function" or _now["depth"]:
        return (yield)
    began, _now["depth"] = processor(), 1
    try:
        return (yield)
    finally:
        _now["process" if fixturedef.scope == "session" else "file"] += processor() - began
        _now["depth"] = 0


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol():
    _now.update(file=0.0, process=0.0, began=processor())
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(call):
    """The last test's end is left out: there the browser and the servers that all tests shared are counted up."""
    report = yield
    if call.when == "teardown":
        own = _now["worked"] - _now["began"] - _now["file"] - _now["process"]
        report.seconds = round(own, 3), round(_now["file"], 3), round(_now["process"], 3)
    else:
        _now["worked"] = processor()
    return report


class Costs:
    """Gathers what the processes report; lives where the run is steered."""

    def __init__(self, *, is_kept, is_order_kept):
        self.is_kept, self.is_order_kept = is_kept, is_order_kept
        self.tests, self.shared, self.lasted = {}, Counter(), Counter()

    def pytest_runtest_logreport(self, report):
        self.lasted[report.nodeid] += report.duration
        own, shared, once = getattr(report, "seconds", (0, 0, 0))
        if report.when == "teardown":
            self.tests[report.nodeid] = own
            self.shared[file_of(report.nodeid)] += shared
            self.shared[ONCE] += once

    def pytest_terminal_summary(self, terminalreporter):
        if len(self.tests) < LONGEST:
            return
        files = Counter(self.shared)
        for test, seconds in self.tests.items():
            files[file_of(test)] += seconds
        terminalreporter.section("what took longest, in processor seconds")
        longest = [*files.most_common(LONGEST), (f"all {len(self.tests)} tests", files.total())]
        lines = "".join(f"{seconds:7.1f}  {name}\n" for name, seconds in longest)
        terminalreporter.write(lines)
        if self.is_kept:
            (KEPT / "longest.txt").write_text(lines)  # `make test` ends with it

    def pytest_sessionfinish(self):
        if self.is_order_kept:
            KEPT.mkdir(parents=True, exist_ok=True)
            lasted = {test: round(seconds, 2) for test, seconds in self.lasted.items()}
            lasted_file(connection.vendor).write_text(json.dumps(lasted, indent=0, sort_keys=True))
        if self.is_kept:
            shared = {name: round(seconds, 3) for name, seconds in self.shared.items()}
            kept_file().write_text(json.dumps(self.tests | shared, indent=0, sort_keys=True))
