"""After any series of amendments and revocations, a budget line has the amount that its last decision states."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from actionplans.models import Funding, Verification
from actionplans.services.redating import follow_date
from council.domain.proposal_links import proposal_url, revocation_url
from council.models import Decision, ProgramYear
from council.registries import effects, subjects
from council.registries.redating import DateChange
from council.services import revoke_decision, settle_decision
from filing.data_checks import open_findings
from tests.actionplans.approved_plan import MEETING_DAY, adopt, hold, pending
from tests.actionplans.editing import amend, confirm, edit, text_of, url
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
DAY = dt.timedelta(days=1)


@pytest.fixture(autouse=True)
def line(plan, meeting):
    return build.funding(plan, pledged=2500, approved=2500, decision=plan.approved_by)


@pytest.fixture
def decide(editor, plan, staff):
    def decide(rials, **answers):
        confirm(editor, edit(editor, plan, budget__0__pledged=str(rials)), **answers)
        return adopt(staff)

    return decide


@pytest.fixture
def revoke(staff):
    return lambda decision: revoke_decision(decision=decision, by=staff, why="Miscounted")


def in_editor(editor, plan, query=""):
    form = form_with(editor.get(url(plan, "edit") + query), "seen")
    return [values[0] for name, values in form.items() if name.endswith("-pledged") and "prefix" not in name]


def approved():
    return list(Funding.objects.order_by("pk").values_list("approved", flat=True))


def stated(items):
    return [(row.before, row.after) for row in subjects.display(items)[0].changes]


def test_restored_cut_cannot_be_revoked(editor, decide):
    cut, restored = decide(1000), decide(2500)

    page = editor.post(revocation_url(cut), {"why": "Miscounted"}, follow=True)

    assert sum(approved()) == 2500
    assert restored.number in text_of(page, "#content-main")
    assert f'href="{revocation_url(restored)}"' in page.text


def test_preview_shows_the_amounts(editor, decide, revoke):
    cut, restored = decide(1000), decide(2500)

    assert "from “2,500 rials” to “1,000 rials”" in editor.get(revocation_url(restored)).text
    revoke(restored)
    assert "from “1,000 rials” to “2,500 rials”" in editor.get(revocation_url(cut)).text
    revoke(cut)
    assert approved() == [2500]


def test_pending_increase_blocks_revocation(editor, plan, decide):
    cut = decide(1000)
    amend(editor, plan, budget__0__pledged="2500")

    assert editor.get(revocation_url(cut)).context["found"].url == proposal_url(pending())


def test_unrelated_decision_does_not_block(editor, plan, decide, revoke, staff):
    cut = decide(1000)
    amend(editor, plan, indicators__0__target="18")
    adopt(staff)

    revoke(cut)

    assert approved() == [2500]


def test_closed_year_blocks_revocation(editor, decide):
    cut = decide(1000)
    ProgramYear.objects.update(state="closed")

    assert "is closed" in editor.get(revocation_url(cut)).text


def test_undone_import_does_not_block(editor, plan, staff):
    amend(editor, plan, "different", indicators__0__unit_en="hours")
    page = revocation_url(adopt(staff))
    reading = build.reading(plan.indicators.current().get(), 3)
    assert editor.get(page).context["found"].url == url(reading, "indicatorreading_change")

    Verification.objects.create(reading=reading, verdict="returned", reason="Wrong file", is_undo=True, by=staff)

    assert editor.get(page).context["found"].refusals == []


@pytest.mark.parametrize("typed", ["2,800", "2,000"])
def test_proposal_has_the_typed_amount(editor, plan, staff, typed):
    amend(editor, plan, budget__0__pledged="3000")
    assert in_editor(editor, plan) == ["3,000"]
    assert edit(editor, plan).status_code == 302

    amend(editor, plan, budget__0__pledged=typed)

    assert stated(adopt(staff).snapshot["approved"]) == [("2,500", typed)]
    assert in_editor(editor, plan) == [typed]
    assert f"{sum(approved()):,}" == typed


def test_cut_spans_rows_above_payments(decide):
    decide(3000)
    build.payment(Funding.objects.latest("pk"), 200)

    assert stated(decide(1000).snapshot["approved"]) == [("3,000", "1,000")]
    assert approved() == [800, 200]


@pytest.mark.parametrize("way", ["retyped", "withdrawn", "discarded"])
def test_dropped_increase_leaves_nothing(editor, plan, staff, way):
    amend(editor, plan, budget__0__pledged="3000")

    if way == "retyped":
        amend(editor, plan, budget__0__pledged="2500")
    elif way == "withdrawn":
        editor.post(url(plan, "withdraw"), {"decision": pending().pk})
    else:
        deferred = settle_decision(decision=hold(pending()), state="deferred", by=staff).plan_proposals.get()
        confirm(editor, edit(editor, plan, lead=""), **{f"discard_{deferred.pk}": "on"})

    assert approved() == [2500]


def test_rejected_increase_is_no_pledge(editor, plan):
    amend(editor, plan, budget__0__pledged="3000")
    proposal = pending().plan_proposals.get()
    Decision.objects.filter(pk=pending().pk).update(state="rejected")

    assert not Funding.objects.pledged_only().exists()
    assert "not yet approved" not in editor.get(url(plan, "plan_budget")).text
    assert in_editor(editor, plan) == ["2,500"]
    assert in_editor(editor, plan, f"?again={proposal.pk}") == ["3,000"]


def test_revoked_increase_keeps_reversed_payments(decide, revoke, staff):
    raised = decide(3000)
    services.reverse_payment(payment=build.payment(raised.fundings.get(), 10), reason="Twice", by=staff)

    revoke(raised)

    assert approved() == [2500, None]
    assert not Funding.objects.pending().exists()


@pytest.mark.parametrize("typed", [3000, 2000])
def test_overtaken_amount_is_proposed_again(editor, plan, line, staff, typed):
    amend(editor, plan, budget__0__pledged=str(typed))
    build.funding(plan, pledged=100, approved=100, institution=line.institution, decision=plan.approved_by)

    with pytest.raises(ValidationError, match="has changed since"):
        adopt(staff)
    amend(editor, plan)
    adopt(staff)

    assert sum(approved()) == typed


def test_increase_cannot_predate_its_cut(decide):
    decide(1000)
    earlier = build.meeting(held_on=MEETING_DAY - DAY, state="draft")

    with pytest.raises(ValidationError, match="on a later date"):
        decide(2500, agenda=f"meeting-{earlier.pk}")


def test_corrected_date_keeps_the_order(decide, staff):
    cut = decide(1000)
    decide(2500, agenda=f"meeting-{build.meeting(held_on=MEETING_DAY + DAY, state='draft').pk}")

    with pytest.raises(ValidationError, match="before the decision that it builds on"):
        follow_date(DateChange(decision=cut, old=MEETING_DAY, new=MEETING_DAY + 2 * DAY, by=staff, reason="Typo"))


def test_undecided_amount_is_listed(decide, revoke, monkeypatch):
    revoke(decide(900))
    cut, _restored = decide(1000), decide(2500)
    assert open_findings("plans.differing_budgets") == []

    monkeypatch.setattr(effects, "_guards", {})  # as in release 0.4.0
    revoke(cut)
    [finding] = open_findings("plans.differing_budgets")
    assert "is 4,000 rials" in finding.problem
    assert "set it to 2,500 rials" in finding.problem

    decide(2500)
    assert open_findings("plans.differing_budgets") == []
