"""Market pages and messages say only what was recorded."""

import re

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import translation

from market.services import needs as services
from persian.jalali import today
from tests.market import build_findings, build_needs
from tests.support.journeys import Person, press

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
TENDER = "1103001234000056"


def page(name, *args, user=None):
    with translation.override("en"):
        return Person(user).open(reverse(name, args=args))


def test_withdrawal_is_not_put_down_to_the_buyer(facilitator):
    tender, request = build_needs.need(setad_number=TENDER), build_needs.need()
    for need in (tender, request):
        services.withdraw_need(need=need, by=facilitator, why="A duplicate")

    assert "withdrawn here. Check in Setad whether" in page("market:need_detail", tender.number).text
    assert "The request was withdrawn before" in page("market:need_detail", request.number).text
    assert page("market:need_feed").source.count("(announcement withdrawn)") == 1


def test_local_winner_of_a_tender_is_not_called_a_member(facilitator):
    tender = build_needs.need("decided", setad_number=TENDER, outcome="local", why="Cheapest", decided_on=today())
    for shown in (
        page("market:need_detail", tender.number),
        page("market:need_list"),
        page("market:need_feed"),
        page("market:need_desk", tender.number, user=facilitator),
    ):
        text = shown.source.lower()
        assert ("bought in the province" in text, "bought from a member" in text) == (True, False), shown.url


def test_request_without_bids_can_be_bought_from_a_member(facilitator):
    need = build_needs.need()
    build_needs.past(need)
    with pytest.raises(ValidationError, match="Choose the winning bid"):
        services.decide_need(need=need, outcome="local", why="By phone", winner=1, by=facilitator)

    desk = page("market:need_desk", need.number, user=facilitator)
    assert "winning bid" not in desk.text.lower()
    press(desk, "Record the outcome", {"outcome": "local", "why": "By phone"})
    assert "Bought from a member firm" in page("market:need_detail", need.number).text


def test_gaps_name_no_supervisor_and_deny_no_earlier_plan(client):
    closed, returned = build_findings.closed()[0], build_findings.closed()[0]
    accepted = build_findings.finding("accepted")
    build_findings.give_back(returned.closing_entry or returned.closing_reading)
    for gap, says in ((closed, "Verified, with evidence."), (returned, "was returned"), (accepted, "Accepted")):
        english = page("market:finding_detail", gap.number)
        assert says in english.text
        assert not re.search("supervisor|no plan yet", english.text)
        assert "ناظر" not in client.get(english.url.replace("/en/", "/")).text
