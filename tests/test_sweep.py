"""The benchmarks' sweep names only what exists, and ranks what it measured."""

from django.core.management import get_commands

from benchmarks.sweep.commands import MANAGEMENT_COMMANDS
from benchmarks.sweep.pages import PERIOD_FILES, SEARCHED, START_PAGES
from benchmarks.sweep.report import comparison, worst
from benchmarks.sweep.tasks import Cost, Task
from benchmarks.sweep.writes import WRITES
from tests.support.addresses import named_addresses

HOME = Task("page", "home")
YEAR = Task("page", "year")
BACKUP = Task("command", "backup")
COSTS = {HOME: Cost(50, 20), YEAR: Cost(60, 10), BACKUP: Cost(900, 0)}


def test_named_pages_and_commands_exist():
    """A write whose page was renamed would drop out of the sweep unnoticed."""
    assert {*WRITES, *START_PAGES, *SEARCHED, *PERIOD_FILES} - named_addresses().keys() == set()
    assert set(MANAGEMENT_COMMANDS) - get_commands().keys() == set()


def test_each_group_has_its_worst():
    _title, _head, _rule, *rows = worst("Slowest", COSTS, "milliseconds", top=1)

    assert rows == ["| page: year | 60 ms (10) |", "| command: backup | 900 ms (0) |"]


def test_comparison_leaves_out_what_one_side_lacks():
    later = {HOME: Cost(150, 40), YEAR: Cost(60, 10)}

    title, _head, _rule, *rows = comparison("Growth", ("demo", COSTS), ("large", later), top=1)

    assert title.strip() == "## Growth (median 2.00)"
    assert rows == ["| page: home | 50 ms (20) | 150 ms (40) | 3.00 |"]
