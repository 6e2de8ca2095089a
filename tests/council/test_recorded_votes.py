"""A vote by correspondence that staff recorded for the wrong member can be removed."""

import pytest
import time_machine
from django.test import Client
from django.urls import reverse

from council import services
from council.models import BallotPaper
from filing.audit.labels import WORDS
from filing.models import StateChange
from tests.council.voting_by_mail import NOON, choices, close, link, members, page, proposal, send
from tests.support.forms import submit_form


@pytest.fixture
def decision(desk):
    with time_machine.travel(NOON, tick=False):
        members()
        yield send(desk, proposal())


def record(choice, by):
    for paper in BallotPaper.objects.all():
        services.answer_ballot(paper=paper, choice=choice, by=by)


def removal(decision, place=0):
    return reverse("admin:council_decision_vote_remove", args=[decision.pk, BallotPaper.objects.all()[place].pk])


def test_own_vote_counts_again(desk, decision, staff):
    Client().post(link("m1@example.org"), {"choice": "for"})
    record("abstain", staff)
    record("against", staff)
    assert removal(decision) in desk.get(page(decision)).text

    for place in (0, 1):
        submit_form(desk, removal(decision, place), {"why": "Wrong row"}, twice=True).accepted()

    assert choices() == ["for", "", "against"]
    assert removal(decision) not in desk.get(page(decision)).text


def test_own_vote_stays(desk, decision):
    Client().post(link("m1@example.org"), {"choice": "for"})
    assert desk.post(removal(decision), {"why": "Wrong row"}).status_code == 422


def test_counted_vote_stays(desk, decision, staff):
    record("for", staff)
    close(desk, decision)
    assert desk.get(removal(decision)).context["refusals"]
    assert desk.post(removal(decision), {"why": "Wrong row"}).status_code == 422
    assert choices() == ["for"] * 3


def test_same_vote_becomes_the_members_own(desk, decision, staff):
    record("for", staff)
    Client().post(link("m1@example.org"), {"choice": "for"})
    assert desk.post(removal(decision), {"why": "Wrong row"}).status_code == 422
    assert choices() == ["for"] * 3


def test_audit_log_names_the_removal(desk, decision, staff):
    record("for", staff)
    submit_form(desk, removal(decision), {"why": "Wrong row"}).accepted()
    assert StateChange.objects.get(why="Wrong row").new in WORDS
