"""Every test run starts at the same moment, so that no result depends on the real date or hour. The clock then ticks.

Worker processes and live servers inherit the offset through the environment. ``TEST_NOW`` names another start.
"""

import datetime as dt
import os
import time

import time_machine

START = "2027-01-12T09:00+03:30"  # Tuesday 22 Dey 1405: a working day after the newest stored release
OFFSET = "TEST_CLOCK_OFFSET"


def start():
    if time_machine.escape_hatch.is_travelling():
        return
    moment = dt.datetime.fromisoformat(os.environ.get("TEST_NOW") or START)
    offset = os.environ.setdefault(OFFSET, str(moment.timestamp() - time.time()))
    time_machine.travel(time.time() + float(offset)).start()
    time.time()  # it ticks from the first reading


def real_time():
    """A block on the machine's clock, for what is compared with a file's time or checked by another program."""
    return time_machine.travel(time_machine.escape_hatch.time.time())
