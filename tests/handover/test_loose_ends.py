"""The handover's pages say what a task waits for, and promise nothing after the sign-off."""

import pytest

from handover.documents.checklist import pdf_data, standing_words
from handover.domain.standing import readiness_of
from persian.jalali import today
from tests.handover import build_handover
from tests.support import build
from tests.support.ending import morning, sign_off
from tests.support.journeys import Clerk, Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HINT = "An officer of the network must sign in and accept this task."
PROMISES = ["be confirmed by the council", "to be set by the council", "will list", "will start", "will appear"]


@pytest.fixture(autouse=True)
def last_year(db, time_machine):
    time_machine.move_to(morning(1404, 1, 16))
    return build.year()


def scorecard():
    return Person().open("/en/handover/").text


def promises():
    page = scorecard()
    return [words for words in PROMISES if words in page]


def test_sign_off_ends_the_promises(staff):
    build_handover.criterion(threshold=None)
    assert promises() == PROMISES[:4]

    sign_off(staff)

    assert promises() == []


def test_empty_sign_off_promises_no_criteria(staff):
    assert promises() == ["will list", "will appear"]

    sign_off(staff)

    assert promises() == []


def test_nothing_is_counted_out_of_zero():
    build_handover.criterion(3, must_have=False)

    assert "0 of 0" not in scorecard()
    assert "tasks" not in standing_words(readiness_of([]), [])


def test_score_without_a_pass_score_has_no_verdict():
    build_handover.criterion(3, threshold=None)

    assert "No pass score" in scorecard()
    assert "Not met" not in scorecard()


def test_checklist_follows_the_page(staff):
    build_handover.criterion(3, threshold=None)
    sign_off(staff)

    [row] = pdf_data(today())["criteria"]

    assert [row["threshold"], row["standing"], row["confirmed"]] == ["—", "No pass score", "—"]


def test_admin_awaits_no_confirmation_afterwards(staff):
    build_handover.criterion()
    clerk = Clerk(staff)
    clerk.follow("Handover")
    assert "awaits the council’s confirmation" in clerk.text

    sign_off(staff)

    clerk.follow("Handover")
    assert "confirmation." not in clerk.text


@pytest.mark.parametrize("links", [["Handover"], ["Handover", "Accounts"]], ids=["overview", "record"])
def test_waiting_task_leads_to_officers(staff, links):
    build_handover.duty("transferred", title="Accounts")
    clerk = Clerk(staff)

    clerk.follow(*links)
    assert HINT in clerk.text
    clerk.follow("Officers")

    assert clerk.page.url.endswith("/handover/networkofficer/")


def test_other_tasks_have_no_hint(staff):
    build_handover.duty("accepted", title="Accounts")
    clerk = Clerk(staff)

    clerk.follow("Handover")
    assert HINT not in clerk.text
    clerk.follow("Accounts")

    assert HINT not in clerk.text
