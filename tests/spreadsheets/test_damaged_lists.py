"""However a list is damaged, an import reads it or refuses it."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from spreadsheets.reading.columns import Column, Columns
from spreadsheets.reading.limits import refuse_hostile
from spreadsheets.reading.table import faults_told
from tests.spreadsheets.reading import read_table
from tests.spreadsheets.workbooks import WRITERS, Formatted, Page, percent
from tests.support.costly_files import damaged_copies

COLUMNS = Columns([Column("name", "Name"), Column("share", "Share")])
ROWS = [["Name", "Share", "Day"], *[["کارون", percent(5), dt.datetime(2024, 5, 1)]] * 20]
LISTS = {f"a.{ending}": write(Page(ROWS, merged=["A3:A4"], hidden=[5])) for ending, write in WRITERS.items()}
LISTS["a.csv"] = 'Name,Share\n"کارون",5\n'.encode()
LISTS["a.html"] = '<table><tr><th>Name<th>Share<tr><td colspan="1">کارون<td>5</table>'.encode()
SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 4))]
COPIES = 200


def read(content, name):
    refuse_hostile(content, name)
    return read_table(content, COLUMNS)


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("name", LISTS)
@pytest.mark.filterwarnings("ignore:Overlapped entries")  # zipfile reads on, within the limits on what it unpacks
def test_list_is_read_or_refused(name, seed):
    assert read(LISTS[name], name).rows
    refusals = 0
    for content in damaged_copies(LISTS[name], seed, COPIES):
        try:
            read(content, name)
        except ValidationError:
            refusals += 1

    assert 0 < refusals < COPIES


def test_interrupt_is_no_damage():
    with pytest.raises(KeyboardInterrupt), faults_told():
        raise KeyboardInterrupt


def test_reader_panic_is_damage():
    content = WRITERS["xls"](Page([["Name"], [Formatted(-1e300, "yyyy-mm-dd", "")]]))

    with pytest.raises(ValidationError) as caught:
        read(content, "a.xls")

    assert type(caught.value.__cause__).__name__ == "PanicException"
