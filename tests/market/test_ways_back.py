"""Undoing the market's steps, and the only clerk's own cases."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from accounts.registries.mistakes import Deletion, delete_mistake
from filing.models import StateChange
from market.models import Finding, Need, ProcurementCase
from market.services import cases, findings, needs
from market.services.case_reopening import reopen_case
from market.services.need_cases import report_need
from market.services.need_deletion import delete_need
from market.services.need_reopening import correct_deadline, reopen_need, restore_need
from market.services.purchases import conclude_purchase
from persian.jalali import today
from post.models import Message
from tests.market import build_cases, build_findings, build_needs, people
from tests.members import build_firms
from tests.support import build
from tests.support.forms import submit_form

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
WHY = {"why": "Wrong row"}


def in_days(days):
    return timezone.now() + dt.timedelta(days=days)


def place_bid(need):
    user = build.user()
    return build_needs.answer(need, build_needs.firm_of(user), filed_by=user, price=5000)


def choose(bid, by):
    return needs.decide_need(need=bid.need, outcome="local", winner=bid.pk, why="Price", by=by)


def count(case, by):
    case = cases.check_case(case=case, by=by, seen=case.row_version, supply="no")
    return cases.count_case(case=case, by=by, seen=case.row_version)


def messages_to(user):
    rows = Message.objects.filter(owner=user).exclude(state="dropped").order_by("pk")
    return [row.kind_name.removeprefix("market.") for row in rows]


@pytest.fixture
def won(staff):
    bid = place_bid(build_needs.need("closed"))
    choose(bid, staff)
    return bid


@pytest.fixture
def reported(won, staff):
    return report_need(need=won.need, by=staff, **build_cases.facts(winner="local", decided_on=today()))


def test_buyer_chooses_another_bid(client):
    buyer = build.user()
    need = build_needs.need("closed", institution=build_needs.buyer(buyer))
    wrong, right = place_bid(need), place_bid(need)
    choose(wrong, buyer)
    people.delivered()
    client.force_login(buyer)
    submit_form(client, reverse("market:need_reopen", args=[need.number]), WHY, twice=True)
    choose(right, buyer)
    assert [bid.state for bid in need.answers.all()] == ["not_chosen", "chosen"]
    assert messages_to(wrong.filed_by) == ["outcome", "reopening", "outcome"]
    assert [row.why for row in StateChange.objects.filter(model="market.need").order_by("pk")] == [
        "Price",
        "Wrong row",
        "Price",
    ]


def test_reopening_drops_unsent_outcome(won, staff):
    reopen_need(need=won.need, by=staff, **WHY)
    assert messages_to(won.filed_by) == ["reopening"]


def test_reopened_bids_cannot_change(won, staff):
    need = reopen_need(need=won.need, by=staff, **WHY)
    with pytest.raises(ValidationError):
        people.bid(need, won.firm, by=won.filed_by, seen=won.row_version)


def test_bidder_cannot_undo_outcome(won, staff):
    build_firms.representative(won.firm, staff)
    with pytest.raises(ValidationError, match="firm that bid"):
        reopen_need(need=won.need, by=staff, **WHY)


def test_steps_need_state_and_reason(won, staff):
    with pytest.raises(ValidationError, match="Enter a reason"):
        reopen_need(need=won.need, by=staff, why=" ")
    with pytest.raises(ValidationError, match="no outcome"):
        reopen_need(need=build_needs.need(), by=staff, **WHY)
    with pytest.raises(ValidationError, match="not withdrawn"):
        restore_need(need=won.need, by=staff, **WHY)
    with pytest.raises(ValidationError, match="not open"):
        correct_deadline(need=won.need, by=staff, deadline=in_days(9), **WHY)


def test_reopening_rejects_the_case(won, reported, staff):
    assert reopen_need(need=won.need, by=staff, **WHY).case is None
    assert ProcurementCase.objects.get().state == "rejected"
    with pytest.raises(ValidationError, match="has since been reopened"):
        reopen_case(case=reported, by=staff, **WHY)


def test_counted_outcome_needs_counting_role(won, reported, staff):
    count(reported, staff)
    with pytest.raises(ValidationError, match="staff who count"):
        reopen_need(need=won.need, by=build.user(), **WHY)
    reopen_need(need=won.need, by=staff, **WHY)
    assert not ProcurementCase.objects.pending().exists()


def test_published_purchase_is_final(won, reported, staff):
    count(reported, staff)
    ProcurementCase.objects.update(batch=1)
    with pytest.raises(ValidationError, match="published totals"):
        reopen_need(need=won.need, by=staff, **WHY)
    with pytest.raises(ValidationError, match="published totals"):
        reopen_case(case=reported, by=staff, **WHY)


def test_uncancelled_tender_tells_firms(staff):
    user, skill = build.user(), people.skill()
    build_needs.firm_of(user, letters=True).capabilities.add(skill)
    tender = build_needs.need(setad_number="1100", capabilities=[skill])
    people.delivered()
    facts = build_cases.facts(winner="cancelled", decided_on=today())
    conclude_purchase(need=build_needs.past(tender), by=staff, **facts)
    people.delivered()
    assert reopen_need(need=tender, by=staff, **WHY).is_correctable
    assert messages_to(user) == ["announcement", "cancellation", "reopening"]


def test_withdrawal_can_be_undone_and_repeated(client, staff):
    bid = place_bid(build_needs.need())
    needs.withdraw_need(need=bid.need, by=staff, **WHY)
    people.delivered()
    client.force_login(staff)
    submit_form(client, reverse("market:need_restore", args=[bid.need.number]), WHY)
    assert Need.objects.values_list("state", "why").get() == ("open", "")
    people.delivered()
    needs.withdraw_need(need=bid.need, by=staff, **WHY)
    assert messages_to(bid.filed_by) == ["cancellation", "reopening", "cancellation"]


def test_restoring_never_unseals_bids(staff):
    need = build_needs.past(build_needs.need("withdrawn"))
    with pytest.raises(ValidationError, match="three days"):
        restore_need(need=need, by=staff, **WHY)
    restore_need(need=need, by=staff, deadline=in_days(4), **WHY)
    assert Need.objects.get().is_open


def test_restored_draft_stays_private(staff):
    need = needs.withdraw_need(need=build_needs.need("draft"), by=staff)
    assert restore_need(need=need, by=staff, **WHY).state == "draft"


def test_announced_tender_is_not_restored(client, staff):
    tender = build_needs.need("withdrawn", setad_number="1100")
    build_needs.need(setad_number="1100")
    client.force_login(staff)
    assert "already been announced" in client.post(reverse("market:need_restore", args=[tender.number]), WHY).text


def test_earlier_deadline_needs_notice(staff):
    bid, deadline = place_bid(build_needs.need(ends_in=dt.timedelta(days=370))), in_days(5)
    with pytest.raises(ValidationError, match="three days"):
        correct_deadline(need=bid.need, by=staff, deadline=in_days(2), **WHY)
    assert correct_deadline(need=bid.need, by=staff, deadline=deadline, **WHY).deadline == deadline
    with pytest.raises(ValidationError, match="already the deadline"):
        correct_deadline(need=bid.need, by=staff, deadline=deadline, **WHY)
    assert messages_to(bid.filed_by) == ["change"]


def test_counted_case_returns_to_review(client, staff):
    case = count(build_cases.case(by=staff), staff)
    cases.release_case(case=case, by=staff, seen=case.row_version, names_buyer=True, names_firm=False, **WHY)
    people.delivered()
    client.force_login(staff)
    submit_form(client, reverse("admin:market_case_reopen", args=[case.pk]), WHY)
    people.delivered()
    assert not count(ProcurementCase.objects.get(), staff).is_released
    assert messages_to(staff).count("case_decision") == 3


def test_reviewer_undoes_only_reviews(facilitator):
    assert reopen_case(case=build_cases.row(state="checked"), by=facilitator, **WHY).state == "submitted"
    with pytest.raises(ValidationError, match="staff who count"):
        reopen_case(case=build_cases.row(state="rejected"), by=facilitator, **WHY)


def test_review_clears_a_wrong_buyer(client, staff):
    case = build_cases.case(buyer=build_cases.union())
    client.force_login(staff)
    submit_form(
        client,
        reverse("admin:market_procurementcase_change", args=[case.pk]),
        {"supply": "no", "buyer": ""},
        button="Review the case",
    )
    assert ProcurementCase.objects.get().buyer is None


def test_only_clerk_counts_own_firm(staff):
    build.user(is_staff=True, is_superuser=True)
    build.user(is_staff=True, is_active=False).groups.add(*staff.groups.all())
    assert count(build_cases.case(by=staff, firm=build_needs.firm_of(staff)), staff).state == "counted"


def test_review_cannot_hide_case_from_only_clerk(staff):
    case, buyer = build_cases.case(), build_cases.union(user=staff)
    with pytest.raises(ValidationError, match="hidden from you"):
        cases.check_case(case=case, by=staff, seen=case.row_version, supply="no", buyer=buyer)
    assert count(case, staff).state == "counted"


def test_confirmation_is_under_requests(client, won, staff):
    client.force_login(staff)
    menu = client.get(reverse("market:need_reopen", args=[won.need.number])).context["menu"]
    assert menu.here.tab.page.view == "admin:market_need_changelist"


def test_recorder_comes_before_a_party(staff, facilitator):
    case = build_cases.row(state="checked", filed_by=staff, firm=build_needs.firm_of(facilitator))
    with pytest.raises(ValidationError, match="someone else"):
        reopen_case(case=case, by=facilitator, **WHY)
    assert reopen_case(case=case, by=staff, **WHY).state == "submitted"


def test_reopened_finding_keeps_its_date(client, staff, time_machine):
    finding = findings.accept_finding(finding=build_findings.finding(state="identified"), by=staff)
    findings.reject_finding(finding=finding, by=staff, **WHY)
    time_machine.move_to(in_days(9))
    client.force_login(staff)
    url = reverse("admin:market_finding_change", args=[finding.pk])
    submit_form(client, url, {"reopen-why": "Wrong one"}, button="Reopen the finding")
    assert findings.accept_finding(finding=finding, by=staff).accepted_on == finding.accepted_on


def test_deleted_number_is_not_reused(client, staff):
    finding = build_findings.finding()
    client.force_login(staff)
    submit_form(client, reverse("admin:market_finding_mistake", args=[finding.pk]), WHY)
    findings.add_finding(finding=Finding(kind="gap", title="New", origin="study", source_text="Study"), by=staff)
    assert Finding.objects.get().number == finding.number + 1


def test_firms_hear_before_a_deletion(client, staff):
    skill = people.skill()
    build_needs.firm_of(build.user(), letters=True).capabilities.add(skill)
    need = build_needs.need(capabilities=[skill])
    people.delivered()
    for step in (lambda: needs.withdraw_need(need=need, by=staff, **WHY), people.delivered):
        with pytest.raises(ValidationError, match="Withdraw it"):
            delete_need(need=need, by=staff, **WHY)
        step()
    client.force_login(staff)
    submit_form(client, reverse("admin:market_need_mistake", args=[need.pk]), WHY)
    assert not Need.objects.exists()


def test_purchases_and_bids_prevent_deletion(won, reported, staff):
    with pytest.raises(ValidationError, match=reported.code):
        delete_need(need=won.need, by=staff, **WHY)
    with pytest.raises(ValidationError, match="Bids"):
        delete_need(need=reopen_need(need=won.need, by=staff, **WHY), by=staff, **WHY)


def test_deletion_preview_reveals_no_bidder(staff):
    firm = build_needs.answer(build_needs.need(), build_firms.firm()).firm
    Deletion(firm).check(staff)
    with pytest.raises(ValidationError, match="confidential"):
        delete_mistake(firm, by=staff, **WHY)
