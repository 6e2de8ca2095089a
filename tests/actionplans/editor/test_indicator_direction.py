"""The editor asks which way is better, and doubtful directions and starts are pointed out."""

import datetime as dt

import pytest
import time_machine
from django.urls import reverse
from lxml import html

from actionplans.admin.planning.asking import open_points
from actionplans.models import ActionPlan, Indicator, Verification
from actionplans.services.opening import take_along
from council.models import Cluster, ProgramYear
from filing.data_checks import open_findings
from tests.actionplans.approved_plan import adopt
from tests.actionplans.editing import amend, edit, elements, submit, text_of, url
from tests.support import build
from tests.support.forms import submit_form
from tests.support.page_forms import form_with
from tests.support.paper import approve_on_paper, drafts

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("meeting")]
NEW = {"indicators__1__title": "Complaints", "indicators__1__unit": "cases", "indicators__1__target": "5"}
DOWN = {"indicators__1__direction": "down"}
CHECK = "plans.doubtful_directions"


def copy_of(plan):
    [draft] = take_along(year=build.year(1404, "planning"), chosen={plan: plan.activities.all()}, by=build.user())
    return draft


def warnings_for(draft):
    return [text.partition("” ")[2] for text in open_points(draft.year, [draft], is_rebalanced=True)]


@pytest.mark.parametrize("is_draft", [True, False])
def test_new_indicator_needs_a_direction(editor, plan, is_draft):
    page = edit(editor, copy_of(plan) if is_draft else plan, **NEW)

    assert "Choose whether a higher or a lower value is better." in text_of(page, "#errors")
    assert form_with(page, "seen")["indicators-1-title"] == ["Complaints"]
    assert not Indicator.objects.filter(title="Complaints").exists()


@pytest.mark.parametrize("name", ["direction", "is_yearly", "is_yearly_helptext"])
def test_choice_is_not_folded_away(editor, plan, name):
    [element] = elements(editor.get(url(plan, "edit")), f"#id_indicators-0-{name}")

    assert element.xpath("ancestor::*[@data-only]") == []


def test_answer_survives_going_back(editor, plan):
    back = submit(editor, edit(editor, plan, **NEW, **DOWN), step="edit")

    assert form_with(back, "seen")["indicators-1-direction"] == ["down"]


def test_answer_survives_revision_and_copy(editor, plan, facilitator, clock):
    amend(editor, plan, **NEW, **DOWN)
    amend(editor, plan, indicators__1__target="4")
    adopt(facilitator)
    clock.move_to("2024-11-24T15:00Z")

    assert plan.indicators.get(target=4).direction == "down"
    assert "at most 4" in text_of(editor.get("/en/progress/1403/plans/1/history/"), "#baseline-2")
    assert copy_of(plan).indicators.get(target=4).direction == "down"


def test_replacement_shows_and_keeps_direction(editor, plan, facilitator):
    plan.indicators.update(direction="down")
    question = edit(editor, plan, indicators__0__title_en="Late deliveries")
    amend(editor, plan, "different", indicators__0__title_en="Late deliveries")
    adopt(facilitator)

    assert "Its direction is “lower is better”." in question.text
    assert plan.indicators.get(replaces__isnull=False).direction == "down"


@pytest.mark.parametrize(
    ("direction", "start", "target", "count"),
    [("up", 12, 5, 1), ("up", 0, 0, 1), ("up", 0, 5, 0), ("up", 5, 5, 0), ("down", 12, 5, 0), ("down", 0, 0, 0)],
)
def test_review_lists_doubtful_approved_indicators(plan, direction, start, target, count):
    plan.indicators.update(direction=direction, baseline_value=start, target=target)
    copy_of(plan)
    build.indicator(plan, target=0, is_removed=True)

    assert len(open_findings(CHECK)) == count


def test_amendment_clears_the_finding(editor, plan, facilitator):
    plan.indicators.update(baseline_value=30)
    [finding] = open_findings(CHECK)
    amend(editor, plan, indicators__0__direction="down")
    adopt(facilitator)

    assert finding.problem.endswith("If lower is better, edit the plan to change the direction.")
    assert open_findings(CHECK) == []


@pytest.mark.parametrize("cause", ["closed", "stopped", "ended"])
def test_finding_says_when_it_is_too_late(plan, meeting, english, cause):
    plan.indicators.update(baseline_value=30)
    meeting.delete()
    if cause == "closed":
        ProgramYear.objects.update(state="closed")
    if cause == "stopped":
        ActionPlan.objects.update(state="stopped", stopped_by=plan.approved_by, stopped_on="2024-10-01")

    with time_machine.travel("2025-04-10T09:00Z" if cause == "ended" else "2024-11-10T09:00Z"):
        [finding] = open_findings(CHECK)

    assert finding.problem.endswith("can no longer be amended. Check the direction in next year’s copy.")


@pytest.mark.parametrize(
    ("direction", "start", "expected"),
    [
        ("up", 12, ["starts at 12 (higher is better), so its target of 5 is already reached."]),
        ("down", 3, ["starts at 3 (lower is better), so its target of 5 is already reached."]),
        ("down", 0, []),
    ],
)
def test_reached_warning_names_the_direction(plan, english, direction, start, expected):
    plan.indicators.update(direction=direction, baseline_value=start, target=5)

    assert warnings_for(copy_of(plan)) == expected


def test_copy_with_old_start_is_flagged(plan, english, case):
    plan.indicators.update(baseline_value=4)
    source = plan.indicators.get()
    reading, draft = build.reading(source, 17), copy_of(plan)
    cures = {
        "yearly": lambda: draft.indicators.update(is_yearly=True),
        "new start": lambda: draft.indicators.update(baseline_value=16),
        "verified": lambda: build.reading(source, 4, build.APPROVAL_DAY, verified=4),
        "same value": lambda: build.reading(source, 4),
        "returned": lambda: Verification.objects.create(
            reading=reading, verdict="returned", reason="No list", by=build.user()
        ),
    }

    [warning] = warnings_for(draft)

    assert warning.startswith("still starts at 4, although 17 was reported in 2024/25 and not verified.")
    for name, cure in cures.items():
        with case(cure=name):
            cure()
            assert "still starts" not in str(warnings_for(draft))


@pytest.mark.parametrize(
    ("direction", "value", "note", "is_saved"),
    [
        ("up", "4", "", False),
        ("up", "0", "  ", False),
        ("up", "4", "One left", True),
        ("up", "5", "", True),
        ("down", "4", "", True),
    ],
)
def test_fall_of_a_rising_value_needs_a_note(editor, plan, direction, value, note, is_saved):
    plan.indicators.update(direction=direction)
    row = plan.indicators.get()
    build.reading(row, 5, verified=5)

    page = submit_form(editor, url(plan, "actionplan_progress"), {f"i{row.pk}-value": value, f"i{row.pk}-note": note})

    assert row.readings.count() == (2 if is_saved else 1)
    assert ("This is below the last value, 5." not in page.text) == is_saved


def test_every_form_asks_for_the_total(editor, plan, facilitator):
    plan.lead.agents.create(user=facilitator)

    for page in (
        url(plan, "actionplan_progress"),
        "/en/progress/own/",
        reverse("admin:actionplans_indicatorreading_import"),
    ):
        assert "Enter the total or level so far, not the increase" in editor.get(page).text, page


@pytest.mark.parametrize("ticked_year", [1403, 1404])
def test_late_yearly_tick_is_flagged(plan, english, ticked_year):
    build.reading(plan.indicators.get(), 3, verified=3)
    draft = copy_of(plan)
    Indicator.objects.filter(plan__year__year=ticked_year).update(is_yearly=True)

    assert warnings_for(draft) == ["is counted per year, but starts at 3 instead of 0."]


def test_paper_entry_of_an_ended_year_can_be_corrected(staff, english):
    Cluster.objects.update(set_up_on=build.APPROVAL_DAY)
    year = build.year(1402, "planning")
    build.indicator(drafts(year, 100)[0], target=0)
    approve_on_paper(year, staff, dt.date(2023, 5, 1))

    [finding] = open_findings(CHECK)

    assert finding.problem.endswith("edit the plan to change the direction.")


def test_working_pages_show_a_limit(editor, plan, facilitator, supervisor):
    plan.lead.agents.create(user=facilitator)
    plan.indicators.update(direction="down", baseline_value=30, measure="active-networks")
    build.reading(plan.indicators.get(), 25)

    assert "Target at most 20" in editor.get(url(plan, "actionplan_progress")).text
    [last] = html.fromstring(editor.get("/en/progress/own/").text).xpath("//div[p/small='Target at most 20']")
    assert last.xpath("svg") == []
    for name in ("live", "indicator_changelist"):
        assert "at most 20" in editor.get(reverse(f"admin:actionplans_{name}")).text, name
    editor.force_login(supervisor)
    assert "Target at most 20" in editor.get(reverse("admin:actionplans_verify_desk")).text
