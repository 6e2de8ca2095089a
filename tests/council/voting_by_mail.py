"""A council of three with accounts, and the steps of a ballot as staff take them."""

import datetime as dt
import re

from django.contrib.auth.models import Group
from django.urls import reverse

from accounts.domain import roles
from council import services
from council.models import BallotPaper, MailRule, SeatElection
from post.models import Message
from tests.support import build

NOON = dt.datetime(2024, 6, 1, 8, 30, tzinfo=dt.UTC)  # 12 Khordad 1403
LINK = re.compile(r"https://portal\.example(/council/ballots/\S+/)")


def members():
    build.year()
    MailRule.objects.create(valid_from=dt.date(2022, 3, 21))
    seats = []
    for place, name in enumerate(["زهرا کریمی", "علی رضایی", "سارا امینی"], 1):
        user = build.user(email=f"m{place}@example.org", is_staff=True)
        user.groups.add(Group.objects.get(name=roles.COUNCIL_MEMBER))
        seats.append(build.seat(name, "actor", user=user))
    return seats


def proposal():
    """It elects somebody."""
    decision = services.propose_by_mail(title="عضو تازه", text="عضو تازه برگزیده شود.")
    SeatElection.objects.create(decision=decision, person="نادر نامزد", role="actor")
    return decision


def page(decision):
    return reverse("admin:council_decision_ballot", args=[decision.pk])


def send(desk, decision):
    desk.post(page(decision), {"last_day": "1403/03/19"})
    return decision


def close(desk, decision, **data):
    return desk.post(reverse("admin:council_decision_ballot_close", args=[decision.pk]), data, follow=True)


def newest(to):
    return Message.objects.filter(to=to).latest("pk")


def link(to):
    return LINK.search(newest(to).body)[1]


def choices():
    return list(BallotPaper.objects.order_by("pk").values_list("choice", flat=True))
