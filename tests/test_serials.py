"""A builder's numbers depend on the test alone: none meets a number written by hand because of what ran before."""

import pytest

from tests.handover import build_handover
from tests.support.serials import next_serial


@pytest.fixture(scope="module")
def shared_numbers():
    return [next_serial(), next_serial()]


@pytest.mark.parametrize("turn", [1, 2])
def test_each_test_counts_anew_and_apart_from_what_its_file_shares(shared_numbers, db, turn):
    assert build_handover.duty().number == 5001
    assert shared_numbers == [15001, 15002]
