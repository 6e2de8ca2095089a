"""How the public council page words the voting rules."""

import pytest

from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("majority_of", "sentence"),
    [
        ("all", "All voting members are counted, whether or not they respond."),
        ("cast", "Only votes for or against are counted."),
    ],
)
def test_the_council_page_explains_whose_votes_count_in_a_vote_by_correspondence(client, majority_of, sentence):
    build.cluster()
    build.rule()
    build.seat()
    build.mail_rule(majority_of=majority_of)

    assert sentence in client.get("/en/council/").text
