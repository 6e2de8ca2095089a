"""A revocation would change a plan that the members are voting on, so it waits for the ballot."""

import datetime as dt

import pytest
from django.urls import reverse

from actionplans import services
from council.services.ballots import withdraw_ballot
from tests.actionplans import build_ballots, build_plans
from tests.council.build_proposals import adopt, hold
from tests.support import build

pytestmark = pytest.mark.django_db


def test_an_amendment_is_revoked_only_once_the_ballot_on_its_plan_has_ended(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    first_title = plan.title
    build.rule()
    build.seat()
    amendment = build.decision(build.agenda_item(hold(build.meeting(held_on=dt.date(2024, 8, 1)))))
    services.propose_plans(decision=amendment, plans=[plan], act="amend", payload={"title": "Amended"}, by=facilitator)
    client.force_login(facilitator)
    adopt(client, amendment)
    proposal = build_ballots.by_mail()
    services.propose_plans(decision=proposal, plans=[plan], act="stop", by=facilitator)
    build_ballots.send(proposal, facilitator)

    def title_after_revoking():
        client.post(reverse("admin:council_decision_revoke", args=[amendment.pk]), {"why": "The count was wrong"})
        plan.refresh_from_db()
        return plan.title

    assert title_after_revoking() == "Amended"
    withdraw_ballot(decision=proposal, why="The plan changes", by=facilitator)
    assert title_after_revoking() == first_title
