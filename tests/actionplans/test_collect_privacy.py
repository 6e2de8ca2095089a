"""What the clerk removes from the leads' sheets is stored nowhere, and the files' names are not public."""

import pytest
from django.apps import apps

from tests.actionplans.lead_files import build_year, collect, filled
from tests.actionplans.progress_files import answer, boxes, confirm, undo
from tests.simulation.browser import Browser
from tests.support.static_copy import make_copy

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
PHONE = "09165550177"
TEXTS = ("progress_word", "narrative", "obstacle", "corrective_action", "fall_reason", "note")


@pytest.fixture(scope="module")
def running(shared):
    return build_year()


@pytest.fixture
def clerk(facilitator):
    return Browser(facilitator, lambda: None)


@pytest.fixture
def batch(clerk, plan):
    """The number is in every cell that a lead fills in. The clerk edits one report and a reading, and unticks a row."""
    text = f"Call {PHONE}"
    file = filled(clerk, plan.lead, name="Zqmina.xlsx", Survey=[text] * 5, Fair=[20, text], Buyers=[12, text])
    page = answer(collect(clerk, file), {"meaning-0": "50"})
    edits = {boxes(page, purpose)[0]: "Asked firms" for purpose in TEXTS}
    return confirm(page, edits | {boxes(page, "tick")[1]: None})


def find_tables(text):
    return {model.__name__ for model in apps.get_models() if text in str(list(model._base_manager.values_list()))}


def test_removed_number_is_in_no_table(batch):
    assert find_tables("Asked firms") >= {"ProgressEntry", "IndicatorReading"}
    assert find_tables(PHONE[1:]) == set()


def test_uploaded_file_is_not_kept(settings, tmp_path, request):
    settings.MEDIA_ROOT = tmp_path
    request.getfixturevalue("batch")
    assert list(tmp_path.iterdir()) == []


@pytest.mark.long
def test_public_pages_do_not_name_the_file(clerk, batch):
    undo(clerk, batch)
    copy = make_copy()
    assert copy.containing("Wrong file")
    assert not copy.containing("Zqmina")
