"""Findings when their plan's year is closed, and when the plan is copied."""

import datetime as dt
from types import SimpleNamespace

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan
from actionplans.services.dropping import drop_draft
from actionplans.services.opening import take_along
from actionplans.services.predecessors import set_predecessor
from actionplans.services.taking_back import take_back_step
from council.models import ProgramYear
from editions.domain.document.year import gap_facts
from market.domain.findings.standing import addressed_as_of, gaps_addressed_in
from market.hooks.planning import unremedied_gaps
from market.models import Finding, FindingPlan
from market.services.finding_sync import sync_findings
from market.services.findings import close_finding, link_plan
from market.services.proofs import ready_to_close
from reports.registries.year_counts import summarised_years
from tests.market import build_findings as make
from tests.support import build

pytestmark = pytest.mark.django_db


@pytest.fixture
def plan():
    _finding, plan = make.addressed()
    FindingPlan.objects.update(linked_on=make.FOUND_ON, note="By training")
    return plan


def set_year(state):
    ProgramYear.objects.filter(year=1403).update(state=state)
    sync_findings()
    return Finding.objects.get(number=1)


def copy_of(plan, by):
    return take_along(year=build.year(1404, "planning"), chosen={plan: list(plan.activities.all())}, by=by)[0]


def test_a_finding_returns_to_planning_when_its_year_is_closed_but_the_year_still_counts_it(plan):
    barrier, _plan = make.addressed(plan, kind="threat")
    make.finding("accepted", kind="strength")
    assert list(unremedied_gaps()) == []

    gap = set_year("closed")

    assert (gap.state, list(unremedied_gaps())) == ("accepted", [gap, barrier])
    assert list(gaps_addressed_in(plan.year)) == list(gaps_addressed_in(plan.year, day=plan.year.end)) == [gap]
    assert list(gaps_addressed_in(plan.year, day=plan.year.start)) == []
    assert addressed_as_of(gap, plan.year.end) == set_year("running").addressed_on == make.FOUND_ON


def test_a_copy_inherits_the_open_findings_and_addresses_them_once_approved(plan, facilitator):
    make.closed(plan)
    gap = set_year("closed")

    copy = copy_of(plan, facilitator)

    assert list(copy.finding_links.values_list("finding", "note")) == [(gap.pk, "By training")]
    assert list(unremedied_gaps()) == []
    build.approve(copy)
    assert set_year("closed").state == "addressed"


def test_a_result_of_a_closed_year_still_closes_its_finding(plan, facilitator):
    gap, proof, copy = set_year("closed"), make.reading(plan), copy_of(plan, facilitator)
    assert list(ready_to_close()) == [gap]

    close_finding(finding=gap, reading=proof, by=facilitator)
    drop_draft(plan=copy, by=facilitator)

    gap = set_year("closed")
    assert (gap.state, gap.addressed_on, list(gap.plans.all())) == ("closed", make.FOUND_ON, [plan])


def test_a_copy_with_inherited_findings_can_be_deleted(plan, desk, facilitator):
    copy = copy_of(plan, facilitator)

    desk.post(reverse("admin:actionplans_actionplan_delete", args=[copy.pk]), {"post": "yes"})

    assert list(ActionPlan.objects.all()) == [plan]


@pytest.mark.parametrize("recorded", [True, None])
def test_findings_go_with_the_predecessor(plan, facilitator, recorded):
    copy, own = copy_of(plan, facilitator), make.finding("accepted")
    copy.finding_links.filter(is_inherited=True).update(is_inherited=recorded)
    for one in (plan, copy):
        link_plan(finding=own, plan=one, by=facilitator)
    [later] = take_along(year=build.year(1405, "planning"), chosen={copy: []}, by=facilitator)

    set_predecessor(plan=copy, earlier=None, by=facilitator)

    assert list(copy.findings.all()) == [own]
    assert list(later.findings.all()) == [own]


def test_closed_finding_stays_with_its_proof(plan, facilitator):
    make.closed(plan)
    finding, copy = Finding.objects.get(state="closed"), copy_of(plan, facilitator)
    FindingPlan.objects.create(finding=finding, plan=copy)
    finding.links.update(is_inherited=True)
    set_predecessor(plan=plan, earlier=build.plan(year=build.year(1402)), by=facilitator)

    for one in (copy, plan):
        set_predecessor(plan=one, earlier=None, by=facilitator)

    assert list(finding.plans.all()) == [plan]


def year_end_facts(year):
    return gap_facts(year, year.end, SimpleNamespace(entry_keys={}, reading_keys={}))


@pytest.mark.parametrize("resumed_on", [dt.date(2025, 3, 1), dt.date(2025, 4, 7)])
def test_stopped_plan_does_not_count_resumed_gap(plan, facilitator, resumed_on):
    copy = copy_of(plan, facilitator)
    build.approve(copy)
    copy.finding_links.update(linked_on=resumed_on)
    stop = {"state": "stopped", "stopped_on": dt.date(2024, 11, 24), "stopped_by": build.adopted_decision()}
    ActionPlan.objects.filter(pk=plan.pk).update(**stop)
    Finding.objects.update(addressed_on=resumed_on)

    assert dict(summarised_years().values_list("year", "gaps")) == {1403: 0, 1404: 1}
    assert year_end_facts(plan.year)["addressed"] == 0


def test_gap_linked_after_year_end_counts_once_closed(plan, facilitator):
    FindingPlan.objects.update(linked_on=dt.date(2025, 3, 25))
    gap = set_year("running")
    assert summarised_years().get().gaps == year_end_facts(plan.year)["addressed"] == 0

    close_finding(finding=gap, reading=make.reading(plan), by=facilitator)

    page, report = summarised_years().get(), year_end_facts(plan.year)
    assert page.gaps == report["addressed"] == 1
    assert page.gaps_closed == report["closed"] == 1
    assert report["gaps"][0]["addressed_on"] == "2025-03-25"
    assert not gaps_addressed_in(plan.year, day=dt.date(2025, 3, 1))


def test_reopened_year_addresses_nothing(plan, staff):
    set_year("closed")
    take_back_step(year=plan.year, by=staff, why="A missing figure")
    sync_findings()
    gap = Finding.objects.get()

    assert gap.state == "accepted"
    assert not gap.links.get().is_live
    assert list(unremedied_gaps()) == [gap]
    assert list(gaps_addressed_in(plan.year)) == [gap]
