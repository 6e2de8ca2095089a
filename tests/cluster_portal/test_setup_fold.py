"""Once a year is running, the dashboard begins with its figures, and one line holds what is left to set up."""

import pytest
from lxml import html

from ops.monitoring import date_question
from tests.actionplans.approved_plan import running_plan
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("db", "english", "cluster", "office_computer", "no_messages")
COPY = "Set up a second copy of the backups."


@pytest.fixture
def owner(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    return client


@pytest.fixture
def running():
    running_plan(build.user())


def dashboard(client):
    return html.fromstring(client.get("/en/admin/").text)


def blocks(client):
    """What follows the page's heading."""
    return dashboard(client).xpath("//h1/ancestor::*[parent::*[@id='content']]/following-sibling::*")


def line(client):
    return dashboard(client).get_element_by_id("setup").find("summary").text_content()


def test_figures_come_first(owner, running):
    figures, fold, *_rest = blocks(owner)

    assert "figures" in figures.classes
    assert fold.get("id") == "setup"
    assert "open" not in fold.attrib


def test_fold_holds_steps_and_notes(owner, running):
    ids = dashboard(owner).get_element_by_id("setup").xpath(".//@id")

    assert {"start", "office", "no-messages"} <= set(ids)


def test_line_names_the_missing_copy(owner, running):
    assert COPY in line(owner)


def test_line_names_no_existing_copy(owner, running, settings, tmp_path):
    settings.BACKUP_COPY = str(tmp_path)

    assert COPY not in line(owner)


def test_hidden_steps_leave_the_warning(owner, running):
    submit_form(owner, "/en/admin/", button="Hide these steps for now")

    assert COPY in line(owner)


def test_nothing_is_folded_before(owner):
    build_firms.firm()

    assert COPY in blocks(owner)[0].text_content()
    assert not dashboard(owner).xpath(".//*[@id='setup']")


def test_date_warning_stays_above(owner, running, monkeypatch):
    monkeypatch.setattr(date_question.date_check, "is_in_doubt", lambda: True)

    warning, figures, *_rest = blocks(owner)

    assert warning.xpath("a[contains(@href, 'date')]")
    assert "figures" in figures.classes
