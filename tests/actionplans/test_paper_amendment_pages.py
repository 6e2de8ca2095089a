"""Recording an amendment or stop from paper minutes on the editor's review page and the page that stops a plan."""

import datetime as dt

import pytest
from django.test import Client

from actionplans.models import ActionPlan
from council.models import Decision
from tests.actionplans.editing import confirm, edit, new_row, submit, text_of, url
from tests.support import build
from tests.support.forms import submit_form
from tests.support.page_forms import form_with
from tests.support.paper import AMENDMENT_DAY, amend_on_paper, approve_on_paper, drafts, scan, set_up_on, weights

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
HEADING = "Decided before the portal"
ADVICE = "Add that meeting with its real date"
DEADLINE = {"activities__0__finish": "1403/09/30"}
AMENDMENTS = Decision.objects.paper_amendments()


@pytest.fixture
def plan(staff, time_machine):
    time_machine.move_to("2024-12-05T10:00+03:30")
    year = build.year(state="planning")
    drafts(year, 60, 40)
    set_up_on(dt.date(2024, 12, 1))
    approve_on_paper(year, staff)
    return ActionPlan.objects.get(number=1)


@pytest.fixture
def office(plan, client, staff):
    client.force_login(staff)
    return client


@pytest.fixture
def ended(office, staff, time_machine):
    """The year ended before setup."""
    time_machine.move_to("2025-04-10T10:00+03:30")
    set_up_on(dt.date(2025, 4, 1))
    office.force_login(staff)


def minutes(**answers):
    return {"decided_on": "1403/06/01", "number": "77/8", "scan": scan("later.pdf")} | answers


def review_from_paper(client, plan, **fields):
    return submit(client, edit(client, plan, **fields), review__earlier="on")


def test_review_records_the_amendment(plan, office):
    review = review_from_paper(office, plan, **DEADLINE)
    assert "The decision is public at once" in review.text
    saved = confirm(office, review, **minutes(paper_reason="Hall closed", is_public="on"))
    assert "1403/00-02" in text_of(office.get(saved.url), ".messagelist")
    decision = AMENDMENTS.get()
    assert decision.adopted_on == AMENDMENT_DAY
    assert decision.paper["number"] == "77/8"
    assert decision.paper_minutes.is_public
    assert "Hall closed" in Client().get(f"/en/council/decisions/{decision.slug}/").text


def test_ticking_saves_nothing_yet(plan, office):
    page = confirm(office, edit(office, plan, **DEADLINE), earlier="on", council_reason="Hall closed")
    assert form_with(page, "seen")["review-paper_reason"] == ["Hall closed"]
    assert Decision.objects.count() == 1


def test_facilitator_is_not_offered_it(plan, client, facilitator):
    client.force_login(facilitator)
    assert HEADING not in review_from_paper(client, plan, **DEADLINE).text
    assert "Record an earlier stop" not in client.get(url(plan, "stop")).text


def test_wrong_date_keeps_the_input(plan, office):
    review = review_from_paper(office, plan, activities__0__responsible="Sara", **DEADLINE)
    refused = confirm(office, review, **minutes(decided_on="1403/09/12"))
    assert list(refused.context["form"].errors) == ["decided_on"]
    assert plan.activities.get().responsible == ""
    confirm(office, refused, decided_on="1403/06/01")
    assert AMENDMENTS.get().paper_minutes.scan.name == "later.pdf"
    assert plan.activities.get().responsible == "Sara"


def test_paper_details_are_required(plan, office):
    refused = confirm(office, review_from_paper(office, plan, **DEADLINE))
    assert set(refused.context["form"].errors) == {"decided_on", "number", "scan"}


@pytest.mark.parametrize("change", [DEADLINE, {"activities__0__weight": "50", **new_row(1, weight="50")}])
def test_double_submit_records_one(plan, office, change):
    review = review_from_paper(office, plan, **change)
    confirm(office, review, **minutes())
    confirm(office, review, **minutes())
    assert AMENDMENTS.count() == 1


def test_other_weights_follow_unless_typed(plan, office):
    review = review_from_paper(office, plan, weight="70")
    typed = {f"weight_{ActionPlan.objects.get(number=2).pk}": "41"}
    assert "would total 111" in confirm(office, review, **minutes(), **typed).text
    confirm(office, review, **minutes())
    assert weights(ActionPlan.objects) == [70, 30]


def test_different_work_needs_no_meeting(plan, office):
    question = edit(office, plan, activities__0__title="Website")
    review = submit(office, question, **{"identity-activities:1": "different"})
    confirm(office, submit(office, review, review__earlier="on"), **minutes())
    assert plan.baseline_on(build.APPROVAL_DAY).activities.get().activity.number == 1
    assert plan.baseline_on(AMENDMENT_DAY).activities.get().activity.number == 2


def test_new_report_turns_it_to_a_meeting(plan, office, supervisor):
    review = review_from_paper(office, plan, **DEADLINE)
    build.entry(plan.activities.get())
    page = confirm(office, review, **minutes(paper_reason="Hall closed"))
    assert ADVICE in page.text
    assert form_with(page, "seen")["review-council_reason"] == ["Hall closed"]
    assert not AMENDMENTS.exists()


def test_pending_proposal_hides_it(plan, office):
    build.meeting(held_on=dt.date(2024, 12, 20), state="draft")
    confirm(office, edit(office, plan, **DEADLINE))
    assert 'name="review-earlier"' not in edit(office, plan, activities__0__finish="1403/10/30").text


@pytest.mark.usefixtures("ended")
def test_ended_year_offers_both(plan, office):
    review = edit(office, plan, **DEADLINE)
    assert "What was mistyped" in review.text
    confirm(office, submit(office, review, review__earlier="on"), **minutes())
    assert AMENDMENTS.count() == 1


@pytest.mark.usefixtures("ended")
def test_second_amendment_leads_straight_here(plan, office, staff):
    amend_on_paper(plan, staff, {"title": "Fair"})
    confirm(office, edit(office, plan, **DEADLINE), **minutes())
    assert AMENDMENTS.count() == 2


@pytest.mark.usefixtures("ended")
def test_no_route_left_says_what_to_do(plan, office, staff, supervisor):
    amend_on_paper(plan, staff, {"title": "Fair"})
    build.entry(plan.activities.get())
    assert ADVICE in text_of(edit(office, plan, **DEADLINE), "#errors")


@pytest.mark.usefixtures("ended")
def test_different_plan_still_needs_a_meeting(plan, office):
    page = submit(office, edit(office, plan, title="Website"), **{"identity-plan": "different"})
    assert "add that meeting with its real date" in page.text


def test_stop_page_links_to_the_paper(plan, office):
    assert url(plan, "paper_stop") in office.get(url(plan, "stop")).text


@pytest.mark.usefixtures("ended")
def test_ended_year_offers_the_stop(plan, office):
    assert url(plan, "paper_stop") in office.get(url(plan)).text


def test_stop_is_recorded(plan, office):
    other = ActionPlan.objects.get(number=2)
    answers = minutes(paper_reason="No funds", stopped_on="1403/06/15")
    page = submit_form(office, url(plan, "paper_stop"), answers | {f"weight-{plan.pk}": 0, f"weight-{other.pk}": 100})
    plan.refresh_from_db()
    assert "1403/00-02" in page.text
    assert plan.stopped_on == dt.date(2024, 9, 5)
    assert "No funds" in plan.stopped_by.text_en
    assert weights(ActionPlan.objects) == [0, 100]


def test_stop_follows_the_approval(plan, office):
    page = office.post(url(plan, "paper_stop"), minutes(stopped_on="1403/01/05"))
    assert list(page.context["form"].errors) == ["stopped_on"]


def test_stop_sent_twice_says_so(plan, office):
    office.post(url(plan, "paper_stop"), minutes())
    assert "has already stopped this plan" in office.post(url(plan, "paper_stop"), minutes()).text
    assert AMENDMENTS.count() == 1


def test_refused_stop_keeps_the_scan(plan, office):
    refused = office.post(url(plan, "paper_stop"), minutes(decided_on="1402/01/01"))
    assert list(refused.context["form"].errors) == ["decided_on"]
    office.post(url(plan, "paper_stop"), form_with(refused, "decided_on") | {"decided_on": "1403/06/01"})
    assert AMENDMENTS.get().paper_minutes.scan.name == "later.pdf"


def test_stop_is_refused_beforehand(plan, office, supervisor):
    build.entry(plan.activities.get())
    page = office.get(url(plan, "paper_stop"))
    assert ADVICE in page.text
    assert 'name="decided_on"' not in page.text


def test_draft_cannot_be_stopped(plan, office):
    [draft] = drafts(plan.year, 0)
    assert "so this cannot be proposed" in office.get(url(draft, "paper_stop")).text


def test_advice_to_revoke_is_only_for_a_mistyped_approval(plan, office):
    confirm(office, review_from_paper(office, plan, **DEADLINE), **minutes())
    review = edit(office, plan, activities__0__finish="1403/10/30")
    advice = text_of(review, ".quiet")
    assert "Only if the plan’s first approval was mistyped from the paper: Decision" in advice
    assert "Revoke that decision first" in advice


def test_adding_a_plan_warns_of_its_public_date(plan, office):
    (late,) = drafts(plan.year, 20)
    assert "If the council added it later in the year" in office.get(url(late, "paper_plan")).text
