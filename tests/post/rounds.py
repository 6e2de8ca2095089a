"""A round of the background worker, for tests of who gets which message."""

import pytest
from django.core.management import call_command

from post.tasks import clock

HOUSEKEEPING = ("what the search knows", "check stored records")  # they write to nobody and take half of a round


def work_once():
    """``manage.py worker --once`` with every other scheduled job."""
    with pytest.MonkeyPatch.context() as patch:
        for name in HOUSEKEEPING:
            patch.delitem(clock._jobs, name)
        call_command("worker", "--once")
