"""Rows for tests of visits and of the firms reached."""

import datetime as dt

from django.utils import timezone

from members.models import JointAction
from persian.jalali import today
from reach.models import Visit
from reach.services import set_joint_action_plan
from tests.notices import build_notices
from tests.support import build


def ago(days):
    return today() - dt.timedelta(days=days)


def visit(firm, days_ago=0, by=None, **fields):
    values = {"visited_on": ago(days_ago), "note": "یادداشت بازدید"} | fields
    return Visit.objects.create(firm=firm, visited_by=by or build.user(), **values)


def gathering(firms, days_ago=1, came=1, **fields):
    notice = build_notices.notice(day=-days_ago, **fields)
    for firm in firms:
        notice.replies.create(firm=firm, is_coming=True, came=came)
    return notice


def joint_action(firms, days_ago=0, plan=None, **fields):
    action = JointAction.objects.create(done_on=ago(days_ago), **{"title": "غرفه مشترک"} | fields)
    action.firms.set(firms)
    set_joint_action_plan(action=action, plan=plan)
    return action


def rows(cast, firm):
    """What the access table needs."""
    made = visit(firm, by=cast["facilitator"], follow_up="تماس", follow_up_on=today())
    held = gathering([firm], told_at=timezone.now())
    return {"admin:reach_visit_done pk": made.pk, "admin:reach_gathering pk": held.pk}
