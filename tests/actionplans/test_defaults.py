"""A plan needs only a title."""

import datetime as dt
from decimal import Decimal
from itertools import permutations

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.admin.desks.sheet import default_day, open_days
from actionplans.domain.shares import fitted
from actionplans.hooks.data_checks import weightless
from actionplans.models import BaselineActivity
from actionplans.services.opening import take_along
from council.models import Institution
from council.services import revoke_decision
from tests.actionplans import build_plans, editing
from tests.filing.sending import go_on, send
from tests.support import build
from tests.support.forms import submit_form
from tests.support.page_forms import form_with
from tests.support.paper import approve_on_paper, drafts, scan, weights

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
ADD, PAPER = "/en/admin/actionplans/actionplan/add/", "/en/admin/earlier-decision/"
PLANNING = "/en/admin/actionplans/actionplan/year/1403/"
DAY = build.APPROVAL_DAY


@pytest.fixture
def year():
    return build.year(state="planning")


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ([None] * 4, [25] * 4),
        ([40, None, None], [40, 30, 30]),
        ([60, 40, None, None], [30, 20, 25, 25]),
        ([90, 60, 0, None], [45, 30, 0, 25]),
        ([60, 60], [60, 60]),
    ],
)
def test_shares_in_any_order(typed, expected):
    for pairs in permutations(zip(typed, expected, strict=True)):
        assert fitted([old and Decimal(old) for old, _new in pairs]) == [new for _old, new in pairs]


def test_typed_plans_share_the_rest(year, staff_client):
    for values in ({"title": "A"}, {"title": "B", "weight": "40"}, {"title": "C"}):
        submit_form(staff_client, ADD, values, button="Save and add another")
    assert weights(year.plans) == [30, 40, 30]


def test_planning_keeps_and_clears_blanks(year, staff_client):
    first, second, _third = drafts(year, None, 50, None)
    submit_form(staff_client, PLANNING, {f"p{first.pk}-weight": "20", f"p{second.pk}-weight": ""})
    assert weights(year.plans) == [20, 40, 40]


def test_editing_keeps_blanks(year, staff_client):
    [plan] = drafts(year, None)
    editing.edit(staff_client, plan, activities__0__title="A", activities__1__title="B")
    editing.edit(staff_client, plan, activities__2__title="C", activities__2__weight="20")
    drafts(year, None)
    assert weights(plan.activities) == [40, 40, 20]
    assert weights(year.plans) == [50, 50]


def test_approval_makes_room(year, staff, staff_client):
    plan = drafts(year, 60, 40, None, None)[0]
    editing.edit(staff_client, plan, activities__0__title="A", activities__0__weight="100", activities__1__title="B")
    approve_on_paper(year, staff)
    assert weights(year.plans) == [30, 20, 25, 25]
    assert weights(plan.activities) == [50, 50]


def test_draft_leaves_proposed_weights(year, staff):
    decision = build_plans.proposed_decision(year)
    services.propose_plans(decision=decision, plans=drafts(year, 40, None, None), by=staff)
    late = drafts(year, None)
    assert weights(year.plans) == [40, 30, 30, 20]
    services.propose_plans(decision=decision, plans=late, by=staff)
    assert weights(year.plans) == [40, 20, 20, 20]


def test_later_import_shrinks_the_others(year, staff, staff_client):
    drafts(year, 60, 20, 20)
    approve_on_paper(year, staff)
    url = reverse("admin:actionplans_import", args=[1403])
    go_on(staff_client, send(staff_client, url, b"plan,activity\nExport,Fair\n", "plans.csv"))
    form = staff_client.get(reverse("admin:actionplans_propose", args=[1403]) + "?all=1").context["form"]
    assert weights(year.plans) == [60, 20, 20, 25]
    assert [field.value() for field in form.weight_fields] == [45, 15, 15]


def test_plan_becomes_its_activity(year, staff):
    drafts(year, None)
    approve_on_paper(year, staff)
    assert BaselineActivity.objects.values_list("title", "weight", "start", "finish").get() == (
        "Plan 1",
        100,
        DAY,
        year.end,
    )


@pytest.mark.parametrize(("day", "finish"), [(DAY, "1403/01/31"), (dt.date(2024, 3, 1), "")])
def test_start_falls_back_to_the_year(year, staff, staff_client, day, finish):
    editing.edit(staff_client, drafts(year, None)[0], activities__0__title="A", activities__0__finish=finish)
    approve_on_paper(year, staff, day)
    assert BaselineActivity.objects.get().start == year.start


def test_start_stays_blank(year, staff, staff_client):
    [plan] = drafts(year, None)
    decision = approve_on_paper(year, staff)
    [copy] = take_along(year=build.year(1404, state="planning"), chosen={plan: list(plan.activities.all())}, by=staff)
    revoke_decision(decision=decision, by=staff, why="Wrong paper")
    for draft in (plan, copy):
        assert form_with(staff_client.get(editing.url(draft, "edit")), "seen")["activities-0-start"] == [""]


def test_added_activity_needs_only_a_title(year, staff, staff_client):
    [plan] = drafts(year, None)
    approve_on_paper(year, staff)
    meeting = build.meeting(held_on=dt.date(2024, 9, 1))
    editing.amend(staff_client, plan, activities__1__title="Fair")
    services.run_plan_proposals(build_plans.adopt(plan.proposals.get(act="amend").decision), staff)
    assert list(plan.activities.values_list("weight", "start")) == [(50, DAY), (50, meeting.held_on)]


def test_no_report_date_before_approval(year, time_machine):
    time_machine.move_to(DAY + dt.timedelta(days=1))
    year.approved_on = DAY
    assert default_day(year, open_days(year)) == DAY + dt.timedelta(days=1)


def test_approval_lists_every_problem(year, staff_client):
    for plan in drafts(year, 30, 30):
        build.activity(plan, weight=80)
    response = staff_client.post(PAPER, {"decided_on": "1400/01/01", "number": "1", "scan": scan()})
    assert {name: len(errors) for name, errors in response.context["form"].errors.items()} == {
        "decided_on": 1,
        "__all__": 3,
    }


def test_zero_is_confirmed_with_the_same_scan(year, staff_client):
    _first, second = drafts(year, None, 0)
    page = submit_form(staff_client, PAPER, {"decided_on": "1403/02/26", "number": "1", "scan": scan()})
    assert not year.plans.approved().exists()
    page.form("zero_weights").submit({"zero_weights": "on"})
    assert [finding.key for finding in weightless()] == [str(second.pk)]


def test_tick_covers_only_the_shown_zeros(year, staff_client):
    _first, second, _third = drafts(year, None, None, 0)
    page = submit_form(staff_client, PAPER, {"decided_on": "1403/02/26", "number": "1", "scan": scan()})
    second.weight = 0
    second.is_weight_blank = False
    second.save()

    again = page.form("zero_weights").submit({"zero_weights": "on"})

    assert "zero_weights" in again.response.context["form"].errors


def test_funder_is_added_in_place(year, staff_client):
    for plan in drafts(year, None, None):
        editing.edit(staff_client, plan, budget__0__institution_new="Bank", budget__0__pledged="500")
    assert Institution.objects.get(name="Bank").fundings.count() == 2


def test_refused_funder_is_not_added(year, staff_client):
    (plan,) = drafts(year, None)
    page = editing.edit(staff_client, plan, budget__0__institution_new="Bank", budget__0__pledged="much")
    assert 'value="Bank"' in page.text
    assert not Institution.objects.filter(name="Bank").exists()


@pytest.mark.parametrize("names", [[], ["Chamber"]])
@pytest.mark.parametrize("cause", [{"title": ""}, {"add": "activities"}, {"step": "edit"}])
def test_unsaved_funder_is_not_offered_as_lead_or_partner(year, staff_client, names, cause):
    (plan,) = drafts(year, None)
    for name in names:
        build.institution(name=name)
    page = editing.edit(staff_client, plan, budget__0__institution_new="Bank", budget__0__pledged="500", **cause)
    assert editing.text_of(page, "#id_lead").strip("- ").split() == names
    assert page.text.count('name="partners"') == len(names)
    assert ('name="lead"' in page.text) == bool(names)
    editing.submit(staff_client, page, title="Fair")
    assert plan.fundings.get().institution.name == "Bank"


def test_funder_is_added_after_the_review(year, staff, staff_client):
    (plan,) = drafts(year, None)
    approve_on_paper(year, staff)
    review = editing.edit(staff_client, plan, budget__0__institution_new="Bank", budget__0__pledged="500")
    assert not Institution.objects.filter(name="Bank").exists()
    assert editing.confirm(staff_client, review, paper_reason="Left out").status_code == 302
    assert Institution.objects.get(name="Bank").fundings.count() == 1


def test_empty_options_are_not_asked(year, staff_client):
    assert 'name="lead"' not in staff_client.get(ADD).text
    build.institution()
    assert 'name="lead"' in staff_client.get(ADD).text


def test_meeting_links_its_paper(year, staff, client):
    drafts(year, None)
    slug = approve_on_paper(year, staff).slug
    same, other = build.meeting(), build.meeting(held_on=DAY + dt.timedelta(days=1))
    assert slug in client.get(reverse("council:meeting_detail", args=[same.key])).text
    assert slug not in client.get(reverse("council:meeting_detail", args=[other.key])).text


def test_finalising_warns_of_missing_decision(staff_client):
    item = build.agenda_item(kind="decision", title="Budget")
    url = reverse("admin:council_meeting_board", args=[item.meeting_id])
    assert "No decision is recorded for: “Budget”" in staff_client.get(url).text
    build.decision(item)
    assert "No decision is recorded" not in staff_client.get(url).text
