"""A proposal with plans, money and a paper, and the steps of the meetings that it goes through."""

import datetime as dt
import re

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from actionplans import services as plan_services
from actionplans.models import ActionPlan, Funding
from council import services
from council.models import Attendance, Meeting, Seat
from persian.jalali import today
from tests.actionplans import build_plans
from tests.council.editing import board, send
from tests.support import build
from tests.support.papers import PDF

PLANS = ("آموزش جوشکاران", "بازار مشترک")
TEXT, PLEDGE, PLEDGE_FA = "دو برنامه و اعتبار آن تصویب شود.", 400_000_000, "۴۰۰٬۰۰۰٬۰۰۰"
WEEK = dt.timedelta(days=7)


def members():
    build.rule()
    return [build.seat(f"عضو {name}", email=f"{name}@example.org") for name in ("a", "b", "c", "d")]


def proposal_at(meeting, by, **fields):
    """Two plans and a pledge."""
    decision = build.decision(build.agenda_item(meeting, title="برنامه‌های سال"), text=TEXT, **fields)
    plans = [build_plans.draft(meeting.year, "50.00") for _title in PLANS]
    for plan, title in zip(plans, PLANS, strict=True):
        ActionPlan.objects.filter(pk=plan.pk).update(title=title)
    plan_services.propose_plans(decision=decision, plans=plans, by=by)
    plan_services.propose_funding(funding=build.funding(plans[0], pledged=PLEDGE), decision=decision, by=by)
    return decision


def meeting_in(weeks=0, state="held"):
    """A meeting of the year that is being planned, so many weeks after the first."""
    return build.meeting(year=build_plans.planning_year(), held_on=build.APPROVAL_DAY + weeks * WEEK, state=state)


def coming(**fields):
    values = {"held_on": today() + WEEK, "starts_at": dt.time(10), "place": "سالن", "state": "draft"}
    return build.meeting(year=build_plans.planning_year(), **values | fields)


def hold(meeting, present=4):
    Meeting.objects.filter(pk=meeting.pk).update(state="held")
    for place, seat in enumerate(Seat.objects.order_by("pk")):
        status = "present" if place < present else "absent"
        Attendance.objects.update_or_create(meeting=meeting, seat=seat, defaults={"status": status})
    return meeting


def publish(meeting):
    for state in ("confirmed", "published"):
        services.move_meeting(meeting=meeting, state=state, by=None)


def paper_at(item, by):
    upload = SimpleUploadedFile("land.pdf", PDF)
    return services.add_file(meeting=item.meeting, item=item, upload=upload, by=by, caption="ارزیابی زمین")


def shown_in(page):
    """The hidden fields by which the editor says which linked items it showed."""
    return dict(re.findall(r'name="(shown-\d+)" value="(\w+)"', page.text))


def adopt(client, decision, page=None):
    """Press “Adopted” on this page of the editor, or on a fresh one."""
    meeting = type(decision).objects.get(pk=decision.pk).agenda_item.meeting
    page = page or client.get(board(meeting))
    fields = shown_in(page) | {f"dec-{decision.pk}-mode": "c"}
    return send(client, meeting, act=f"adopt-{decision.pk}", base=page.context["base"], **fields)


def move_page(item):
    return reverse("admin:council_agendaitem_move", args=[item.pk])


def approvals():
    """The decision that approved each plan, and each pledge's approved amount with its decision."""
    plans = list(ActionPlan.objects.order_by("pk").values_list("approved_by", flat=True))
    return plans, list(Funding.objects.exclude(approved=None).values_list("approved", "decision"))


def approved_by(decision):
    return [decision.pk] * len(PLANS), [(PLEDGE, decision.pk)]


NOTHING_APPROVED = ([None] * len(PLANS), [])
