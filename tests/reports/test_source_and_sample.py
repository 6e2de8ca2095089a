"""A page that mixes a source with sample data says which is which."""

import pytest

from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("is_sample", [True, False])
def test_sourced_decision_names_sample_plans(client, is_sample):
    decision = build.adopted_decision()
    build.approve(build.activity(build.plan(is_sample=is_sample)).plan, decision)

    page = client.get(f"/en/council/decisions/{decision.slug}/").text

    assert ("the plans and figures below are sample data" in page) is is_sample


def test_banner_excepts_the_source(client):
    sentence = "Only figures with a source are real."
    build.meeting(1, state="published", is_sample=True)
    assert sentence not in client.get("/en/council/meetings/").text

    build.meeting(2, state="published", source=build.source())

    assert sentence in client.get("/en/council/meetings/").text
