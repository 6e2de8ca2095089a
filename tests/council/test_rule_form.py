"""Voting rules are entered and shown as sentences."""

import math

import pytest
from django.urls import reverse

from council.domain.rule_sentences import OVER_HALF
from council.models import CouncilRule, MailRule
from tests.support import build

pytestmark = pytest.mark.django_db
ADD = "/en/admin/council/councilrule/add/"
CHOSEN = {"quorum": str(OVER_HALF), "second_call": "1/3", "majority": "1/2", "valid_from": "1403/01/01"}


@pytest.fixture(autouse=True)
def _signed_in(client, staff):
    client.force_login(staff)


def test_the_chosen_words_are_stored_and_shown_in_the_list_and_in_public(client):
    build.seat()
    client.post(ADD, CHOSEN | {"quorum_numerator": "left over"})

    for address in ("/en/admin/council/councilrule/", reverse("council:composition")):
        page = client.get(address if address.startswith("/en/") else f"/en{address}").text
        assert "A meeting is valid when more than half of the voting members attend." in page
        assert "A second call is valid when at least a third of the voting members attend." in page


def test_more_than_half_is_a_strict_majority_of_any_council():
    assert [size for size in range(1, 501) if math.ceil(OVER_HALF * size) != size // 2 + 1] == []


def test_another_share_needs_its_numbers_and_opens_with_them(client):
    other = CHOSEN | {"quorum": "other", "quorum_numerator": "۵"}
    assert list(client.post(ADD, other).context["adminform"].form.errors) == ["quorum_denominator"]
    assert "no greater than 1" in client.post(ADD, other | {"quorum_denominator": "4"}).text

    client.post(ADD, other | {"quorum_denominator": "7"})

    page = client.get(f"/en/admin/council/councilrule/{CouncilRule.objects.get().pk}/change/")
    form = page.context["adminform"].form
    assert [form[name].value() for name in ("quorum", "quorum_numerator", "majority")] == ["other", 5, "1/2"]
    assert "at least 5/7 of the voting members" in client.get("/en/admin/council/councilrule/").text


def test_a_reader_sees_the_sentences(client, supervisor):
    rule = build.rule()
    client.force_login(supervisor)

    page = client.get(f"/en/admin/council/councilrule/{rule.pk}/change/").text

    assert ("when at least two thirds of the voting members attend" in page, "<select" in page) == (True, False)


def test_a_vote_by_correspondence_can_require_everybody(client):
    typed = {"answers": "2/3", "majority": "1", "majority_of": "all", "valid_from": "1403/01/01"}

    client.post(reverse("admin:council_mailrule_add"), typed)

    assert [(str(rule.answers), rule.majority) for rule in MailRule.objects.all()] == [("2/3", 1)]
