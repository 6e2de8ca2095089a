"""Commas and counts that are put together outside the catalogue are Persian on Persian pages."""

import pytest
from django.urls import reverse

from persian.jalali import format_day
from tests.members import build_firms, build_review
from tests.notices import build_notices

pytestmark = pytest.mark.django_db


def test_a_possible_duplicate_is_followed_by_a_persian_comma(client, staff):
    build_firms.firm("قالی نگارستان")
    applicant = build_review.application("قالی نگارستان")
    client.force_login(staff)

    assert "قالی نگارستان</bdi></a>،" in client.get(reverse("admin:members_review", args=[applicant.pk])).text


def test_the_day_of_a_gathering_is_followed_by_a_persian_comma(client, staff):
    gathering = build_notices.notice(staff, day=3)
    client.force_login(staff)

    assert f"{format_day(gathering.held_on)}،" in client.get(reverse("notices:notice", args=[gathering.pk])).text


@pytest.mark.parametrize(
    ("model", "action", "result"),
    [
        ("message", "close", "۰ پیام بسته شد."),
        ("message", "send_again", "۰ پیام در انتظار ارسال دوباره است."),
        ("setaside", "try_now", "۰ کار دوباره اجرا می‌شود."),
    ],
)
def test_actions_on_messages_and_failed_jobs_count_in_persian_digits(client, administrator, model, action, result):
    client.force_login(administrator)
    selection = {"action": action, "_selected_action": "1"}

    assert result in client.post(reverse(f"admin:post_{model}_changelist"), selection, follow=True).text
