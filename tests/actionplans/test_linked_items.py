"""Plans and pledges on a proposal: described in full, locked during a ballot, never stranded."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone, translation

from actionplans import services
from actionplans.models import ActionPlan, PlanProposal
from council.models import Decision, Meeting
from council.registries import subjects
from filing import data_checks
from filing.corrections import correct
from filing.services import record_change
from tests.actionplans import build_plans, editing
from tests.actionplans.build_ballots import by_mail, send
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
LOCKED = "The council is voting on this by correspondence"
Act = PlanProposal.Act


@pytest.fixture
def admin(client, staff):
    client.force_login(staff)
    with translation.override("en"):
        yield client


@pytest.fixture
def draft(db):
    plan = build_plans.draft(build_plans.planning_year(), "100")
    build.indicator(plan, title_en="People trained", target=Decimal(200))
    return plan


def page_of(row):
    return reverse(f"admin:actionplans_{row._meta.model_name}_change", args=[row.pk])


def test_voters_are_shown_everything_that_approval_freezes(draft, staff):
    decision = build_plans.proposed_decision(draft.year)
    services.propose_plans(decision=decision, plans=[draft], by=staff)
    pledge = build.funding(draft, pledged=400_000_000, institution=build.institution(name_en="Chamber"))
    services.propose_funding(funding=pledge, decision=decision, by=staff)

    with translation.override("en"):
        plan, money = subjects.display(subjects.snapshot(decision))

    assert (plan.action, plan.title, str(plan.facts[1])) == ("Approve action plan", draft.title, "weight: 100%")
    assert [part.heading for part in plan.parts] == ["Activity: فعالیت آزمایشی 1", "Indicator: People trained"]
    assert "target: 200" in str(plan.parts[1])
    assert "400,000,000" in str(money)
    assert "institution: Chamber" in str(money)


def test_an_amendment_shows_its_new_values_and_what_it_drops(staff):
    plan = build_plans.running_plan(by=staff, activities=2)
    build.indicator(plan, title_en="Jobs")
    new = {"title": "Fair", "weight": "60", "start": "2024-11-01", "finish": "2025-01-19"}
    payload = {"title_en": "Markets", "targets": {"1": "120"}, "activities": [{"number": 1, "weight": "40"}, new]}
    decision = build_plans.proposed_decision(plan.year)
    services.propose_plans(decision=decision, plans=[plan], act=Act.AMEND, payload=payload, by=staff)

    with translation.override("en"):
        [item] = subjects.display(subjects.snapshot(decision))

    assert [(row.what, row.after) for row in item.changes] == [
        ("Title in English", "Markets"),
        ("Weight", "40%"),
        ("Removed activity", "—"),
        ("New activity", "Fair (1 November 2024 – 19 January 2025 · Weight: 60%)"),
        ("Target", "120"),
    ]


def test_a_pledge_cannot_be_raised_during_a_ballot(admin, draft, staff):
    pledge, decision = build.funding(draft, pledged=400_000_000), by_mail()
    services.propose_funding(funding=pledge, decision=decision, by=staff)
    opened = admin.get(editing.url(draft, "edit"))
    send(decision, staff)

    refused = editing.submit(admin, opened, budget__0__pledged="3600000000")

    pledge.refresh_from_db()
    assert pledge.pledged == 400_000_000
    assert "put to the vote in the meantime" in refused.text
    assert 'value="3600000000"' in refused.text.replace(",", "")
    page = admin.get(page_of(pledge)).text
    assert LOCKED in page
    assert 'name="budget-0-pledged"' not in admin.get(editing.url(draft, "edit")).text


def test_a_plan_cannot_be_edited_in_any_form_during_a_ballot(admin, draft, staff, case):
    decision = by_mail()
    services.propose_plans(decision=decision, plans=[draft], by=staff)
    sheet_url = reverse("admin:actionplans_year", args=[1403])
    edit_url = reverse("admin:actionplans_edit", args=[draft.pk])
    form, sheet = form_with(admin.get(edit_url), "title"), form_with(admin.get(sheet_url), f"p{draft.pk}-weight")
    send(decision, staff)
    shown = subjects.snapshot(decision)
    edits = [
        (edit_url, form, {"title": "Other"}),
        (edit_url, form, {"indicators-0-target": "5"}),
        (edit_url, form, {"activities-0-DELETE": "on"}),
        (sheet_url, sheet, {f"p{draft.pk}-weight": "7"}),
    ]
    for url, opened, typed in edits:
        with case(typed=typed):
            assert LOCKED in admin.post(url, opened | typed).text
            assert subjects.snapshot(decision) == shown
    assert "Locked by a vote" in admin.get(sheet_url).text
    assert admin.get(edit_url).url == page_of(draft)


def test_spreading_the_weights_leaves_a_plan_under_ballot_alone(admin, staff):
    year, decision = build_plans.planning_year(), by_mail()
    voted_on, other = build_plans.draft(year, "30"), build_plans.draft(year, "30")
    services.propose_plans(decision=decision, plans=[voted_on], by=staff)
    send(decision, staff)
    url = reverse("admin:actionplans_year", args=[1403])

    admin.post(url, form_with(admin.get(url), f"p{other.pk}-weight") | {"act": "spread"})

    assert list(year.plans.order_by("number").values_list("weight", flat=True)) == [30, 70]


def test_a_draft_is_not_removed_while_its_pledge_is_under_ballot(admin, draft, staff):
    decision, url = by_mail(), reverse("admin:actionplans_year", args=[1403])
    services.propose_funding(funding=build.funding(draft), decision=decision, by=staff)
    send(decision, staff)

    page = admin.post(url, {"remove": draft.pk}, follow=True)

    assert LOCKED in page.text
    assert decision.fundings.count() == 1


def test_titles_are_not_corrected_while_an_amendment_is_under_ballot(staff):
    plan, decision = build_plans.running_plan(by=staff), by_mail()
    services.propose_plans(decision=decision, plans=[plan], act=Act.STOP, by=staff)
    send(decision, staff)

    for row in (plan, plan.activities.get()):
        with pytest.raises(ValidationError) as refusal:
            correct(row=row, values={"title": "دیگر"}, reason="غلط تایپی", by=staff)
        assert refusal.value.code == "asked"


def test_plans_and_pledges_move_with_their_proposal(draft, staff):
    old, new = (build_plans.proposed_decision(draft.year) for _one in range(2))
    services.propose_plans(decision=old, plans=[draft], by=staff)
    services.propose_funding(funding=build.funding(draft), decision=old, by=staff)
    shown = subjects.snapshot(old)

    subjects.move(old, new, staff)

    assert (subjects.snapshot(old), subjects.snapshot(new), len(shown)) == ([], shown, 2)


@pytest.fixture
def stranded(draft, staff):
    """A plan and its pledge, proposed to a meeting that was then cancelled."""
    decision, pledge = build_plans.proposed_decision(draft.year), build.funding(draft)
    services.propose_plans(decision=decision, plans=[draft], by=staff)
    services.propose_funding(funding=pledge, decision=decision, by=staff)
    Meeting.objects.filter(pk=decision.agenda_item.meeting_id).update(state=Meeting.State.CANCELLED)
    return pledge


def test_what_was_proposed_to_a_cancelled_meeting_can_be_put_to_another(admin, draft, stranded):
    later = build_plans.proposed_decision(draft.year, dt.date(2024, 6, 1))
    plans_url = reverse("admin:actionplans_propose", args=[1403])
    money_url = reverse("admin:actionplans_funding_propose", args=[later.pk])
    assert f"{plans_url}?plan={draft.pk}" in admin.get(page_of(draft)).text
    assert "Propose to the council" in admin.get(reverse("admin:actionplans_year", args=[1403])).text
    assert f"{money_url}?funding={stranded.pk}" in admin.get(page_of(stranded)).text
    move_url = reverse("admin:council_agendaitem_move", args=[draft.proposals.get().decision.agenda_item_id])
    assert [move_url in admin.get(page_of(row)).text for row in (draft, stranded)] == [True, True]
    assert admin.get(move_url).status_code == 200
    assert list(admin.get(plans_url).context["form"].fields["decision"].queryset) == [later]

    admin.post(plans_url, {"decision": later.pk, "plans": [draft.pk]})
    admin.post(money_url, {"fundings": [stranded.pk]})

    assert list(Decision.objects.filter(plan_proposals__plan=draft)) == [later]
    assert list(later.fundings.all()) == [stranded]


def test_the_year_board_offers_no_second_change_while_one_awaits_a_decision(admin, staff):
    plan, decision = build_plans.running_plan(by=staff), build.decision()
    services.propose_plans(decision=decision, plans=[plan], act=Act.AMEND, payload={"title": "نو"}, by=staff)

    def offered():
        board = admin.get(reverse("admin:actionplans_year", args=[plan.year.year])).text
        return [reverse(f"admin:actionplans_{act}", args=[plan.pk]) in board for act in ("edit", "stop")]

    assert offered() == [False, False]
    Decision.objects.filter(pk=decision.pk).update(state="rejected")
    assert offered() == [True, True]


def test_a_plan_is_removed_from_its_proposal_once(admin, draft, stranded):
    url, form = reverse("admin:actionplans_withdraw", args=[draft.pk]), form_with(admin.get(page_of(draft)), "decision")

    first, second = (admin.post(url, {"decision": form["decision"]}, follow=True) for _time in range(2))

    assert "The plan was removed from the proposal." in first.text
    assert "no longer linked" in second.text
    assert (ActionPlan.objects.get().state, PlanProposal.objects.count()) == ("draft", 0)


def test_a_plan_that_awaits_no_decision_is_listed_for_staff(draft, stranded):
    assert [finding.key for finding in data_checks.open_findings("plans.stranded")] == [str(draft.pk)]


def test_what_was_edited_during_an_earlier_ballot_is_listed_for_staff(draft, staff):
    decision = by_mail()
    raised, untouched = (build.funding(draft, pledged=400) for _one in range(2))
    services.propose_plans(decision=decision, plans=[draft], by=staff)
    for pledge in (raised, untouched):
        services.propose_funding(funding=pledge, decision=decision, by=staff)
    send(decision, staff)
    record_change(decision, by=staff, old="proposed", new="sent by mail")
    raised.refresh_from_db()
    raised.pledged = 3600
    raised.save()
    draft.indicators.get().save()
    Decision.objects.filter(pk=decision.pk).update(recorded_at=timezone.now())
    build_plans.adopt(decision)
    services.run_plan_proposals(decision, staff)
    services.accept_fundings(decision, staff)

    listed = [finding.key for finding in data_checks.open_findings("plans.changed_during_ballots")]

    assert listed == [f"pledge/{raised.pk}", f"plan/{draft.pk}"]


def test_a_year_is_not_closed_during_a_ballot_on_its_money(staff):
    plan, decision = build_plans.running_plan(by=staff), by_mail()
    services.propose_funding(funding=build.funding(plan), decision=decision, by=staff)
    send(decision, staff)

    with pytest.raises(ValidationError) as refusal:
        services.close_year(year=plan.year, by=staff)

    assert refusal.value.code == "proposed"
