"""An invitation's link takes comments until the meeting begins, and shows only its own."""

import datetime as dt

import pytest
import time_machine
from django.core.exceptions import ValidationError
from django.test import Client
from django.utils import timezone

from actionplans import services as plan_services
from council import services
from council.models import Comment, Decision, Seat
from council.services import link_comments
from persian.jalali import today
from tests.council.build_overview import (
    comment_by_link,
    english_url,
    invitation,
    next_year,
    plain,
    propose_all,
    token_of,
    topic_of,
)
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
TEXT = "سهم ما زیاد است."


@pytest.fixture
def scene():
    return propose_all(next_year())


def withdraw(scene, seat, comment):
    return Client().post(
        english_url("council:invitation_comment_withdraw", token_of(scene, seat), comment.pk), follow=True
    )


def once_begun(scene):
    start = dt.datetime.combine(scene.meeting.held_on, dt.time(10, 1), timezone.get_default_timezone())
    return time_machine.travel(start)


def make_confidential(scene):
    Decision.objects.filter(pk=scene.decision.pk).update(confidential_until=today())


def test_comment_on_one_plan(scene):
    page = invitation(scene, scene.zahra, f"?about={topic_of(scene.plans[1])}")
    assert form_with(page, "topic")["topic"] == [topic_of(scene.plans[1])]
    assert "It becomes public only if the secretary adds it to the minutes." in page.text
    comment_by_link(scene, scene.zahra, TEXT, scene.plans[1])
    shown = plain(invitation(scene, scene.zahra).text)
    assert f"Through Zahra Karimi’s invitation Plan 2: Joint market {TEXT}" in shown


def test_repeat_is_stored_once(scene):
    for text in (TEXT, f" {TEXT} "):
        comment_by_link(scene, scene.zahra, text)
    comment_by_link(scene, scene.zahra, TEXT, scene.plans[0])
    assert Comment.objects.count() == 2


def test_item_takes_thirty(scene):
    fields = {"agenda_item": scene.item, "seat": scene.zahra}
    Comment.objects.bulk_create(Comment(text=str(number), came_by="link", **fields) for number in range(29))
    Comment.objects.create(text="تلفنی", came_by="phone", **fields)
    assert comment_by_link(scene, scene.zahra, "آخرین نظر").status_code == 302
    assert comment_by_link(scene, scene.zahra, "آخرین نظر").status_code == 302
    refused = comment_by_link(scene, scene.zahra, TEXT)
    assert "An invitation can send 30 comments on one item." in refused.text
    assert TEXT in refused.text
    assert comment_by_link(scene, scene.sara, TEXT).status_code == 302


@pytest.mark.parametrize("came_by", ["", "phone"])
def test_link_shows_only_its_own(scene, came_by):
    comment_by_link(scene, scene.sara, "نظر سارا")
    Comment.objects.create(agenda_item=scene.item, seat=scene.zahra, text="نظر خصوصی", came_by=came_by)
    page = invitation(scene, scene.zahra)
    assert "نظر سارا" not in page.text
    assert "نظر خصوصی" not in page.text


def test_members_read_all_comments(client, scene, council_member):
    comment_by_link(scene, scene.zahra, TEXT)
    Seat.objects.filter(pk=scene.sara.pk).update(user=council_member)
    client.force_login(council_member)
    shown = plain(client.get(english_url("council:desk")).text)
    assert f"Through Zahra Karimi’s invitation · Towns Company {TEXT} Add a comment" in shown


def test_member_comments_on_confidential_plan(client, scene, council_member):
    make_confidential(scene)
    Seat.objects.filter(pk=scene.sara.pk).update(user=council_member)
    client.force_login(council_member)
    client.post(english_url("council:desk_comment", scene.item.pk), {"text": TEXT, "topic": topic_of(scene.plans[2])})
    assert Comment.objects.get().topic_name_en == "Plan 3: Trade fair"


def test_confidential_item_is_closed(scene):
    comment_by_link(scene, scene.zahra, TEXT)
    make_confidential(scene)
    page = invitation(scene, scene.zahra)
    assert TEXT not in page.text
    assert "Add a comment" not in page.text
    refused = comment_by_link(scene, scene.zahra, "نظر دوم")
    assert refused.status_code == 409
    assert "نظر دوم" in refused.text
    assert Comment.objects.count() == 1


def test_service_rechecks_confidentiality(scene):
    make_confidential(scene)
    with pytest.raises(ValidationError, check=lambda error: error.code == "closed"):
        link_comments.comment_by_link(token=token_of(scene, scene.zahra), agenda_item=scene.item, text=TEXT)


def test_other_meetings_item_is_closed(scene):
    assert comment_by_link(scene, scene.zahra, TEXT, item=build.agenda_item()).status_code == 409
    assert not Comment.objects.exists()


def test_late_comment_keeps_its_text(scene):
    with once_begun(scene):
        refused = comment_by_link(scene, scene.zahra, TEXT)
    assert refused.status_code == 410
    assert TEXT in refused.text
    assert not Comment.objects.exists()


@pytest.mark.parametrize("removed", [1, 3])
def test_withdrawn_plan_asks_again(scene, removed):
    for line in scene.lines:
        plan_services.withdraw_funding(funding=line, by=None)
    for plan in scene.plans[:removed]:
        plan_services.withdraw_proposal(proposal=plan.proposals.get(), by=None)
    refused = comment_by_link(scene, scene.zahra, TEXT, scene.plans[0])
    assert "That plan is no longer on this agenda item." in refused.text
    assert TEXT in refused.text


def test_link_withdraws_only_its_own(scene):
    comment_by_link(scene, scene.zahra, TEXT)
    comment = Comment.objects.get()
    withdraw(scene, scene.sara, comment)
    assert Comment.objects.exists()
    assert "The comment was withdrawn." in withdraw(scene, scene.zahra, comment).text
    assert not Comment.objects.exists()
    assert withdraw(scene, scene.zahra, comment).status_code == 200


def test_minuted_comment_stays(scene):
    comment_by_link(scene, scene.zahra, TEXT)
    services.take_over_comment(comment=Comment.objects.get(), by=None)
    assert "where it will remain" in withdraw(scene, scene.zahra, Comment.objects.get()).text
    assert Comment.objects.exists()


def test_no_withdrawal_once_begun(scene):
    comment_by_link(scene, scene.zahra, TEXT)
    with once_begun(scene):
        withdraw(scene, scene.zahra, Comment.objects.get())
    assert Comment.objects.exists()
