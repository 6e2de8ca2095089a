"""The tests' clock runs before any application code is imported."""

import datetime as dt
import os
import time

from core import maintenance
from tests.support import clock


def test_the_run_and_its_imports_start_at_the_fixed_moment():
    start = dt.datetime.fromisoformat(os.environ.get("TEST_NOW") or clock.START).timestamp()

    assert start <= maintenance.BEGAN <= time.time() < start + dt.timedelta(hours=12).total_seconds()
