"""A visitor's workbook is read in a child process with limits, one at a time."""

import sys

import pytest

from spreadsheets.reading import trial
from spreadsheets.reading.cell_texts import read_cell_texts
from spreadsheets.reading.trial import BusyError, only_trial, read_in_child
from tests.spreadsheets.workbooks import WRITERS, Page
from tests.support.costly_files import far_cell, number_rows, repeated_text, slow_workbook, workbook

AMPLE = 10**12
SMALL = workbook(number_rows(2))


@pytest.mark.parametrize("ending", WRITERS)
def test_child_returns_the_texts(ending):
    content = WRITERS[ending](Page([["نام", None, 2.0], [], [1.5]]))

    assert read_in_child(content, max_size=AMPLE).rows == [["نام", "2"], ["1.5"]]


def test_size_counts_text_and_empty_cells():
    assert read_cell_texts(b"abc,,\n", max_size=7) == ([["abc"]], 7)
    assert read_cell_texts(b"abc,,\n", max_size=6) is None


def test_reading_stops_at_the_size():
    assert read_cell_texts(b'a,b,c\n"never closed', max_size=2) is None


def test_child_keeps_to_the_size():
    assert read_in_child(far_cell("BZ100"), max_size=1000) is None


def test_child_applies_the_size_guard():
    assert read_in_child(workbook(number_rows(1), parts={"xl/vbaProject.bin": ""}), max_size=AMPLE) is None


def test_memory_is_limited_on_linux():
    assert read_in_child(repeated_text(10_000, 1), max_size=AMPLE)
    assert read_in_child(repeated_text(20_000, 16_000), max_size=AMPLE) is None


@pytest.mark.long
def test_processor_time_is_limited_on_linux(monkeypatch):
    monkeypatch.setattr(trial, "MAX_SECONDS", 60)

    assert read_in_child(slow_workbook(), max_size=AMPLE) is None


def test_without_limits_the_clock_decides(monkeypatch):
    monkeypatch.setattr(trial, "HAS_LIMITS", False)
    monkeypatch.setattr(trial, "MAX_SECONDS", 0.1)

    assert read_in_child(slow_workbook(), max_size=AMPLE) is None


def test_loaded_machine_is_no_verdict(monkeypatch):
    monkeypatch.setattr(trial, "HAS_LIMITS", True)
    monkeypatch.setattr(trial, "MAX_SECONDS", 0)

    with pytest.raises(BusyError):
        read_in_child(slow_workbook(), max_size=AMPLE)


@pytest.mark.timeout(60)
def test_slow_start_is_no_verdict(monkeypatch):
    monkeypatch.setattr(trial, "CHILD", "import time; time.sleep(600)")
    monkeypatch.setattr(trial, "MAX_START_SECONDS", 0)

    with pytest.raises(BusyError):
        read_in_child(SMALL, max_size=AMPLE)


def test_missing_python_is_no_verdict(monkeypatch, tmp_path, caplog):
    monkeypatch.setattr(sys, "executable", str(tmp_path / "python"))

    with pytest.raises(BusyError):
        read_in_child(SMALL, max_size=AMPLE)

    assert "could not be started" in caplog.text


def test_broken_library_is_no_verdict(monkeypatch, tmp_path, caplog):
    (tmp_path / "python_calamine.py").write_text("raise ImportError('half installed')")
    monkeypatch.syspath_prepend(tmp_path)

    with pytest.raises(BusyError):
        read_in_child(SMALL, max_size=AMPLE)

    assert "half installed" in caplog.text


def test_child_starts_from_any_folder(monkeypatch, tmp_path):
    (tmp_path / "json.py").write_text("raise ImportError")
    monkeypatch.setattr(sys, "path", [folder for folder in sys.path if folder])
    monkeypatch.chdir(tmp_path)

    assert read_in_child(SMALL, max_size=AMPLE).rows == [["1"], ["2"]]


def test_second_trial_does_not_wait():
    with only_trial(), pytest.raises(BusyError):
        read_in_child(SMALL, max_size=AMPLE)

    assert read_in_child(SMALL, max_size=AMPLE)
