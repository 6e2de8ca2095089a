"""In a lead's sheet, “none” ends an obstacle or a corrective action of an earlier month, and an empty cell keeps it."""

import datetime as dt

import pytest

from actionplans.domain.progress.obstacles import ENDED, read_standing
from actionplans.models import Activity, ProgressEntry
from tests.actionplans.lead_files import as_file, build_year, download, fill
from tests.actionplans.progress_files import boxes, confirm, import_url, tick_all, undo
from tests.simulation.browser import Browser

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
OBSTACLE = "The bank has not paid."
ACTION = "We wrote to the bank."
BOTH = {"obstacle": OBSTACLE, "corrective_action": ACTION}


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator, desk):
    browser = Browser(facilitator, lambda: None)
    browser.sign_in()
    return browser


@pytest.fixture
def send(clerk, plan):
    """Upload a month's sheet with the survey's figure, obstacle and corrective action, and return the preview."""

    def upload(month, percent, obstacle=None, action=None):
        book = fill(download(clerk.client, plan.lead, month), Survey=[percent, None, obstacle, action])
        values = {"file": as_file(book, "Union.xlsx"), "value-as_of": f"1403-0{month}-31"}
        return clerk.post(f"{import_url()}?month={month}", values)

    return upload


@pytest.fixture
def blocked(send):
    confirm(send(5, 10, OBSTACLE, ACTION))


def standing():
    found = read_standing(Activity.objects.all(), dt.date(2024, 9, 21))
    return {name: report[name] for reasons in found.values() for name, report in reasons.items()}


@pytest.mark.parametrize("cell", ["ندارد", "ندارد.", "-", "None"])
def test_none_ends_the_obstacle(send, blocked, cell):
    preview = send(6, 20, cell)
    confirm(preview)

    assert "The file says that there is none." in preview.text
    assert standing() == {"corrective_action": ACTION}


def test_none_ends_the_action(send, blocked):
    confirm(send(6, 20, None, "ندارد"))

    assert standing() == {"obstacle": OBSTACLE}


def test_empty_cells_keep_both(send, blocked):
    confirm(send(6, 20))

    assert standing() == BOTH


def test_new_action_keeps_the_obstacle(send, blocked):
    confirm(send(6, 20, None, "We met the manager."))

    assert standing() == {"obstacle": OBSTACLE, "corrective_action": "We met the manager."}


def test_second_import_ends_it(send, blocked):
    confirm(send(6, 20))
    preview = send(6, 20, "ندارد", "ندارد")
    confirm(preview, tick_all(preview))

    assert standing() == {}


def test_none_twice_is_recorded_once(send, blocked):
    confirm(send(6, 20, "ندارد"))

    assert "This report is already recorded." in send(6, 20, "ندارد").text


def test_correction_keeps_the_ending(send, blocked):
    confirm(send(6, 20, "ندارد", "ندارد"))
    preview = send(6, 25)
    confirm(preview)

    assert boxes(preview, "obstacle") == []
    assert standing() == {}


def test_none_without_a_figure_is_offered(send, blocked):
    preview = send(6, None, "ندارد")
    confirm(preview, dict.fromkeys(boxes(preview, "same"), "on"))

    assert standing() == {"corrective_action": ACTION}


def test_none_alone_is_no_report(send):
    assert boxes(send(6, None, "ندارد"), "tick") == []


def test_late_sheet_does_not_revive_it(send):
    confirm(send(6, 20, "ندارد", "ندارد"))
    confirm(send(5, 10, OBSTACLE, ACTION))

    assert standing() == {}


@pytest.mark.parametrize("typed", ["", "ندارد"])
def test_preview_box_ends_it(send, blocked, typed):
    preview = send(6, 20, OBSTACLE)
    confirm(preview, dict.fromkeys(boxes(preview, "obstacle"), typed))

    assert ProgressEntry.objects.first().obstacle == ENDED


def test_text_typed_over_none_counts(send, blocked):
    preview = send(6, 20, "ندارد")
    confirm(preview, dict.fromkeys(boxes(preview, "obstacle"), "No hall."))

    assert standing()["obstacle"] == "No hall."


def test_undo_brings_it_back(clerk, send, blocked):
    undo(clerk, confirm(send(6, 20, "ندارد", "ندارد")))

    assert standing() == BOTH
