"""When an offer came is the proof that it came in time: the outcome, days later, leaves it as it is."""

import datetime as dt
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from market.models import NeedAnswer
from market.services.answers import file_answer
from market.services.needs import decide_need
from persian.jalali import format_moment
from tests.market import build_needs
from tests.reports.shown import shown
from tests.support import build

pytestmark = pytest.mark.django_db
CAME = dt.datetime(2026, 11, 30, 7, 15, tzinfo=dt.UTC)  # 9 Azar 1405
DEADLINE = CAME + dt.timedelta(days=16)
MENDED = CAME + dt.timedelta(days=1)


@pytest.fixture
def decided(firm_a, firm_b, staff):
    """A need with two offers, of which one was changed a day after it came; decided two days after its deadline."""
    agent = build.user()
    with time_machine.travel(CAME, tick=False):
        need = build_needs.need(institution=build_needs.buyer(agent), deadline=DEADLINE)
        won = file_answer(need=need, firm=build_needs.firm_of(firm_a), text="یک", by=firm_a)
        lost = build_needs.firm_of(firm_b)
        file_answer(need=need, firm=lost, text="دو", by=firm_b)
    with time_machine.travel(MENDED, tick=False):
        file_answer(need=need, firm=lost, text="سه", by=firm_b, seen=1)
    with time_machine.travel(DEADLINE + dt.timedelta(days=2), tick=False):
        decide_need(need=need, outcome="local", winner=won.pk, why="ارزان‌تر", by=staff)
    return need, agent


def times():
    return list(NeedAnswer.objects.order_by("pk").values_list("filed_at", "changed_at"))


def test_the_buyer_and_the_firms_read_when_each_offer_came(client, decided, firm_b):
    need, agent = decided
    assert times() == [(CAME, CAME), (CAME, MENDED)]

    client.force_login(agent)
    page = shown(client.get(reverse("market:need_desk", args=[need.number]))).text
    client.force_login(firm_b)
    firm = need.answers.get(filed_by=firm_b).firm
    own = shown(client.get(reverse("market:firm_need", args=[firm.tracking_code, need.number]))).text

    assert page.count(format_moment(CAME)) == 2
    assert page.count(f"تغییر در {format_moment(MENDED)}") == 1
    assert (own.count(format_moment(CAME)), own.count(f"تغییر در {format_moment(MENDED)}")) == (1, 1)


def test_offers_that_bear_the_time_of_their_judgement_get_their_own_back(decided):
    NeedAnswer.objects.update(changed_at=timezone.now())
    migration = import_module("market.migrations.0005_offers_keep_their_time")

    migration.give_back_times(apps, None)

    assert times() == [(CAME, CAME), (CAME, MENDED)]
