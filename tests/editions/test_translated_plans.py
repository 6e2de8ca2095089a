"""An English translation that is added after a plan's approval does not break the check of an annual report."""

import pytest

from actionplans.models import ActionPlan, BaselineWords
from editions.services.verifying.histories import history_faults
from tests.actionplans.editing import amend
from tests.editions import build_editions

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_audit_log_vouches_for_a_translation_that_the_baseline_lacks(client, facilitator, monkeypatch, is_recorded):
    monkeypatch.setattr("editions.services.freezing.made_files", build_editions.cheap_files)
    made = build_editions.ready_year()
    ActionPlan.objects.update(title_en="", objective_en="")
    plan = ActionPlan.objects.get(pk=made.one.pk)
    BaselineWords.objects.create(baseline=plan.baselines.get(), title=plan.title, objective=plan.objective)
    client.force_login(facilitator)
    if is_recorded:
        amend(client, plan, title_en="Cooperation", activities__0__title_en="Internships")
    else:
        ActionPlan.objects.filter(pk=plan.pk).update(title_en="Cooperation")

    faults = [fault for fault in history_faults(build_editions.frozen(made)) if "was changed" in fault]

    assert [fault.split(" was")[0] for fault in faults] == ([] if is_recorded else ["title_en of plan 1403/1"])
