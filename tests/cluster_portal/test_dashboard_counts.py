"""Every count on the dashboard, of every app and for every role, equals the length of the list that it links to."""

import datetime as dt
from decimal import Decimal
from urllib.parse import urlsplit

import pytest
from django.urls import resolve, reverse
from django.utils import timezone, translation

from actionplans import services
from actionplans.models import ActionPlan, LeadReport, PlanProposal
from council.models import ProgramYear
from editions.models import YearEdition
from editions.services import take_back_edition
from filing import data_checks
from members.models import Firm, FirmReview
from post.models import Message
from post.queue_stats import TRIES_IN_AN_HOUR
from tests.actionplans import build_plans
from tests.members import build_firms
from tests.support import build
from tests.support.world import make_world

pytestmark = pytest.mark.django_db
ROLES = ["staff", "facilitator", "supervisor", "administrator"]


def progress_rows(page, url):
    rows = page["table"].rows
    if "show=" not in url.query:
        return sum(row.group == "due" for row in rows)
    return sum(row.sent if "show=sent" in url.query else len(row.returned) for row in rows)


# How long the list is on pages that are not Django's own change lists. A queue that links elsewhere must be added here.
LENGTHS = {
    "admin:actionplans_progress_desk": progress_rows,
    "admin:actionplans_propose": lambda page, url: len(page["form"].fields["fundings"].queryset),
    "admin:actionplans_stale_indicators": lambda page, url: len(page["indicators"]),
    "admin:handover_next_steps": lambda page, url: sum(not row["is_done"] for row in page["rows"] if row["url"]),
    "admin:actionplans_verify_desk": lambda page, url: sum(not item.is_own for item in page["items"]),
    "admin:data_review": lambda page, url: sum(len(findings) for _check, findings in page["groups"]),
    "admin:reports_overview": lambda page, url: len(page["rows"]),
    "admin:handover_assess_list": lambda page, url: len(page["rows"]),
    "admin:handover_overview": lambda page, url: len(page["open_duties"]),
    "admin:members_returnround_change": lambda page, url: page["page"].paginator.count,
    "admin:members_review_queue": lambda page, url: page[url.fragment.removeprefix("h-")].paginator.count,
    "council:desk": lambda page, url: len(page["rows"].actions),
    "handover:desk": lambda page, url: page["waiting"],
    "ideas:scoring_list": lambda page, url: len(page["waiting"]),
}
# One thing to do, on the page where it is done: these are not lists.
SINGLE_TASKS = {
    "admin:actionplans_planning",
    "admin:actionplans_visit_record",
    "admin:actionplans_year",
    "admin:actionplans_year_close",
}
# These link to a status page, which also shows the faults that have a queue of their own.
ALARMS = {"Background worker stopped", "System problems"}


def add_near_misses(staff):
    """Rows that a count and its list could easily treat differently."""
    build.year(1402, state=ProgramYear.State.CLOSED)
    year = build.year()
    running, stopped = (build.plan(year=year, weight=0) for _one in range(2))
    kept, dropped, frozen = (
        build.activity(running, weight=50),
        build.activity(running, weight=50),
        build.activity(stopped),
    )
    decision = build.approve(running).decision
    build.approve(stopped, decision)
    ActionPlan.objects.filter(pk=running.pk).update(state="running")
    ActionPlan.objects.filter(pk=stopped.pk).update(state="stopped", stopped_by=decision, stopped_on=year.end)
    for activity in (kept, dropped, frozen):
        build.entry(activity, returned="سند ندارد")
    amendment = {"activities": [{"number": kept.number, "weight": "100"}]}
    later = build_plans.adopt(build_plans.proposed_decision(year, dt.date(2025, 1, 1)))
    services.amend_plan(
        proposal=PlanProposal.objects.create(decision=later, plan=running, act="amend", payload=amendment), by=staff
    )
    for activity in (kept, kept, dropped):
        LeadReport.objects.create(
            activity=activity, institution=build.institution(), text="انجام شد", percent=Decimal(5), sent_by=staff
        )
    for edition in YearEdition.objects.to_publish().filter(decision=None)[:1]:
        take_back_edition(edition=edition, by=staff, why="اشتباه")
    checked = build_firms.firm(state=Firm.State.APPLIED)
    FirmReview.objects.create(firm=checked, round=checked.round, act=FirmReview.Act.CHECKED, by=staff)
    long_ago = timezone.now() - dt.timedelta(days=1)
    for key, state, attempts in (
        ("failed", "failed", 9),
        ("stuck", "waiting", TRIES_IN_AN_HOUR),
        ("new", "waiting", 0),
    ):
        row = Message.objects.create(
            channel="mail", to="a@example.org", body="x", key=key, state=state, attempts=attempts
        )
        if attempts:
            Message.objects.filter(pk=row.pk).update(created_at=long_ago)
    data_checks.scan()


@pytest.mark.long
def test_every_count_equals_the_length_of_its_list(client, cast):
    make_world(cast)
    add_near_misses(cast["staff"])
    compared = {}
    for role in ROLES:
        client.force_login(cast[role])
        with translation.override("en"):
            dashboard = client.get(reverse("admin:index")).context
        for item in (*dashboard["people"], *dashboard["late"], *dashboard["rest"]):
            url = urlsplit(item.url)
            with translation.override("en"):
                view = resolve(url.path).view_name
            if item.title in ALARMS:
                continue
            if view in SINGLE_TASKS:
                length = 1
            else:
                page = client.get(item.url).context
                length = page["cl"].result_count if "cl" in page else LENGTHS[view](page, url)
            compared[role, item.title] = (item.count, length)

    assert {key: pair for key, pair in compared.items() if pair[0] != pair[1]} == {}
    assert len({title for _role, title in compared}) >= 20


def test_a_year_without_a_verification_says_so(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    entry = build.entry(plan.activities.get())
    client.force_login(facilitator)

    def said():
        dashboard, year = (client.get(url) for url in ("/en/admin/", "/en/progress/1403/"))
        badges = [client.get(f"/en/progress/1403/{path}badge.svg") for path in ("", f"plans/{plan.number}/")]
        return {("not verified" in page.text, "0% done" in page.text) for page in (dashboard, *badges)} | {
            (year.context["headline"].is_reported_only, "0% done" in year.text)
        }

    assert said() == {(True, False)}
    build.verification(entry, percent=Decimal(0))
    assert said() == {(False, True)}
