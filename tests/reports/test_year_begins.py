"""Where a year begins, what the rooms know is offered: adopted ideas and gaps that nobody remedies."""

import pytest
from django.urls import reverse

from actionplans.models import ActionPlan
from ideas.models import Idea
from market.models import Finding
from tests.actionplans import build_plans
from tests.ideas import build_ideas
from tests.market import build_findings
from tests.members import build_firms

pytestmark = pytest.mark.django_db


def test_ideas_and_gaps_become_drafts_once(client, facilitator):
    build_plans.planning_year(1404)
    idea = build_ideas.idea(Idea.State.ADOPTED, title="انبار مشترک")
    build_ideas.idea(Idea.State.SUBMITTED)
    gap = build_findings.finding(
        Finding.State.ACCEPTED, kind="gap", title="نبود آزمایشگاه", section=build_firms.section()
    )
    build_findings.finding(Finding.State.ACCEPTED, kind="strength")
    client.force_login(facilitator)
    address = reverse("admin:actionplans_begin", args=[1404])

    offered = client.get(address).context["kinds"]
    assert {key: list(rows) for key, (_title, rows) in offered.items()} == {"idea": [idea], "gap": [gap]}
    client.post(address, {"idea": idea.pk, "gap": gap.pk})

    plans = ActionPlan.objects.order_by("number")
    assert {plan.title for plan in plans} == {"انبار مشترک", "نبود آزمایشگاه"}
    remedy = plans.get(title="نبود آزمایشگاه")
    assert (list(remedy.sections.all()), list(gap.plans.all())) == ([gap.section], [remedy])
    assert Idea.objects.get(pk=idea.pk).state == "converted"
    again = client.get(address).context["kinds"]
    assert [list(rows) for _title, rows in again.values()] == [[], []]

    for plan in plans:
        client.post(reverse("admin:actionplans_year", args=[1404]), {"remove": plan.pk})
    assert not ActionPlan.objects.exists()
    free = client.get(address).context["kinds"]
    assert {key: list(rows) for key, (_title, rows) in free.items()} == {"idea": [idea], "gap": [gap]}


def test_who_may_not_convert_ideas_is_not_offered_them(client, council_member):
    build_plans.planning_year(1404)
    client.force_login(council_member)

    assert client.get(reverse("admin:actionplans_begin", args=[1404])).status_code == 403
