"""Visits, gatherings and joint actions of the live demo. Some members are left out, as in any real cluster."""

import datetime as dt
from typing import Any

from council.models import ProgramYear
from members.models import Firm, JointAction
from notices.models import Notice
from ops.demo import dates
from ops.demo.context import Demo, pick
from persian import clock
from reach import services
from reach.models import Visit

NOTES = 6
GATHERINGS = ((3, 12), (7, 24))
JOINT_ACTIONS = ((2, 20, 900_000_000), (5, 14, 2_400_000_000), (8, 12, 6_500_000_000))
FOLLOW_UP_TAKES = dt.timedelta(days=21)
STILL_OPEN = dt.timedelta(days=45)


def reach_firms_in_the_sample(demo: Demo, year: ProgramYear) -> None:
    """The sample's own last year, before it is closed."""
    if demo.previous(year) == demo.base:
        reach_firms(demo, demo.base)


def reach_firms(demo: Demo, year: ProgramYear) -> None:
    own = set(demo.user("firm").representations.values_list("firm", flat=True))
    members = Firm.objects.members_on(year.start).order_by("pk")
    firms = [firm for firm in members if firm.pk in own or pick(1, 5, firm.slug, "within reach") > 1]
    plans = list(year.plans.approved().order_by("number")) or [None]

    def some(in_ten: int, *salt: object) -> list[Firm]:
        return [firm for firm in firms if firm.pk in own or pick(1, 10, firm.slug, year.year, *salt) <= in_ten]

    for firm in some(min(3 + year.ordinal, 7), "visit"):
        visit(demo, year, firm, plans[pick(0, len(plans) - 1, firm.slug, year.year)])
    for number, (month, day) in enumerate(GATHERINGS, 1):
        gather(demo, dates.day_in(year.year, month, day), number, some(3, month), plans[number % len(plans)])
    for number, (month, day, rials) in enumerate(JOINT_ACTIONS, 1):
        partners = sorted(firms, key=lambda firm: pick(1, 999, firm.slug, year.year, month))[: 6 - number]
        partners = some(0)[:1] + partners if number == len(JOINT_ACTIONS) else partners
        done_on = dates.day_in(year.year, month, day)
        if done_on < demo.today and len(set(partners)) > 1:
            action = JointAction.objects.create(
                done_on=done_on,
                amount=demo.price(rials, year.year),
                is_sample=True,
                **demo.pair("title", f"joint action {number}"),
            )
            action.firms.set(partners)
            services.set_joint_action_plan(action=action, plan=plans[(number + 2) % len(plans)])


def visit(demo: Demo, year: ProgramYear, firm: Firm, plan: Any) -> None:
    """This year's visits are spread over the days that have passed. Recent follow-ups are still open."""
    salt = (firm.slug, year.year)
    by = demo.user("facilitator")
    days = (min(year.end, demo.today) - year.start).days - 3
    if days < 14:
        return
    day = dates.working_day(year.start + dt.timedelta(days=pick(14, days, *salt)))
    note = pick(1, NOTES, *salt, "note")
    row = Visit(firm=firm, visited_on=day, visited_by=by, plan=plan, note=demo.text(f"visit note {note}"))
    if f"visit follow-up {note}" in demo.texts:
        row.follow_up = demo.text(f"visit follow-up {note}")
        row.follow_up_on = day + FOLLOW_UP_TAKES
    with demo.on(day):
        services.save_visit(visit=row, by=by)
    if row.follow_up_on and row.follow_up_on < demo.today - STILL_OPEN:
        with demo.on(row.follow_up_on):
            services.complete_follow_up(visit=row, by=by)


def gather(demo: Demo, day: dt.date, number: int, firms: list[Firm], plan: Any) -> None:
    if day >= demo.today:
        return
    with demo.on(day - 2 * dates.WEEK):
        notice = Notice.objects.create(
            held_on=day,
            starts_at=dt.time(10),
            plan=plan,
            by=demo.user("facilitator"),
            is_sample=True,
            **dict.fromkeys(("sent_at", "changed_at", "told_at"), clock.now()),
            **demo.pair("title", f"gathering {number}"),
            **demo.pair("text", "gathering text"),
            **demo.pair("place", "gathering place"),
        )
    with demo.on(day):
        services.add_attendees(notice=notice, firms=firms)
