"""The list of ideas and the record page of one."""

import pytest

from tests.ideas import build_ideas
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
IDEAS = "/en/admin/ideas/idea"


@pytest.fixture(autouse=True)
def signed_in(client, facilitator):
    client.force_login(facilitator)


def test_open_states_share_a_tab(client, long_lists):
    for state in ("submitted", "screened", "rejected"):
        build_ideas.idea(state=state)
    page = client.get(f"{IDEAS}/").text
    assert "state__exact=rejected" in page
    assert "state__exact=screened" not in page
    assert client.get(f"{IDEAS}/?state__exact=screened").context["cl"].result_count == 1


def test_row_button_removes_its_scorer(client, supervisor, staff, council_member):
    idea = build_ideas.idea(state="screened")
    build_ideas.score(idea, supervisor)
    for scorer in (staff, council_member):
        build_ideas.score(idea, scorer, (3, 3, 3, 3))
    submit_form(client, f"{IDEAS}/{idea.pk}/change/", button="Remove scorer").accepted()
    assert not idea.scores.filter(scorer=supervisor).exists()
