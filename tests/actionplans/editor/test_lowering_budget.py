"""The council lowers an approved budget line. Earlier days keep their amount, and a revocation restores it."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser
from django.core.exceptions import ValidationError
from django.urls import reverse

from actionplans.domain.budget.money import funding_lines
from actionplans.models import Funding, PlanProposal
from council.models import Institution, Meeting
from council.registries import subjects
from council.services import revoke_decision
from tests.actionplans.approved_plan import MEETING_DAY, adopt, pending
from tests.actionplans.editing import amend, edit, elements, groups, history, rows_in, text_of, url
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)
LOWERED = ("Amount (rials) Budget: Chamber", "1,000,000", "600,000 · 400,000 less")


@pytest.fixture
def line(plan, meeting):
    chamber = Institution.objects.get(key="chamber")
    return build.funding(plan, approved=1_000_000, institution=chamber, decision=plan.approved_by)


@pytest.fixture
def lower(editor, plan, line, staff, clock):
    def lower(rials, day=MEETING_DAY):
        if day != MEETING_DAY:
            Meeting.objects.filter(held_on=MEETING_DAY).update(state=Meeting.State.PUBLISHED)
            build.meeting(held_on=day, state=Meeting.State.DRAFT)
        amend(editor, plan, budget__0__pledged=str(rials))
        return adopt(staff)

    return lower


def approved():
    return Funding.objects.get().approved


def approved_on(day):
    return [line.approved for line in funding_lines(Funding.objects.all(), user=AnonymousUser(), day=day)]


def test_a_lower_amount_waits_for_the_council_and_edit_reopens_it(editor, plan, line):
    review = edit(editor, plan, budget__0__pledged="600000")
    amend(editor, plan, budget__0__pledged="600000")

    assert (groups(review), approved()) == ({"council": [LOWERED]}, 1_000_000)
    assert form_with(editor.get(url(plan, "edit")), "seen")["budget-0-pledged"] == ["600,000"]
    assert list(groups(edit(editor, plan, contact="Arash"))) == ["at-once"]

    amend(editor, plan, budget__0__pledged="1000000")

    assert not PlanProposal.objects.filter(act="amend").exists()


@pytest.mark.engines
def test_the_amount_is_lower_from_the_day_of_each_decision(plan, lower):
    first = lower(600_000)
    second = lower(500_000, MEETING_DAY + 5 * DAY)

    days = [MEETING_DAY - DAY, first.adopted_on, second.adopted_on]
    assert [approved_on(day) for day in days] == [[1_000_000], [600_000], [500_000]]
    assert (approved(), plan.baselines.count()) == (500_000, 1)


def test_the_history_the_decision_and_the_public_page_show_the_reduction(editor, plan, lower, clock, facilitator):
    decision = lower(600_000)
    clock.move_to("2024-11-25T10:00+03:30")
    editor.force_login(facilitator)

    events = {title: rows for title, _note, rows in history(editor, plan)}
    told = text_of(editor.get(reverse("council:decision_detail", args=[decision.slug])), "#main")
    editor.logout()
    [row] = rows_in(elements(editor.get("/en/progress/1403/plans/1/history/"), ".tbl--money")[0])

    assert events["Amended by the council"] == [LOWERED]
    assert "1,000,000" in events["Approved by the council"][0][2]
    assert "Budget: Chamber 1,000,000 600,000" in told
    [item] = subjects.display(decision.snapshot["approved"])
    assert "Budget: Chamber · Amount (rials): from 1,000,000 to 600,000" in str(item)
    assert row[2:4] == ("1,000,000", "600,000")
    assert row[5].endswith(f"Lowered by {decision.number}")


def test_the_api_names_the_decisions_that_lowered_the_amount(client, plan, lower, clock):
    def lowered_by():
        (row,) = client.get("/api/v1/funding").json()["rows"]
        return row["approved"], row["lowered_by"]

    assert lowered_by() == (1_000_000, [])
    decisions = [lower(600_000), lower(500_000, MEETING_DAY + 5 * DAY)]
    clock.move_to(f"{MEETING_DAY + 6 * DAY}T10:00+03:30")

    assert lowered_by() == (500_000, [decision.number for decision in decisions])


def test_the_amount_never_goes_below_what_was_paid(editor, plan, line, staff):
    build.payment(line, 500_000)
    refused = edit(editor, plan, budget__0__pledged="499999")
    amend(editor, plan, budget__0__pledged="500000")
    build.payment(line, 1)

    with pytest.raises(ValidationError, match="has already paid 500,001"):
        adopt(staff)

    assert "has already paid 500,000" in text_of(refused, "#errors")
    assert (form_with(refused, "seen")["budget-0-pledged"], approved()) == (["499999"], 1_000_000)


def test_a_reduction_of_a_line_that_lost_its_approval_is_not_adopted_and_edit_drops_it(editor, plan, line, staff):
    amend(editor, plan, budget__0__pledged="600000", indicators__0__target="18")
    Funding.objects.update(approved=None, decision=None)

    with pytest.raises(ValidationError, match="has changed since"):
        adopt(staff)
    amend(editor, plan)

    assert (pending().plan_proposals.get().payload, Funding.objects.get().pledged) == ({"targets": {"1": "18"}}, 10**6)


def test_revocations_restore_the_amounts_in_reverse_order(editor, plan, meeting, staff):
    funder = {"budget__0__institution": Institution.objects.get(key="chamber").pk, "budget__0__kind": "cash"}
    decisions = []
    for rials, fields in ((900, funder), (600, {}), (500, {})):
        amend(editor, plan, budget__0__pledged=str(rials), **fields)
        decisions.append(adopt(staff))

    for earlier in decisions[:2]:
        with pytest.raises(ValidationError, match="Revoke that decision first"):
            revoke_decision(decision=earlier, by=staff, why="Recorded by mistake")
    amounts = []
    for decision in reversed(decisions):
        revoke_decision(decision=decision, by=staff, why="Recorded by mistake")
        amounts.append(approved_on(MEETING_DAY))

    assert amounts == [[600], [900], []]
