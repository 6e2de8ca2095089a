"""A page that mixes a source with sample data says which is which."""

import pytest

from council.models import Meeting
from search.indexing import refresh_entries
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


@pytest.mark.engines
@pytest.mark.parametrize("kind", ["meeting", "decision"])
def test_search_marks_results_from_a_source(client, kind):
    sourced = build.adopted_decision(build.agenda_item(build.meeting(1), title_en="Zeppelin"))
    Meeting.objects.update(state="published", source=sourced.source)
    build.meeting(2, state="published", is_sample=True)
    refresh_entries()

    assert f"Source: news item {sourced.source.number}" in client.get(f"/en/search/?q=Zeppelin&kind={kind}").text
    sample = client.get("/en/search/?q=1403-02").text
    assert "/meetings/1403-02/" in sample
    assert "Source: news item" not in sample
