"""Next year's three plans before a coming meeting, last year's results, and the pages that show them."""

import datetime as dt
import re
from decimal import Decimal
from types import SimpleNamespace

from django.test import Client
from django.urls import reverse
from django.utils import translation

from actionplans import services as plan_services
from actionplans.models import ActionPlan
from council import services
from council.domain.calling.guests import Guest
from council.domain.calling.links import answer_token
from council.models import Cluster
from persian.jalali import today
from tests.actionplans import build_money, build_plans
from tests.support import build
from tests.support.screens import words

BILLION = 1_000_000_000
TITLES = [("آموزش جوشکاران", "Welder training"), ("بازار مشترک", "Joint market"), ("نمایشگاه", "Trade fair")]


def next_year():
    """Zahra sits for the towns company, which leads plans 1 and 3; Ali for the college; Sara for no institution."""
    build.rule()
    build.cluster()
    Cluster.objects.update(years=4)
    towns = build.institution("towns", "شرکت شهرک‌ها", name_en="Towns Company")
    college = build.institution("college", "دانشکده فنی", name_en="College")
    last_plan = build_money.approved_plan()
    year = build_plans.planning_year(1404)
    plans = []
    for (title, title_en), weight, lead in zip(TITLES, (50, 30, 20), (towns, college, towns), strict=True):
        plan = build.plan(weight=Decimal(weight), year=year, title=title, title_en=title_en, lead=lead)
        build.activity(plan, title=f"فعالیت {title}", title_en=f"Work on {title_en}")
        plans.append(plan)
    ActionPlan.objects.filter(pk=plans[0].pk).update(copied_from=last_plan)
    lines = [
        build.funding(plans[0], institution=towns, pledged=6 * BILLION),
        build.funding(plans[1], institution=towns, pledged=BILLION, kind="in_kind"),
        build.funding(plans[1], institution=college, pledged=3 * BILLION),
    ]
    fields = {"held_on": today() + dt.timedelta(days=7), "starts_at": dt.time(10), "place": "سالن"}
    meeting = build.meeting(year=year, state="draft", **fields)
    return SimpleNamespace(
        year=year,
        towns=towns,
        college=college,
        last_plan=last_plan,
        plans=plans,
        lines=lines,
        meeting=meeting,
        item=build.agenda_item(meeting, title="برنامه‌های سال"),
        zahra=build.seat("زهرا کریمی", person_en="Zahra Karimi", institution=towns, email="zahra@example.org"),
        ali=build.seat("علی رضایی", person_en="Ali Rezaei", institution=college),
        sara=build.seat("سارا امینی", person_en="Sara Amini", email="sara@example.org"),
    )


def propose(item, plans=(), lines=(), **fields):
    decision = build.decision(item, text="برنامه‌ها تصویب شود.", text_en="Approve them.", **fields)
    if plans:
        plan_services.propose_plans(decision=decision, plans=plans, by=None)
    for line in lines:
        plan_services.propose_funding(funding=line, decision=decision, by=None)
    return decision


def call(scene):
    scene.meeting = services.move_meeting(meeting=scene.meeting, state="called", by=None)


def propose_all(scene, **fields):
    scene.decision = propose(scene.item, scene.plans, scene.lines, **fields)
    call(scene)
    return scene


def take_all_off(scene):
    for line in scene.lines:
        plan_services.withdraw_funding(funding=line, by=None)
    for plan in scene.plans:
        plan_services.withdraw_proposal(proposal=plan.proposals.get(), by=None)


def english_url(name, *args):
    with translation.override("en"):
        return reverse(name, args=args)


def token_of(scene, seat):
    return answer_token(scene.meeting, Guest((seat,)))


def invitation(scene, seat, query=""):
    return Client().get(english_url("council:answer", token_of(scene, seat)) + query)


def comment_by_link(scene, seat, text, plan=None, item=None):
    url = english_url("council:invitation_comment", token_of(scene, seat), (item or scene.item).pk)
    return Client().post(url, {"text": text, "topic": topic_of(plan)})


def topic_of(plan):
    return f"plans:approve/{plan.pk}" if plan else ""


def editor(client, scene):
    return client.get(english_url("admin:council_meeting_board", scene.meeting.pk))


def plain(markup):
    """The visible words, without the marks that set their direction."""
    return re.sub(r"[\u200e\u200f\u2066-\u2069]", "", words(markup))


def above_rows(response):
    """What each overview says before its rows."""
    found = re.findall(
        r'<p class="proposed-headline">(.*?)<(?:p class="proposed-columns"|table)', response.text, re.DOTALL
    )
    return [plain(markup) for markup in found]


def rows(response):
    return [
        plain(markup)
        for markup in re.findall(r'(<span class="proposed-number">.*?)</summary>', response.text, re.DOTALL)
    ]


def funders(response):
    table = response.text.partition('class="proposed-funders"')[2].partition("<tbody>")[2].partition("</tbody>")[0]
    return [plain(markup) for markup in re.findall(r"<tr[^>]*>(.*?)</tr>", table, re.DOTALL)]
