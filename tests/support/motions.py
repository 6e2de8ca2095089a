"""Proposing, deferring and withdrawing motions on the plans of a running year."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from council.models import Decision
from council.services import move_to_meeting, settle_decision
from tests.actionplans.approved_plan import MEETING_DAY, adopt, hold, pending
from tests.actionplans.editing import url
from tests.support import build
from tests.support.forms import submit_form

PROPOSED = Decision.objects.filter(state="proposed").order_by("pk")


def joining():
    return f"?decision={pending().pk}"


def stop(client, plan, query="", **values):
    submit_form(client, url(plan, "stop") + query, {"reason": "No partner."} | values).accepted()


def propose(client, *drafts, query="?"):
    address = reverse("admin:actionplans_propose", args=[drafts[0].year.year]) + query
    address += "".join(f"&plan={one.pk}" for one in drafts)
    submit_form(client, address, {"plans": [str(one.pk) for one in drafts]}).accepted()


def withdraw(client, plan):
    client.post(url(plan, "withdraw"), {"decision": plan.proposals.latest("pk").decision_id})


def motions():
    return [list(one.plan_proposals.values_list("plan__number", "act")) for one in PROPOSED.all()]


def assert_refused(staff):
    with pytest.raises(ValidationError) as refusal:
        adopt(staff)
    assert refusal.value.code == "text outdated"


def named_draft(year, title, weight=10):
    plan = build.plan(year=year, title=title, weight=Decimal(weight))
    build.activity(plan)
    return plan


def add_words():
    PROPOSED.update(
        text=pending().text + " دبیرخانه پیگیری کند.", text_en=pending().text_en + " The office follows up."
    )


def settle(by, state="deferred"):
    return settle_decision(decision=hold(pending()), state=state, by=by)


def carry_over(decision, by):
    later = build.meeting(held_on=MEETING_DAY + dt.timedelta(days=7), state="draft")
    move_to_meeting(item=decision.agenda_item, meeting=later, by=by)
