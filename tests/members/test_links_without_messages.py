"""The links on a representative's account page open although no message reaches her."""

import pytest
from django.urls import reverse
from django.utils import timezone

from members.domain.confirmation_links import confirmation_token
from persian.jalali import today
from tests.ideas import build_ideas
from tests.members import build_firms

pytestmark = pytest.mark.usefixtures("cluster", "no_messages")


def confirmation(row):
    return reverse("members:confirm", args=[confirmation_token(row.firm, row.user)])


def idea(row):
    return reverse("ideas:track", args=[build_ideas.idea(firm=row.firm, user=row.user).code])


@pytest.mark.parametrize("make_link", [confirmation, idea])
def test_the_link_opens_until_she_leaves(client, make_link):
    row = build_firms.representative(build_firms.firm(confirmed_until=today()))
    client.force_login(row.user)
    link = make_link(row)
    assert client.get(link).status_code == 200

    row.firm.representatives.update(left_at=timezone.now())

    assert client.get(link).status_code == 403
