"""The secretariat reads comments, enters those that come by phone or letter, and adds them to the minutes."""

import datetime as dt

import pytest
from django.test import Client

from accounts.forms.contact_erasure import choice_for
from actionplans.models import ActionPlan
from council import services
from council.documents.paper import paper_data, unreached
from council.hooks.erasing import erase_person
from council.hooks.queues import comments_item
from council.models import AgendaItem, Comment, Meeting, Remark, Seat
from ops.loading.actionplans.removal import remove_plans
from tests.council.build_overview import (
    call,
    comment_by_link,
    editor,
    english_url,
    next_year,
    plain,
    propose_all,
    topic_of,
)
from tests.council.build_proposals import hold, publish
from tests.council.editing import post, send
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
TEXT = "سهم ما زیاد است."
IN_MINUTES = f"برنامه ۲: بازار مشترک – {TEXT}"


@pytest.fixture
def scene():
    return propose_all(next_year())


def enter(client, scene, text=TEXT, **fields):
    data = {"seat": scene.ali.pk, "came_by": "phone", "topic": topic_of(scene.plans[1]), "text": text} | fields
    return client.post(english_url("admin:council_agendaitem_comment", scene.item.pk), data)


def correct(client, comment, **fields):
    url = english_url("admin:council_comment_correct", comment.pk)
    return client.post(url, form_with(client.get(url), "came_by") | fields, follow=True)


def withdraw(client, comment):
    return client.post(english_url("admin:council_comment_withdraw", comment.pk), follow=True)


def add_to_minutes(client, scene):
    comment = Comment.objects.latest("pk")
    post(client, scene.meeting, f"take-{comment.pk}")
    return comment


def remarks():
    return list(Remark.objects.values_list("institution__key", "text"))


def test_entry_names_who_typed(desk, facilitator, scene):
    for _twice in range(2):
        enter(desk, scene)
    assert Comment.objects.get().entered_by == facilitator
    assert f"Ali Rezaei · College · by phone, entered by {facilitator}" in plain(editor(desk, scene).text)
    assert remarks() == []


def test_entry_until_minutes_are_final(desk, scene):
    hold(scene.meeting)
    assert enter(desk, scene).status_code == 302
    Meeting.objects.filter(pk=scene.meeting.pk).update(state="confirmed")
    refused = enter(desk, scene, "نظر دیر")
    assert "نظر دیر" in refused.text
    assert "are closed" in withdraw(desk, Comment.objects.get()).text
    assert Comment.objects.count() == 1
    assert TEXT in editor(desk, scene).text


def test_minutes_name_plan_as_now(desk, scene):
    enter(desk, scene)
    ActionPlan.objects.filter(pk=scene.plans[1].pk).update(title="بازار صادراتی")
    assert "along with its plan’s title, even a draft’s" in editor(desk, scene).text
    add_to_minutes(desk, scene)
    assert remarks() == [("college", f"برنامه ۲: بازار صادراتی – {TEXT}")]


def test_correction_follows_into_minutes(desk, scene):
    Remark.objects.create(agenda_item=scene.item, institution=scene.college, text="موافقیم.")
    enter(desk, scene)
    correct(desk, add_to_minutes(desk, scene), seat=scene.zahra.pk)
    assert remarks() == [("college", "موافقیم."), ("towns", IN_MINUTES)]


def test_withdrawal_leaves_minutes(desk, scene):
    enter(desk, scene, "خط اول\nخط دوم", seat=scene.sara.pk)
    withdraw(desk, add_to_minutes(desk, scene))
    assert remarks() == []
    assert not Comment.objects.exists()


def test_bare_remark_outlasts_comments(desk, scene):
    Remark.objects.create(agenda_item=scene.item, institution=scene.college)
    added = []
    for text in ("اول", "دوم"):
        enter(desk, scene, text)
        added.append(add_to_minutes(desk, scene))
    for comment in added:
        withdraw(desk, comment)
    assert remarks() == [("college", "")]


def test_reworded_remark_is_left(desk, scene):
    enter(desk, scene)
    comment = add_to_minutes(desk, scene)
    Remark.objects.update(text=f"{IN_MINUTES} با این حال موافق است.")
    assert "Edit that remark yourself." in withdraw(desk, comment).text
    assert remarks() == [("college", f"{IN_MINUTES} با این حال موافق است.")]


def move_on(client, scene):
    later = build.meeting(year=scene.year, state="draft", held_on=scene.meeting.held_on + dt.timedelta(days=7))
    client.post(english_url("admin:council_agendaitem_move", scene.item.pk), {"meeting": later.pk})
    return later


def test_minuted_comment_outlasts_cancellation(desk, scene):
    enter(desk, scene)
    comment = add_to_minutes(desk, scene)
    post(desk, scene.meeting, "move-cancelled", why="گرد و غبار")
    scene.meeting = move_on(desk, scene)
    scene.item = scene.meeting.agenda.get()
    assert TEXT in editor(desk, scene).text
    assert scene.item.remarks.get().text == IN_MINUTES
    withdraw(desk, comment)
    assert remarks() == []


def test_minuted_comment_stays_with_held_meeting(desk, scene):
    enter(desk, scene)
    add_to_minutes(desk, scene)
    hold(scene.meeting)
    AgendaItem.objects.filter(pk=scene.item.pk).update(state="postponed")
    later = move_on(desk, scene)
    assert not later.agenda.get().remarks.exists()
    assert Comment.objects.get().agenda_item == scene.item


def test_clerk_cannot_reword_members_own(desk, scene):
    comment_by_link(scene, scene.zahra, TEXT)
    url = english_url("admin:council_comment_correct", Comment.objects.get().pk)
    desk.post(url, {"seat": scene.zahra.pk, "came_by": "phone", "text": "موافقم"})
    assert Comment.objects.get().text == TEXT


@pytest.mark.parametrize(("came_by", "stays"), [("", True), ("link", False)])
def test_clerk_withdraws_unless_from_account(desk, scene, came_by, stays):
    withdraw(desk, Comment.objects.create(agenda_item=scene.item, seat=scene.zahra, text=TEXT, came_by=came_by))
    assert Comment.objects.exists() is stays


def test_new_until_read(desk, scene):
    enter(desk, scene)
    comment_by_link(scene, scene.zahra, "اول")
    shown = Comment.objects.latest("pk")
    assert "New comments from members" in desk.get(english_url("admin:index")).text
    comment_by_link(scene, scene.zahra, "دوم")
    assert comments_item().count == 2
    post(desk, scene.meeting, f"read-{shown.pk}")
    assert comments_item().count == 1
    add_to_minutes(desk, scene)
    assert comments_item().count == 0


def test_planning_page_has_comments(desk, scene):
    enter(desk, scene)
    comment_by_link(scene, scene.zahra, "نظر کلی")
    comment_by_link(scene, scene.zahra, "درباره بند دیگر", item=build.agenda_item(scene.meeting))
    shown = plain(desk.get(english_url("admin:actionplans_year", 1404)).text)
    assert TEXT in shown.partition("Joint market")[2].partition("Trade fair")[0]
    assert "Members’ comments on all the plans نظر کلی Through Zahra Karimi’s invitation" in shown
    assert "درباره بند دیگر" not in shown


def test_namesakes_are_told_apart(desk, scene):
    for note in ("اهواز", "دزفول"):
        build.seat("محمد حسینی", note=note, is_name_shared=True)
    page = desk.get(english_url("admin:council_agendaitem_comment", scene.item.pk))
    assert "محمد حسینی · اهواز" in plain(page.text)
    assert "محمد حسینی · دزفول" in plain(page.text)


def test_only_added_comment_is_public(desk):
    scene = next_year()
    call(scene)
    enter(desk, scene, "نظر خصوصی", topic="")
    enter(desk, scene, topic="")
    add_to_minutes(desk, scene)
    Meeting.objects.filter(pk=scene.meeting.pk).update(held_on=scene.year.start)
    publish(hold(Meeting.objects.get(pk=scene.meeting.pk)))
    page = Client().get(english_url("council:meeting_detail", scene.meeting.key))
    assert TEXT in page.text
    assert "نظر خصوصی" not in page.text


def test_paper_says_what_becomes_public(scene, english):
    assert "becomes public only if" in paper_data(scene.meeting, unreached(scene.meeting))["labels"]["comments"]


def test_commented_item_is_not_deleted(desk, scene):
    item = build.agenda_item(scene.meeting)
    comment_by_link(scene, scene.zahra, TEXT, item=item)
    send(desk, scene.meeting, f"drop-{item.pk}")
    assert AgendaItem.objects.filter(pk=item.pk).exists()


@pytest.mark.parametrize("is_unlinked", [False, True])
def test_account_erasure_deletes_comments(desk, scene, is_unlinked):
    user = build.user()
    scene.ali.user = user
    scene.ali.save()
    enter(desk, scene)
    add_to_minutes(desk, scene)
    comment_by_link(scene, scene.zahra, "نظر زهرا")
    if is_unlinked:
        Seat.objects.filter(pk=scene.ali.pk).update(user=None)
    erase_person(user)
    assert list(Comment.objects.values_list("text", flat=True)) == ["نظر زهرا"]
    assert remarks() == [("college", IN_MINUTES)]


@pytest.mark.parametrize(("ticked", "stays"), [("comments", False), ("zahra@example.org", True)])
def test_seat_erasure_offers_comments(client, staff, scene, ticked, stays):
    comment_by_link(scene, scene.zahra, TEXT)
    client.force_login(staff)
    response = client.post(english_url("admin:council_seat_erase", scene.zahra.pk), {"details": choice_for(ticked)})
    assert response.status_code == 302
    assert Comment.objects.exists() is stays


def test_sample_plan_takes_its_comments(scene):
    sample = build.plan(year=scene.year, is_sample=True)
    Comment.objects.create(agenda_item=scene.item, seat=scene.zahra, text="نمونه", topic=topic_of(sample))
    services.take_over_comment(
        comment=Comment.objects.create(agenda_item=scene.item, seat=scene.ali, text=TEXT), by=None
    )
    remove_plans()
    assert Comment.objects.get().text == TEXT
