"""Undoing an import that filled in a course's entries."""

import datetime as dt

import pytest
from django.utils import timezone

from filing.models import ImportBatch
from post.models import Message
from tests.dues.build_dues import switch_on
from tests.members import build_firms
from tests.support import build
from tests.trainings import build_trainings
from tests.trainings.course_lists import ALI, EMAIL, MOBILE, SARA, Upload, entry, listed, row, undo, undo_url
from trainings.models import Course, Learner
from trainings.services.addresses import correct_address
from trainings.services.learners import erase_learner

pytestmark = pytest.mark.usefixtures("english", "cluster")
RELIED_ON = "A later record relies on the contact details"


@pytest.fixture
def firm():
    return build_firms.firm("Negar Tile")


@pytest.fixture
def course(staff_client, firm):
    """An import has given its one entry an email address and a firm."""
    course = build_trainings.course()
    entry(course)
    Upload(staff_client, course, row(contact=EMAIL, firm=firm.name)).write()
    return course


@pytest.mark.parametrize("state", ["open", "closed"])
def test_undo_empties_the_blanks_again(staff_client, course, state):
    Course.objects.update(state=state)
    page = staff_client.get(undo_url(course))
    assert "that the file added will be removed" in page.text
    assert "will be withdrawn" not in page.text
    undo(staff_client, course)
    assert listed(course) == [(ALI, "", "", None)]


def test_undo_drops_the_unsent_message(staff_client, course):
    undo(staff_client, course)
    assert Message.objects.get().drop_reason == Message.DropReason.SUPERSEDED


def test_undo_keeps_earlier_details(staff_client, course, firm):
    Upload(staff_client, course, row(SARA), row(contact=MOBILE, firm=firm.name)).write()
    undo(staff_client, course)
    assert listed(course) == [(ALI, EMAIL, "", firm)]


def test_undo_keeps_a_corrected_contact(staff_client, staff, course):
    correct_address(learner=Learner.objects.get(), contact="right@example.org", by=staff)
    undo(staff_client, course)
    assert listed(course) == [(ALI, "right@example.org", "", None)]


def test_erasure_outlasts_the_undo(staff_client, staff, course):
    erase_learner(learner=Learner.objects.get(), by=staff)
    undo(staff_client, course)
    assert Learner.objects.get().is_removed
    assert EMAIL not in str(ImportBatch.objects.get().changed)


def test_undo_frees_a_known_persons_contact(staff_client):
    earlier = build_trainings.course()
    known = entry(earlier).learner
    course = build_trainings.course()
    Upload(staff_client, course, row(contact=EMAIL)).choose(str(known.pk)).write()
    assert "Records: 1." in staff_client.get(undo_url(course)).text
    undo(staff_client, course)
    assert listed(course) == []
    assert listed(earlier) == [(ALI, "", "", None)]


def test_later_fee_blocks_the_undo(staff_client, course):
    switch_on()
    course.enrolments.update(agreed_fee=5_000_000)
    assert "would change who pays" in staff_client.get(undo_url(course), follow=True).text


def test_later_enrolment_blocks_the_undo(staff_client, course):
    later = timezone.now() + dt.timedelta(minutes=1)
    build_trainings.enrolment(build_trainings.course(), Learner.objects.get(), door="public", enrolled_at=later)
    assert RELIED_ON in staff_client.get(undo_url(course), follow=True).text


def test_account_blocks_the_undo(staff_client, course):
    Learner.objects.update(user=build.user(ALI, email=EMAIL))
    assert RELIED_ON in staff_client.get(undo_url(course), follow=True).text


def test_firms_namesake_blocks_the_undo(staff_client, course, firm):
    Learner.objects.update(added_by_firm=firm)
    build_trainings.learner(ALI, added_by_firm=firm)
    assert RELIED_ON in staff_client.get(undo_url(course), follow=True).text
