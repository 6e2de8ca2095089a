"""An open survey as release 0.4.0 published it. The data file is that release's own output for seven firms."""

import json

import pytest
from django.conf import settings

from members.domain.surveys.verdict import Tally, verdict_of
from members.models import PublishedReturn, ReturnRound
from members.services.returns import close_round
from members.services.snapshots import publish_snapshot
from members.services.verdict import record_verdict
from tests.members import build_firms

pytestmark = pytest.mark.django_db
RELEASED = json.loads((settings.BASE_DIR / "tests/data/open-survey-0.4.0.json").read_text(encoding="utf-8"))


def respond(staff):
    return build_firms.firm_return(is_published=False, staff=staff, women=1, graduates=1, local_sales=100 * staff).firm


@pytest.fixture
def survey():
    for row in RELEASED["answers"]:
        PublishedReturn.objects.create(firm=respond(row["amounts"][1]), round=ReturnRound.objects.get(), **row)
    ReturnRound.objects.update(**RELEASED["survey"])
    return ReturnRound.objects.get()


def respond_later(survey, *sizes):
    for staff in sizes:
        record_verdict(firm=respond(staff), return_round=survey, answers={"heard": "agree", "skills": "agree"})


def public_csv(client):
    return client.get("/en/progress/1403/firms.csv").content.decode("utf-8-sig").splitlines()


def test_four_more_firms_are_withheld(client, survey):
    respond_later(survey, 7, 7, 7, 7)

    closed = close_round(return_round=survey, by=None)

    assert public_csv(client) == RELEASED["csv"]
    assert verdict_of(closed) == [Tally("skills", 7, 3, 0, 4), Tally("heard", 7, None, 0, None)]
    assert "withheld from the totals: 4." in client.get("/en/progress/1403/firms/").text


def test_six_more_firms_enter_at_closing(client, survey):
    respond_later(survey, 7, 7, 7, 7, 7, 41)
    publish_snapshot(survey)
    assert public_csv(client) == RELEASED["csv"]

    closed = close_round(return_round=survey, by=None)

    assert public_csv(client)[1].split(",")[2:4] == ["13", "177"]
    assert public_csv(client)[2:4] == RELEASED["csv"][2:4]  # the total less a new micro row would be the firm of 41
    assert verdict_of(closed) == [Tally("skills", 13, 9, 0, 4), Tally("heard", 13, None, 0, None)]


def test_hidden_share_is_not_ranked(client, survey):
    heading = client.get("/en/results/").context["verdict"]["heading"]

    assert heading == "Some shares are hidden, so the statements are not ranked"
