"""A consultation item circulates a year's drafts with the same overview, and publishes none."""

import pytest
from django.test import Client

from actionplans.models import ActionPlan
from council import services
from council.models import AgendaItem, Comment, Meeting
from persian.jalali import today
from post.models import Message
from tests.council.build_overview import (
    above_rows,
    call,
    comment_by_link,
    editor,
    english_url,
    invitation,
    next_year,
    propose,
    rows,
)
from tests.council.build_proposals import hold, publish
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


@pytest.fixture
def scene():
    made = next_year()
    AgendaItem.objects.filter(pk=made.item.pk).update(kind="opinion")
    return made


def circulate(client, scene, **fields):
    url = english_url("admin:council_agendaitem_circulate", scene.item.pk)
    return client.post(url, form_with(client.get(url), "year") | fields)


def test_invitees_read_and_comment(desk, scene):
    assert "Circulate draft plans" in editor(desk, scene).text
    circulate(desk, scene)
    call(scene)
    page = invitation(scene, scene.sara)
    assert above_rows(page) == ["3 action plans for 2025/26 10 billion rials 9 in cash and 1 in kind"]
    assert "It will not be voted on under this item." in page.text
    assert rows(editor(desk, scene)) == rows(page)
    comment_by_link(scene, scene.sara, "موافقم", scene.plans[2])
    assert Comment.objects.get().topic_name == "برنامه ۳: نمایشگاه"


def test_circulation_can_end(desk, scene):
    circulate(desk, scene)
    call(scene)
    circulate(desk, scene, year="")
    assert rows(invitation(scene, scene.sara)) == []


def test_circulating_publishes_no_draft(desk, scene):
    circulate(desk, scene)
    call(scene)
    url = english_url("council:meeting_detail", scene.meeting.key)
    pages = [Client().get(url), Client().get(english_url("council:meeting_calendar", scene.meeting.key))]
    Meeting.objects.filter(pk=scene.meeting.pk).update(held_on=scene.year.start)
    publish(hold(Meeting.objects.get(pk=scene.meeting.pk)))
    pages.append(Client().get(url))
    assert [page.status_code for page in pages] == [200] * 3
    assert not any("Welder" in page.text or "جوشکاران" in page.text for page in pages)
    assert set(ActionPlan.objects.filter(year=scene.year).values_list("state", flat=True)) == {"draft"}


def test_confidential_proposals_are_left_out(desk, scene):
    circulate(desk, scene)
    elsewhere = build.agenda_item(scene.meeting)
    propose(elsewhere, scene.plans[:1], scene.lines[1:2], confidential_until=today())
    call(scene)
    assert rows(invitation(scene, scene.sara)) == ["2 Joint market 3 College 30%", "3 Trade fair — Towns Company 20%"]


def test_confidential_item_hides_drafts(desk, scene):
    circulate(desk, scene)
    propose(scene.item, confidential_until=today())
    call(scene)
    assert rows(invitation(scene, scene.sara)) == []


def test_resent_invitation_names_the_change(desk, scene):
    call(scene)
    circulate(desk, scene)
    services.call_again(meeting=scene.meeting, by=None)
    body = Message.objects.filter(to="sara@example.org").latest("pk").body
    assert body.count("برنامه‌های سال") == 2
    assert "۳ برنامه عمل برای سال ۱۴۰۴" in body


def test_moved_item_still_circulates(desk, scene):
    circulate(desk, scene)
    AgendaItem.objects.filter(pk=scene.item.pk).update(state="postponed")
    later = build.meeting(year=scene.year, state="draft", held_on=scene.meeting.held_on)
    assert services.move_to_meeting(item=scene.item, meeting=later, by=None).draft_year == scene.year
