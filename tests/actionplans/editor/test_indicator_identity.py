"""Whether an indicator is still the same is asked when it is saved, and the links follow the answer."""

import pytest
from django.urls import reverse

from actionplans.domain.indicators.indicator_links import confirm_links
from actionplans.models import Indicator, PlanProposal
from actionplans.registries import measures
from actionplans.services.opening import take_along
from council.registries import subjects
from council.services import revoke_decision
from filing.data_checks import open_findings
from tests.actionplans.approved_plan import adopt, pending
from tests.actionplans.editing import amend, answer, edit, groups, submit, text_of
from tests.support import build
from tests.support.forms import submit_form
from tests.support.motions import PROPOSED
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db
TENDERS, HOURS = {"indicators__0__title_en": "Firms that won a tender"}, {"indicators__0__unit_en": "hours"}
CHECK = "plans.differing_links"


@pytest.fixture(autouse=True)
def indicator(plan, meeting):
    measure = next(key for key, _label in measures.choices() if key)
    plan.indicators.update(baseline_value=80, measure=measure)
    return plan.indicators.get()


@pytest.fixture
def copy(plan, indicator, facilitator):
    [draft] = take_along(year=build.year(1404, "planning"), chosen={plan: plan.activities.all()}, by=facilitator)
    draft.indicators.update(baseline_value=72)
    return draft


def stored(plan, *names):
    return plan.indicators.current().values_list(*names).get()


def test_draft_waits_for_the_answer(editor, copy):
    unanswered = submit(editor, edit(editor, copy, **TENDERS))
    back = submit(editor, unanswered, step="edit")

    assert "Choose yes or no" in text_of(unanswered, "#errors")
    assert stored(copy, "title_en") == ("Interns",)
    assert form_with(back, "seen")["indicators-0-title_en"] == ["Firms that won a tender"]


def test_overwritten_draft_starts_afresh(editor, copy):
    later = build.indicator(build.plan(year=build.year(1405)), copied_from=copy.indicators.get())

    answer(editor, edit(editor, copy, **TENDERS), "different")

    assert stored(copy, "copied_from", "baseline_value", "baseline_on", "measure") == (None, 0, None, "")
    assert stored(later.plan, "copied_from") == (None,)


def test_reworded_draft_keeps_its_link(editor, copy, indicator):
    answer(editor, edit(editor, copy, indicators__0__unit="کارآموز"), "same")

    assert stored(copy, "unit", "copied_from", "baseline_value") == ("کارآموز", indicator.pk, 72)
    assert open_findings(CHECK) == []


def test_typo_is_not_asked_about(editor, copy):
    assert edit(editor, copy, indicators__0__unit_en="peoples").status_code == 302
    assert open_findings(CHECK) == []


def test_typo_in_draft_keeps_link_confirmed(editor, copy):
    answer(editor, edit(editor, copy, indicators__0__unit="کارآموذ"), "same")

    edit(editor, copy, indicators__0__unit="کارآموز")

    assert stored(copy, "unit") == ("کارآموز",)
    assert open_findings(CHECK) == []


def test_correction_keeps_link_confirmed(editor, plan, copy):
    plan.indicators.update(unit="کارآموذ")
    confirm_links(copy.indicators.all())

    review = edit(editor, plan, indicators__0__unit="کارآموز")
    submit(editor, review, step="save", review__correction_reason="Misspelt")

    assert stored(plan, "unit") == ("کارآموز",)
    assert open_findings(CHECK) == []


def test_reworded_unit_keeps_the_indicator(editor, plan, copy, indicator, staff):
    build.reading(indicator, 90)
    amend(editor, plan, "same", indicators__0__unit_en="students")
    adopt(staff)

    assert stored(plan, "pk", "unit_en", "baseline_value") == (indicator.pk, "students", 80)
    assert open_findings(CHECK) == []


def test_replacement_starts_afresh_until_revoked(editor, plan, indicator, staff):
    review = answer(editor, edit(editor, plan, **HOURS), "different")
    assert list(groups(review)) == ["council"]
    assert groups(review)["council"][1][1:] == ("80", "0")

    amend(editor, plan, "different", **HOURS)
    decision = adopt(staff)
    assert stored(plan, "replaces", "baseline_value", "measure") == (indicator.pk, 0, "")

    revoke_decision(decision=decision, by=staff, why="Miscounted")
    assert stored(plan, "pk", "baseline_value", "measure") == (indicator.pk, 80, indicator.measure)


def test_replacement_keeps_a_typed_start(editor, plan, staff):
    amend(editor, plan, "different", indicators__0__baseline_value="300", **HOURS)
    unchanged = submit(editor, edit(editor, plan, contact="Arash"))
    adopt(staff)

    assert list(groups(unchanged)) == ["at-once"]
    assert stored(plan, "number", "baseline_value") == (2, 300)


def test_answer_can_be_changed(editor, plan):
    amend(editor, plan, "different", **HOURS)
    amend(editor, plan, "same")

    assert pending().plan_proposals.get().payload == {"indicators": [{"number": 1, "unit_en": "hours"}], "replaced": []}


def test_voters_notice_a_changed_answer(editor, plan):
    plan.indicators.update(baseline_value=0, measure="")
    amend(editor, plan, "same", **HOURS)
    sent = subjects.snapshot(pending())
    amend(editor, plan, "different")

    assert subjects.changes(sent, subjects.snapshot(pending()))


def test_older_proposal_replaces_linked_indicator(editor, plan, copy, staff):
    amend(editor, plan, "same", **HOURS)
    PlanProposal.objects.filter(act="amend").update(payload={"indicators": [{"number": 1, "unit": "ساعت"}]})
    PROPOSED.update(drafted=None)  # it was drafted for the payload that this test replaces
    adopt(staff)

    assert stored(plan, "number", "baseline_value", "measure") == (2, 0, "")


@pytest.mark.parametrize("is_same", [True, False])
def test_differing_link_is_reviewed(editor, copy, indicator, is_same):
    copy.indicators.update(title_en="Tenders won")
    answer(editor, edit(editor, copy, **TENDERS), "same")  # says nothing about last year
    [finding] = open_findings(CHECK)

    submit_form(editor, finding.url, {f"indicator_{copy.indicators.get().pk}": indicator.pk if is_same else ""})

    assert open_findings(CHECK) == []
    assert indicator.copies.exists() == is_same


def test_supervisor_returns_relabelled_readings(editor, plan, indicator, staff, supervisor):
    reading = build.reading(indicator, 25, verified=25)
    amend(editor, plan, "different", **HOURS)
    adopt(staff)
    Indicator.objects.filter(pk=indicator.pk).update(is_removed=False, unit_en="hours")
    [finding] = open_findings("plans.redefined_indicators")
    editor.force_login(supervisor)
    assert finding.url in editor.get(reverse("admin:data_review")).text

    submit_form(editor, finding.url, {"row": f"indicator-{reading.pk}", "reason": "Counted people"})

    assert open_findings("plans.redefined_indicators") == []
