"""A summary row is not counted beside its own steps."""

import pytest

from tests.cluster_portal.importers import TVTO, Wizard, pledges
from tests.cluster_portal.importing_fixtures import desk
from tests.spreadsheets.workbooks import WRITERS, Page

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
TITLES = ["Market", "Catalogue", "Design", "Print", "Fair", "Training", "Sales"]
STEPS = [("Market", "Design"), ("Market", "Print"), ("Market", "Fair"), ("Training", "Sales")]


def titles(wizard):
    return [row[:2] for row in wizard.accept()]


def test_numbers_and_levels_show_summaries(desk, case):
    for head, marks in (
        ("ردیف", "1 1-1 1-1-1 1-1-2 1-2 2 2-1"),
        ("ردیف", "۱ ۲-۱ ۱-۲-۱ ۲-۲-۱ ۳-۱ ۲ ۱-۲"),
        ("WBS", "1.0 1.1 1.1.1 1.1.2 1.10 2.0 2.1"),
        ("Outline Level", "1 2 3 3 2 1 2"),
    ):
        with case(marks=marks):
            assert (
                titles(Wizard(desk, "plans", [[head, "Activity"], *zip(marks.split(), TITLES, strict=True)])) == STEPS
            )


def test_project_row_is_no_plan(desk):
    rows = zip([0, 1, 2, 3, 3, 2, 1, 2], ["Programme", *TITLES], strict=True)
    assert titles(Wizard(desk, "plans", [["سطح", "Activity"], *rows])) == STEPS


def test_numbered_titles_show_summaries(desk):
    wizard = Wizard(desk, "plans", [["Plan", "Activity"], ["Market", "1. Catalogue"], ["", "1.1 Design"]])
    assert "Row 2: This row sums up" in wizard.text()
    assert titles(wizard) == [("Market", "1.1 Design")]


def test_priorities_are_no_outline(desk):
    rows = [["Plan", "Activity", "Level"], ["Market", "Design", 1], ["Market", "Print", 3]]
    assert titles(Wizard(desk, "plans", rows)) == STEPS[:2]


def test_row_groups_are_asked_about(desk, case):
    page = Page([["Plan", "Activity"], *(["Market", title] for title in TITLES[1:5])], grouped=[3, 4])
    for ending, write in WRITERS.items():
        with case(ending=ending):
            assert titles(Wizard(desk, "plans", write(page), f"plans.{ending}").choose("summaries")) == STEPS[:3]
    assert len(Wizard(desk, "plans", page).choose("plain").accept()) == 4


def test_steps_inherit_from_their_summary(desk):
    rows = [
        ["No", "Activity", "Weight", "Finish", "Budget (million rials)", "Funder"],
        ["1", "Market", 100, None, 90, TVTO],
        ["1-1", "Catalogue", 40, "1404/06/31", 30, TVTO],
        ["1-1-1", "Design", 75, "1404/03/31"],
        ["1-1-2", "Print", 25],
        ["1-2", "Fair", 60, "1404/09/30", 60, TVTO],
    ]
    stored = Wizard(desk, "plans", rows).accept()
    assert [(row[2], row[4]) for row in stored] == [(30, "1404/03/31"), (10, "1404/06/31"), (60, "1404/09/30")]
    assert pledges() == [30_000_000, 60_000_000]
