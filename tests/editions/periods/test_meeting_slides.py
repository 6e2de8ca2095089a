"""The action items on a meeting's slides."""

import pytest

from council.models import ActionItem, Meeting
from tests.council.build_minutes import FAR
from tests.editions.periods.build_periods import AUTUMN, detailed_texts, document_of, sections_of, work
from tests.reports.build_year import day
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
UNPUBLISHED = "The minutes of 1 earlier meeting are not yet published"


@pytest.fixture
def earlier():
    work()
    return build.meeting(held_on=day(6, 31), state=Meeting.State.PUBLISHED)


@pytest.fixture
def meeting(earlier):
    return build.meeting(held_on=day(9, 30), state=Meeting.State.PUBLISHED)


def texts_for(meeting):
    return detailed_texts(document_of(AUTUMN, meeting=meeting))


@pytest.mark.parametrize(("closed_on", "is_listed"), [(day(9, 29), False), (day(9, 30), True), (day(11, 1), True)])
def test_item_is_listed_if_open_then(earlier, meeting, closed_on, is_listed):
    build.action_item(earlier, text_en="Rent a hall", state=ActionItem.State.DONE, closed_on=closed_on)

    for text in texts_for(meeting):
        assert ("Rent a hall" in text) is is_listed


def test_item_has_owner_and_deadline(earlier, meeting):
    owner = build.institution(name_en="Chamber")
    build.action_item(earlier, text_en="Rent a hall", institution=owner, due_on=day(8, 1))

    text = sections_of(document_of(AUTUMN, meeting=meeting))["Open action items"]

    assert "Chamber; deadline 22 October 2024" in text


def test_namesake_owner_is_told_apart(earlier, meeting):
    owner = build.seat("محمد حسینی", person_en="M. Hosseini", note="دزفول", note_en="Dezful", is_name_shared=True)
    build.action_item(earlier, text_en="Rent a hall", seat=owner)

    assert "M. Hosseini (Dezful)" in sections_of(document_of(AUTUMN, meeting=meeting))["Open action items"]


def test_own_and_later_items_are_not_listed(meeting):
    later = build.meeting(held_on=day(11, 1), state=Meeting.State.PUBLISHED)
    for source in (meeting, later):
        build.action_item(source, text_en="Rent a hall")

    for text in texts_for(meeting):
        assert "Open action items" not in text


def test_confidential_item_is_not_listed(earlier, meeting):
    secret = build.adopted_decision(build.agenda_item(earlier), confidential_until=FAR)
    build.action_item(earlier, text_en="Rent a hall", decision=secret)

    for text in texts_for(meeting):
        assert "Rent a hall" not in text


@pytest.mark.parametrize("state", [Meeting.State.HELD, Meeting.State.CONFIRMED])
def test_unpublished_minutes_are_mentioned(meeting, state):
    build.action_item(build.meeting(held_on=day(8, 1), state=state), text_en="Rent a hall")

    for text in texts_for(meeting):
        assert UNPUBLISHED in text
        assert "Rent a hall" not in text


def test_cancelled_meeting_owes_no_minutes(meeting):
    build.meeting(held_on=day(8, 1), state=Meeting.State.CANCELLED)

    for text in texts_for(meeting):
        assert "not yet published" not in text


def test_other_slides_list_no_items(earlier):
    build.action_item(earlier, text_en="Rent a hall")

    assert "Open action items" not in sections_of(document_of(AUTUMN))
