"""Numbers that tell the rows of builders apart. Each test gets the same ones, whatever ran before it in its process.

They lie above those that tests write by hand, and rows that many tests share have numbers of their own.
"""

from itertools import count

import pytest

FIRST = {"test": 5001, "file": 15001, "process": 25001}  # all fit a small integer column
OWNER = {"function": "test", "class": "file", "module": "file", "package": "process", "session": "process"}
_counters = {owner: count(first) for owner, first in FIRST.items()}
_building_for = ["test"]


def next_serial():
    return next(_counters[_building_for[-1]])


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef):
    _building_for.append(OWNER[fixturedef.scope])
    try:
        return (yield)
    finally:
        _building_for.pop()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item, nextitem):
    try:
        return (yield)
    finally:
        _counters["test"] = count(FIRST["test"])
        if nextitem is None or nextitem.path != item.path:
            _counters["file"] = count(FIRST["file"])
