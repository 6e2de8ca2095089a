"""The page of a ballot acts only on the votes that it showed, and a result has its own day."""

import datetime as dt
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.test import Client
from django.urls import reverse

from council import services
from council.models import Ballot, BallotPaper, Cluster, Decision
from tests.council.voting_by_mail import NOON, choices, close, link, members, newest, page, proposal, send
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = pytest.mark.usefixtures("english")


@pytest.fixture
def unsent(time_machine, desk, facilitator):
    time_machine.move_to(NOON, tick=False)
    desk.force_login(facilitator)
    members()
    return proposal()


@pytest.fixture
def decision(desk, unsent):
    return send(desk, unsent)


def open_page(client, decision):
    browser = Browser(None, lambda: None)
    browser.client = client
    return browser.open(page(decision))


def first_row(opened):
    return opened.form(action=f"/ballot/{BallotPaper.objects.earliest('pk').pk}/")


def record(*votes, by):
    for paper, choice in zip(BallotPaper.objects.order_by("pk"), votes, strict=False):
        services.answer_ballot(paper=paper, choice=choice, by=by)


def test_stale_page_keeps_the_members_vote(desk, decision):
    stale = open_page(desk, decision)
    Client().post(link("m1@example.org"), {"choice": "for"})

    result = first_row(stale).submit({"choice": "against"})

    assert "Nothing was recorded" in result.text
    assert choices() == ["for", "", ""]


def test_shown_vote_can_be_replaced(desk, decision):
    Client().post(link("m1@example.org"), {"choice": "for"})

    first_row(open_page(desk, decision)).submit({"choice": "against"}, twice=True).accepted()

    assert choices() == ["against", "", ""]


def test_page_shows_the_running_count(desk, decision, staff):
    record("for", "against", by=staff)

    assert "1 for, 1 against, 0 abstained · Not voted: 1" in open_page(desk, decision).text


def test_result_is_of_the_votes_shown(desk, decision, staff):
    record("for", "for", "against", by=staff)
    stale = open_page(desk, decision)
    Client().post(link("m1@example.org"), {"choice": "against"})

    result = stale.form(action="/close/").submit()

    assert "A vote was changed after this page was opened." in result.text
    assert Decision.objects.get().state == "proposed"


def test_rejection_has_the_day_of_its_result(desk, decision, staff, time_machine):
    record("against", "against", "for", by=staff)
    close(desk, decision)
    time_machine.shift(dt.timedelta(days=30))

    public = Client().get(reverse("council:decisions_between", args=[1403]))

    assert NOON.date().isoformat() in public.text
    assert Ballot.objects.get().last_day.isoformat() not in public.text


@pytest.mark.parametrize(("votes", "days"), [(3, 0), (1, 7)])
def test_upgrade_dates_stored_rejections(decision, staff, time_machine, votes, days):
    record(*["against"] * votes, by=staff)
    time_machine.shift(dt.timedelta(days=30))
    services.close_ballot(decision=decision, by=staff)
    Ballot.objects.update(rejected_on=None)

    migration = import_module("council.migrations.0045_namesakes")
    migration.date_rejections(apps, SimpleNamespace(connection=connection))

    assert Ballot.objects.get().rejected_on == NOON.date() + dt.timedelta(days=days)


@pytest.mark.parametrize("until", [None, dt.date(2099, 1, 1)])
def test_office_asks_for_a_reply(desk, unsent, office_computer, until):
    build.cluster()
    Cluster.objects.update(office_email="office@example.org")
    Decision.objects.update(confidential_until=until)
    build.seat(user=build.user(email="en@example.org", language="en"))
    build.seat(user=build.user(email=None, mobile="09120000001", language="en"))
    send(desk, unsent)

    email = newest("en@example.org")
    sms = newest("+989120000001")

    assert "reply to this email or phone" in email.body
    assert email.reply_to == "office@example.org"
    assert "link" not in email.body
    assert "localhost" not in email.body + sms.body
    assert "phone the secretariat" in sms.body
