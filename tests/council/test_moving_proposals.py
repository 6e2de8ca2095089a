"""A proposal goes from meeting to meeting with its linked items, its files and its confidentiality."""

import datetime as dt
from importlib import import_module

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from council import services
from council.domain.minutes.check import faults
from council.models import AgendaItem, Comment, Decision, Meeting, MeetingFile, Minutes, Remark, Seat
from filing import data_checks
from persian.jalali import format_day
from search.indexing import refresh_entries
from tests.council.build_minutes import FAR
from tests.council.build_proposals import (
    NOTHING_APPROVED,
    TEXT,
    WEEK,
    adopt,
    approvals,
    approved_by,
    hold,
    meeting_in,
    members,
    move_page,
    paper_at,
    proposal_at,
    publish,
)
from tests.council.editing import board, post, send
from tests.council.pdf_text import text_of as pdf_text
from tests.support import build
from tests.support.papers import PDF
from tests.support.responses import shown_messages
from tests.support.word_text import Word

pytestmark = pytest.mark.django_db
DISCUSSION, VIEW, TASK = "گفتگوی رازگو", "دیدگاه رازگو", "استعلام رازگو"


@pytest.fixture
def first(facilitator):
    members()
    return hold(meeting_in())


def waiting():
    return Decision.objects.get(state="proposed")


def call_second(desk, meeting):
    page = reverse("admin:council_meeting_second_call", args=[meeting.pk])
    return desk.post(page, {"held_on": format_day(meeting.held_on + WEEK)})


def discuss(item, by):
    """Everything that can be said or filed under an item."""
    AgendaItem.objects.filter(pk=item.pk).update(text=DISCUSSION)
    Remark.objects.create(agenda_item=item, institution=build.institution("office"), text=VIEW)
    build.action_item(item.meeting, text=TASK, agenda_item=item, seat=Seat.objects.first())
    return paper_at(item, by)


def public_leaks(meeting, paper):
    """Where the public finds any of it."""
    public = Client()
    places = {
        "page": public.get(reverse("council:meeting_detail", args=[meeting.key])).text,
        "pdf": pdf_text(public.get(reverse("council:minutes_file", args=[meeting.key])).content),
        "word": Word(public.get(reverse("council:minutes_word", args=[meeting.key])).content).text(),
        "institution": public.get(reverse("council:institution_detail", args=["office"])).text,
    }
    secrets = (DISCUSSION, VIEW, TASK, TEXT, paper.caption)
    found = {name for name, text in places.items() if any(secret in text for secret in secrets)}
    refresh_entries()
    if public.get("/search/", {"q": "رازگو"}).context["groups"]:
        found.add("search")
    download = public.get(reverse("filing:file", args=[paper.file_id]))
    return found | ({"file"} if download.status_code == 200 and download.getvalue() else set())


EVERYWHERE = {"page", "pdf", "word", "institution", "search", "file"}


def test_deferred_plans_and_money_are_approved_by_the_next_meeting(desk, first, facilitator):
    old = proposal_at(first, facilitator)
    paper = paper_at(old.agenda_item, facilitator)
    post(desk, first, act=f"defer-{old.pk}")
    post(desk, first, act=f"done-{old.agenda_item_id}")
    publish(first)
    second = hold(meeting_in(1))

    post(desk, second, act="carry")
    new = waiting()
    adopt(desk, new)

    assert approvals() == approved_by(new)
    assert list(new.agenda_item.files.values_list("meeting", "file")) == [(second.pk, paper.file_id)]
    assert (Decision.objects.get(pk=old.pk).state, faults()) == ("deferred", [])


def test_a_proposal_of_a_cancelled_meeting_is_put_to_a_new_one_by_a_link(desk, facilitator):
    members()
    cancelled = meeting_in(state="draft")
    decision = proposal_at(cancelled, facilitator)
    item = decision.agenda_item
    comment = Comment.objects.create(agenda_item=item, seat=Seat.objects.first(), text="نظر")
    post(desk, cancelled, act="move-cancelled", why="سیل")
    pages = [board(cancelled), reverse("admin:council_decision_change", args=[decision.pk])]
    assert [move_page(item) in desk.get(page, follow=True).text for page in pages] == [True] * 2
    assert [one.url for one in data_checks.open_findings("council.without_a_meeting")] == [move_page(item)]

    for _twice in range(2):
        desk.post(move_page(item), {"held_on": format_day(cancelled.held_on + WEEK)})

    new = hold(Meeting.objects.exclude(pk=cancelled.pk).get())
    adopt(desk, decision)
    assert approvals() == approved_by(decision)
    assert Comment.objects.get(pk=comment.pk).agenda_item == new.agenda.get()
    assert [board(new) in desk.get(page).text for page in (board(cancelled), move_page(item))] == [True, True]
    assert data_checks.open_findings("council.without_a_meeting") == []


def test_the_move_needs_one_open_meeting_or_one_valid_date(desk, first, facilitator):
    item = build.agenda_item(first, state="postponed")
    closed, draft = meeting_in(1, "cancelled"), meeting_in(2, "draft")
    day = format_day(first.held_on)

    for typed in ({}, {"meeting": closed.pk}, {"meeting": first.pk}, {"meeting": draft.pk, "held_on": day}):
        assert list(desk.post(move_page(item), typed).context["form"].errors) == ["meeting"]
    assert list(desk.post(move_page(item), {"held_on": "1390/01/01"}).context["form"].errors) == ["held_on"]
    assert (AgendaItem.objects.count(), Meeting.objects.count()) == (1, 3)


def test_unfinished_items_come_from_cancelled_and_older_meetings_too_and_only_once(desk, first):
    build.decision(build.agenda_item(first, title="کهنه"), state="deferred")
    build.agenda_item(first, title="گزارش کهنه")
    build.agenda_item(meeting_in(1), title="آخرین")
    build.agenda_item(meeting_in(2, "cancelled"), title="لغوشده")
    third, fourth = meeting_in(3, "draft"), meeting_in(4, "draft")

    answers = [shown_messages(send(desk, meeting, act="carry")) for meeting in (third, fourth)]

    assert list(third.agenda.values_list("title", flat=True)) == ["کهنه", "آخرین", "لغوشده"]
    assert answers == [["۳ بند به این جلسه منتقل شد."], ["از جلسات قبل بند ناتمامی باقی نمانده است."]]


def test_an_item_that_went_to_a_second_call_is_not_offered_again(desk, first, facilitator):
    proposal_at(hold(first, present=2), facilitator)
    whole = services.add_file(meeting=first, upload=paper_upload(), by=facilitator)

    for _twice in range(2):
        call_second(desk, first)
    later = meeting_in(3, "draft")
    post(desk, later, act="carry")

    second = Meeting.objects.get(call=2)
    assert (later.agenda.count(), second.agenda.count()) == (0, 1)
    assert list(second.files.values_list("file", "agenda_item")) == [(whole.file_id, None)]
    assert "second-call" not in desk.get(board(first)).text


def paper_upload():
    return SimpleUploadedFile("all.pdf", PDF)


def test_what_has_moved_on_cannot_be_decided_where_it_was(desk, first, facilitator):
    old = proposal_at(first, facilitator)
    post(desk, first, act=f"defer-{old.pk}")
    assert move_page(old.agenda_item) in desk.get(board(first)).text
    post(desk, meeting_in(1, "draft"), act="carry")

    again = send(desk, first, act=f"propose-{old.pk}")
    another = send(desk, first, **{f"item-{old.agenda_item_id}-dec": "پیشنهاد دیگر"})

    assert (again.status_code, another.status_code) == (422, 422)
    assert "پیشنهاد دیگر" in another.text
    assert list(Decision.objects.order_by("pk").values_list("state", flat=True)) == ["deferred", "proposed"]
    assert f"propose-{old.pk}" not in desk.get(board(first)).text


@pytest.mark.engines
def test_after_a_second_call_the_first_minutes_keep_the_secret_until_its_day(desk, first, facilitator):
    decision = proposal_at(hold(first, present=2), facilitator, confidential_until=FAR)
    paper = discuss(decision.agenda_item, facilitator)

    call_second(desk, first)
    publish(first)

    assert public_leaks(first, paper) == set()
    assert Meeting.objects.get(call=2).files.get().file_id == paper.file_id
    assert DISCUSSION in desk.get(reverse("council:meeting_detail", args=[first.key])).text
    Decision.objects.update(confidential_until=dt.date(2024, 1, 1))
    assert public_leaks(first, paper) == EVERYWHERE


def test_a_longer_confidentiality_at_the_next_meeting_covers_the_deferral_too(desk, first, facilitator):
    old = proposal_at(first, facilitator, confidential_until=dt.date(2024, 1, 1))
    paper = discuss(old.agenda_item, facilitator)
    post(desk, first, act=f"defer-{old.pk}")
    publish(first)
    second = meeting_in(1, "draft")
    post(desk, second, act="carry")

    post(desk, second, **{f"dec-{waiting().pk}-until": format_day(FAR, "numeric")})

    assert public_leaks(first, paper) == set()


def test_deleting_does_not_open_what_is_confidential(desk, first, facilitator):
    secret = build.decision(build.agenda_item(first, state="postponed"), state="rejected", confidential_until=FAR)
    paper_at(secret.agenda_item, facilitator)
    second = meeting_in(1, "draft")
    post(desk, second, act="carry")
    item, other = second.agenda.get(), build.decision(build.agenda_item(second), confidential_until=FAR)

    dropped = send(desk, second, act=f"drop-{item.pk}")
    admin = Client()
    admin.force_login(build.user(is_staff=True, is_superuser=True))
    pages = [reverse(f"admin:council_{row._meta.model_name}_delete", args=[row.pk]) for row in (item, other)]

    assert (dropped.status_code, [admin.post(page, {"post": "yes"}).status_code for page in pages]) == (422, [403, 403])
    assert not MeetingFile.objects.filter(agenda_item=None).exists()


# What the previous release left --------------------------------------------------------------------------------------
def upgrade():
    import_module("council.migrations.0026_moved_items_stay_confidential").join_threads(apps, None)


def test_the_upgrade_closes_what_a_second_call_had_opened_and_tells_staff(first, facilitator, monkeypatch):
    monkeypatch.setattr("council.domain.minutes.canonical.FORMAT", 1)
    item = build.agenda_item(first, state="postponed")
    paper = discuss(item, facilitator)
    middle = build.agenda_item(meeting_in(1, "published"), carried_from=item)
    last = build.agenda_item(meeting_in(2, "draft"), carried_from=middle)
    build.decision(last, confidential_until=FAR)
    publish(first)
    confirmed = list(Minutes.objects.values_list("document", "sha256"))
    assert public_leaks(first, paper) == EVERYWHERE

    upgrade()

    assert public_leaks(first, paper) == set()
    assert list(MeetingFile.objects.values_list("agenda_item", flat=True)) == [item.pk, last.pk]
    assert [one.key for one in data_checks.open_findings("council.published_while_confidential")] == [str(item.pk)]
    assert list(Minutes.objects.values_list("document", "sha256")) == confirmed


@pytest.mark.parametrize("was_adopted", [False, True])
def test_linked_items_that_were_left_behind_are_listed_and_brought_along(desk, first, facilitator, was_adopted):
    old = proposal_at(first, facilitator)
    post(desk, first, act=f"defer-{old.pk}")
    target = hold(meeting_in(1))
    copy = build.decision(build.agenda_item(target, carried_from=old.agenda_item), text=TEXT)
    if was_adopted:
        adopt(desk, copy)
        target = hold(meeting_in(2))
    upgrade()
    [finding] = data_checks.open_findings("council.links_left_behind")

    desk.post(finding.url, {"meeting": target.pk})

    assert (approvals(), data_checks.open_findings("council.links_left_behind")) == (NOTHING_APPROVED, [])
    new = waiting()
    adopt(desk, new)
    assert (approvals(), new == copy) == (approved_by(new), not was_adopted)
