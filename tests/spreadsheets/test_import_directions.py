"""An imported indicator's direction comes from the file, the draft that it replaces, or the person importing."""

import pytest

from actionplans.models import Indicator
from tests.spreadsheets.answering import settle
from tests.spreadsheets.importers import TRAINED, Wizard
from tests.spreadsheets.importing_fixtures import desk

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADS = ["Plan", "Activity", "Indicator", "Unit", "Starting value", "Target of the indicator", "Direction", "Level"]


def upload(desk, start, target, direction=None, level=None):
    return Wizard(desk, "plans", [HEADS, ["Quality", "Audit", "Defects", "cases", start, target, direction, level]])


def stored():
    return Indicator.objects.values_list("baseline_value", "target", "direction", "level").get(title="Defects")


@pytest.mark.parametrize("word", ["lower is better", "هرچه کمتر، بهتر", "کاهشی", "Lower", "down"])
def test_file_gives_the_direction(desk, word):
    wizard = upload(desk, 0, 5, word)

    assert "from 0 to 5 cases; lower is better" in wizard.previewed
    wizard.write()
    assert stored() == (0, 5, "down", "output")


def test_directions_share_a_page(desk):
    titles = ("Maximum complaints", "Sales", "Visits")
    wizard = Wizard(desk, "plans", [HEADS, *(["Quality", f"Raise {one}", one, "cases", 0, 5] for one in titles)])

    assert wizard.selected == ["", "", "", ""]
    wizard.choose("up", "down").write()
    directions = Indicator.objects.filter(title__in=titles).order_by("title").values_list("direction", flat=True)
    assert list(directions) == ["down", "up", "up"]


@pytest.mark.parametrize(("start", "target"), [(0, 5), (12, 5), (5, 5), (0, 0)])
def test_missing_direction_is_asked_about(desk, start, target):
    wizard = upload(desk, start, target).choose()

    assert "Which way is better?" in wizard.text()
    assert wizard.problems == []
    assert wizard.form("write") is None
    wizard.choose("down").write()
    assert stored() == (start, target, "down", "output")


def test_unknown_word_is_asked_first(desk):
    wizard = upload(desk, 12, 5, "sideways")

    assert "Which way is better?" not in wizard.text()
    assert "Which way is better?" in wizard.choose("").text()


def test_bad_target_gets_only_its_error(desk):
    wizard = upload(desk, 12, "5..5")

    assert [head for _row, head, _text in wizard.problems] == ["Target of the indicator"]


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ((12, 5, "down", "impact"), (None, 6), (12, 6, "down", "impact")),
        ((0, 5, "down"), (0, 6), (0, 6, "down", "output")),
        ((5, 5, "up"), (5, 5), (5, 5, "up", "output")),
        ((0, 5, "up"), (0, 6), (0, 6, "up", "output")),
        ((12, 5, "down", "impact"), (0, 6, "up", "output"), (0, 6, "up", "output")),
    ],
)
def test_second_import_changes_only_what_it_states(desk, first, second, expected):
    upload(desk, *first).write()

    wizard = upload(desk, *second).choose("replace")

    wizard.write()
    assert stored() == expected


def test_new_figures_question_a_stored_direction(desk):
    upload(desk, None, 5, "up").write()

    upload(desk, 12, 5).choose("down", "replace").write()

    assert stored() == (12, 5, "down", "output")


def test_answer_is_not_reused_for_another_file(desk):
    upload(desk, 12, 5).choose("down").write()

    wizard = Wizard(desk, "plans", [HEADS, ["Network", "Meet", "Members", "firms", 9, 9]])

    assert "Which way is better?" in wizard.text()


@pytest.mark.parametrize(("answer", "start"), [("keep", 500), ("clear", 0)])
def test_new_unit_questions_the_old_start(desk, answer, start):
    upload(desk, 500, 900, "up").write()

    wizard = Wizard(desk, "plans", [HEADS, ["Quality", "Audit", "Defects", "percent", None, 1, "down"]])

    settle(wizard, existing="replace", start_value=answer).write()
    assert stored()[0] == start


def test_preview_of_readings_asks_for_totals(desk):
    wizard = Wizard(desk, "readings", [["Indicator", "As of", "Value"], [TRAINED, "1403/06/31", 40]])

    assert "Enter the total or level so far, not the increase since the last report." in wizard.items("notes")
