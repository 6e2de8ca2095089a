"""The drafted decision that stops a plan."""

import pytest

from actionplans import services
from actionplans.models import ActionPlan, PlanProposal
from actionplans.services import withdraw_with_budget
from council.models import Decision
from council.services import add_proposal
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.editing import url
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
REASON = "The partner withdrew."
STOPPED = "Action plan 1 of 2024/25, “Cooperation with university”, is stopped."


def stop(client, plan, query="", **values):
    submit_form(client, url(plan, "stop") + query, {"reason": REASON} | values).accepted()


def withdraw(client, plan):
    client.post(url(plan, "withdraw"), {"decision": pending().pk})


def public_text(client, decision):
    client.logout()
    paths = ["/progress/1403/plans/1/history/", f"/council/decisions/{decision.slug}/"]
    return [client.get(prefix + path).text for prefix in ("", "/en") for path in paths]


def test_title_and_reason_are_published(editor, plan, meeting, staff, clock):
    assert "Published with the decision." in editor.get(url(plan, "stop")).text
    stop(editor, plan, stopped_on="2024-11-24")
    clock.move_to("2024-11-25T10:00+03:30")

    decision = adopt(staff)

    assert decision.text == f"برنامه عمل ۱ سال ۱۴۰۳ با عنوان «همکاری» متوقف می‌شود. دلیل: {REASON}"
    assert decision.text_en == f"{STOPPED} Reason: {REASON}"
    assert [REASON in page for page in public_text(editor, decision)] == [True] * 4


def test_reason_is_optional(editor, plan, meeting):
    stop(editor, plan, reason="")

    assert pending().text_en == STOPPED


def test_stored_reason_stays_private(editor, plan, meeting, staff, clock):
    decision = add_proposal(meeting=meeting, **services.amendments.proposal_texts(plan, "stop"))
    services.propose_plans(decision=decision, plans=[plan], act="stop", by=staff, reason=REASON)
    clock.move_to("2024-11-25T10:00+03:30")

    assert [REASON in page for page in public_text(editor, adopt(staff))] == [False] * 4


def test_existing_proposal_keeps_its_text(editor, plan, meeting):
    decision = build.decision(build.agenda_item(meeting), text="Own words")
    query = f"?decision={decision.pk}"
    assert "An existing proposal keeps its text." in editor.get(url(plan, "stop") + query).text

    stop(editor, plan, query)

    assert pending().text == "Own words"


@pytest.mark.parametrize("reason", ["", REASON, "بودجه 100% كم شد.\n\n  خط دوم"])
def test_unlinking_withdraws_the_motion(editor, plan, meeting, reason):
    stop(editor, plan, reason=reason)
    ActionPlan.objects.filter(pk=plan.pk).update(title="عنوان اصلاح‌شده")

    withdraw(editor, plan)

    assert not meeting.agenda.exists()


def test_reweighted_plan_leaves_last(editor, plan, meeting, staff):
    other = ActionPlan.objects.get(number=2)
    stop(editor, plan, **{f"weight-{plan.pk}": "30", f"weight-{other.pk}": "70"})

    withdraw_with_budget(proposal=plan.proposals.get(act="stop"), by=staff)
    assert meeting.agenda.exists()

    withdraw(editor, other)
    assert not meeting.agenda.exists()


def test_old_wording_is_withdrawn(editor, plan, meeting):
    stop(editor, plan)
    Decision.objects.filter(state="proposed").update(text="برنامه عمل ۱ سال ۱۴۰۳ متوقف می‌شود.")

    withdraw(editor, plan)

    assert not meeting.agenda.exists()


def test_edited_motion_stays(editor, plan, meeting):
    stop(editor, plan)
    Decision.objects.filter(state="proposed").update(text=f"{pending().text} بودجه آن آزاد می‌شود.")

    withdraw(editor, plan)

    assert not PlanProposal.objects.filter(act="stop").exists()
    assert pending().agenda_item.meeting == meeting
