"""A list without headings does not lose its first row silently."""

import pytest

from tests.spreadsheets.importers import Wizard, stored
from tests.trainings import build_trainings

NAMES = ["پریسا توکلی", "کاوه امینی", "نرگس صدر"]
ROWS = [[name] for name in NAMES]
NO_HEADINGS = "ستون‌ها عنوان ندارند"


@pytest.fixture(autouse=True)
def course(cluster):
    return build_trainings.course()


def warnings(wizard):
    return [text for text in wizard.items("warnings") if NO_HEADINGS in text]


def test_first_row_is_quoted_each_time(staff_client):
    matched = Wizard(staff_client, "people", ROWS).press("answer", {"column-0-0": "full_name"})
    remembered = Wizard(staff_client, "people", ROWS)

    [warning] = warnings(matched)
    assert f"«{NAMES[0]}»" in warning
    assert warnings(remembered) == [warning]


def test_advice_keeps_the_first_row(staff_client):
    wizard = Wizard(staff_client, "people", ROWS).press("answer", {"column-0-0": "full_name"})

    wizard.press("match").press("answer", {"heading-0": "0"}).press("answer", {"column-0-0": "full_name"})

    assert warnings(wizard) == []
    wizard.write()
    assert stored("people") == [(name, None) for name in NAMES]


@pytest.mark.parametrize("known", ["ردیف", "موبایل"])
def test_one_known_heading_is_enough(staff_client, known):
    wizard = Wizard(staff_client, "people", [["کارآموز", known], [NAMES[0], ""]])
    wizard.press("answer", {"column-0-0": "full_name"})
    assert NAMES[0] in wizard.previewed
    assert warnings(wizard) == []


def test_members_import_quotes_it_too(staff_client):
    wizard = Wizard(staff_client, "firms", [["کاشی نگار", 12], ["سفال آبی", 7], ["چینی البرز", 30]])
    wizard.press("answer", {"column-0-0": "name", "column-0-1": "size"})
    assert "«کاشی نگار، 12»" in wizard.text()
