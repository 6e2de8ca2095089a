"""Work that leaves an audit entry. Every private text in it holds the word SECRET."""

import datetime as dt
from decimal import Decimal

import time_machine
from django.contrib.auth.models import Group
from django.utils import timezone

from accounts.domain import roles
from actionplans import services as plans
from filing.services import record_change
from reach.models import Visit
from reach.services import save_visit
from tests.actionplans import build_plans
from tests.dues import build_dues
from tests.members import build_firms
from tests.support import build
from tests.support.dashboard_lists import (
    in_days,
)

DAY = dt.date(2024, 9, 21)


def log(row, new, *, by, old="", **fields):
    return record_change(row, by=by, old=old, new=new, why="SECRET reason", **fields)


def visit(firm, by):
    return save_visit(visit=Visit(firm=firm, visited_on=in_days(0), visited_by=by, note="SECRET note"), by=by)


def pay_dues(by):
    payer = build_firms.firm("SECRET payer")
    build_dues.switch_on()
    build_dues.fees()
    return build_dues.pay(build_dues.charge_of(payer), 1000, by)


def report(activity, by, day=DAY):
    return plans.record_entry(activity=activity, as_of=day, percent=Decimal(90), narrative="SECRET words", by=by)


def make_colleague():
    user = build.user("Colleague", is_staff=True)
    user.groups.add(Group.objects.get(name=roles.STAFF))
    return user


def running_activity(by):
    """Approved a month ago, before anybody's list starts."""
    with time_machine.travel(timezone.now() - dt.timedelta(days=30)):
        return build_plans.running_plan(by=by).activities.get()
