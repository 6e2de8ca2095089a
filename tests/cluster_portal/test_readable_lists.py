"""Histories and pages that ask whether to delete say values as people do."""

import datetime as dt
import re

import pytest
from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.domain import roles
from council import services
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


def text_of(response):
    """What stands on the page below its head."""
    return " ".join(re.sub(r"<[^>]*>", " ", response.text.partition('id="content"')[2]).split())


def test_a_history_shows_states_days_and_hours_as_forms_do(client, facilitator):
    client.force_login(facilitator)
    meeting = build.meeting(state="draft", starts_at=dt.time(9), place="سالن")
    meeting.held_on, meeting.starts_at, meeting.place = dt.date(2024, 5, 21), dt.time(10, 30), "متن بلند " * 20
    meeting.save()
    services.move_meeting(meeting=meeting, state="held", by=facilitator)

    text = text_of(client.get(reverse("admin:council_meeting_history", args=[meeting.pk])))

    for words in (
        "وضعیت: از پیش‌نویس به برگزارشده",
        "تاریخ: از ۲۶ اردیبهشت ۱۴۰۳ به ۱ خرداد ۱۴۰۳",
        "ساعت شروع: از ۰۹:۰۰ به ۱۰:۳۰",
    ):
        assert words in text, words
    assert "chars" not in text
    assert "row version" not in text.lower()


def test_the_history_of_a_role_bears_its_name_in_words(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    group = Group.objects.get(name=roles.FACILITATOR)

    page = client.get(reverse("admin:auth_group_history", args=[group.pk]))

    assert "عامل توسعه خوشه" in page.text
    assert "facilitator" not in page.text


def test_what_would_be_deleted_too_are_rows_that_somebody_named(client):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    capability = build_firms.capability("cloud", "خدمات ابری")
    build_firms.firm().capabilities.add(capability)

    text = text_of(client.get(reverse("admin:members_capability_delete", args=[capability.pk])))

    assert "خدمات ابری" in text
    assert "object (" not in text
    assert "رابطه" not in text
