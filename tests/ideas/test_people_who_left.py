"""Older messages about an idea, and the mailed link of a draft, after their recipient has left."""

import re

import pytest
from django.utils import timezone

from accounts.models import User
from ideas.notifications.letters import tell_submitter
from ideas.services.drafts import begin_draft
from post.delivery import deliver_due
from post.models import Message
from tests.ideas import build_ideas
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


def test_a_message_that_the_last_release_queued_does_not_follow_a_former_colleague(firm_a, firm_b, mailoutbox):
    firm = build_firms.firm()
    for person in (firm_a, firm_b):
        build_firms.representative(firm, person)
    tell_submitter(build_ideas.idea(state="asked", question="چند؟", firm=firm), "asked")
    Message.objects.update(kind_name="", about="", facts=None, owner=None)

    firm.representatives.filter(user=firm_a).update(left_at=timezone.now())
    deliver_due()

    assert [mail.to for mail in mailoutbox] == [[firm_b.email]]


def test_the_mailed_link_of_a_draft_stops_opening_when_the_account_at_its_address_is_closed(client):
    user = build.user(email="writer@example.org")
    begin_draft(contact=user.email, language="fa")
    link = re.search(r"https://portal.example(\S+)", Message.objects.get().body)[1]
    assert client.get(link).status_code == 200

    User.objects.filter(pk=user.pk).update(is_active=False)

    page = client.post(link, {"title": "ایدهٔ من"})
    assert (page.status_code, "ایدهٔ من" in page.text) == (403, True)
