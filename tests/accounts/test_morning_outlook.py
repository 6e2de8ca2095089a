"""The morning email counts what falls in the next seven days."""

import pytest

from accounts.notifications import morning
from accounts.registries import waiting
from post.models import Message
from tests.support import build
from tests.support.dashboard_lists import in_days

pytestmark = pytest.mark.django_db


@pytest.fixture
def tasks(monkeypatch):
    """Everybody's pending tasks."""
    items = [waiting.WaitingItem(2, "Applications", "/admin/review/")]
    monkeypatch.setattr(waiting, "_providers", [(1, lambda _user: items)])
    return items


def digests(user):
    user.language = "en"
    user.save()
    morning.tell(user)
    return [message.body for message in Message.objects.filter(to=user.email)]


@pytest.mark.usefixtures("tasks")
def test_email_counts_by_kind(facilitator):
    for days in (0, 7, 8):
        build.action_item(text="SECRET", due_on=in_days(days))
    build.seat("SECRET", valid_to=in_days(3))

    [body] = digests(facilitator)

    outlook = "In the next 7 days:\nAction item due: 2\nTerm ends: 1\nhttps://portal.example/en/admin/coming-up/"
    assert f"\n\n{outlook}\n\n" in body
    assert "SECRET" not in body


@pytest.mark.usefixtures("tasks")
def test_quiet_week_adds_nothing(facilitator):
    [body] = digests(facilitator)

    assert "coming-up" not in body


def test_dates_alone_send_nothing(facilitator, tasks):
    tasks.clear()
    build.action_item(due_on=in_days(1))

    assert digests(facilitator) == []


@pytest.mark.usefixtures("tasks")
def test_no_link_without_the_admin(facilitator):
    build.action_item(due_on=in_days(1))
    facilitator.is_staff = False

    [body] = digests(facilitator)

    assert "coming-up" not in body
