"""A mistaken step on an account or a message can be taken back, and none locks everybody out."""

import pytest
from django.contrib.admin.models import LogEntry
from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.domain import roles
from post.models import Message
from post.services import send_later
from tests.support.forms import submit_form

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture
def edit(client, administrator):
    client.force_login(administrator)
    return lambda user, **values: submit_form(client, reverse("admin:accounts_user_change", args=[user.pk]), values)


@pytest.mark.parametrize("field", ["is_active", "groups"])
def test_last_administrator_stays(edit, administrator, field):
    assert "only administrator" in edit(administrator, **{field: None}).text
    assert administrator.groups.filter(user__is_active=True).exists()


def test_one_of_two_may_leave(edit, administrator, staff):
    staff.groups.add(Group.objects.get(name=roles.ADMINISTRATOR))
    edit(administrator, groups=None)
    assert not administrator.groups.exists()


def test_role_keeps_its_way_back(client, edit):
    url = reverse("admin:auth_group_change", args=[Group.objects.get(name=roles.ADMINISTRATOR).pk])
    assert "must keep the permission" in submit_form(client, url, {"permissions": None}).text


def test_reversals_are_told(edit, staff):
    staff.language = "en"
    staff.save()
    edit(staff, is_active=None)
    edit(staff, is_active="on")
    assert "was reopened" in Message.objects.first().body
    edit(staff, groups=None)
    assert "no longer have this role" in Message.objects.first().body


def test_administrator_is_not_sent_away(client, edit, administrator):
    page = client.get(reverse("admin:members_firm_add")).text
    assert "ask the portal administrator" not in page
    assert reverse("admin:accounts_user_change", args=[administrator.pk]) in page


def queue_message(key="first"):
    return send_later(key=key, channel="mail", to="a@example.org", subject="Hello", body="Hello", about="notice/1")


def act(client, action, message):
    return client.post(reverse("admin:post_message_changelist"), {"action": action, "_selected_action": message.pk}).url


@pytest.mark.parametrize(("action", "state"), [("cancel", "waiting"), ("close", "failed")])
def test_message_is_restored(desk, action, state):
    message = queue_message()
    Message.objects.update(state=state)
    act(desk, action, message)
    submit_form(desk, act(desk, "restore", message), {"why": "Wrong row"})
    assert Message.objects.get().state == state
    assert LogEntry.objects.count() == 2


@pytest.mark.parametrize(
    "outdate",
    [
        lambda: queue_message("second"),
        lambda: Message.objects.drop(Message.DropReason.SUPERSEDED),
        lambda: Message.objects.update(body=""),
    ],
)
def test_outdated_message_stays_cancelled(desk, outdate):
    message = queue_message()
    act(desk, "cancel", message)
    outdate()
    assert desk.post(act(desk, "restore", message), {"why": "Wrong row"}).status_code == 422
