"""Staff edit the plans: a plan is drafted and proposed, the council decides, and progress is reported and verified."""

import datetime as dt
from decimal import Decimal

import pytest
from django.urls import reverse

from actionplans import services
from actionplans.models import ActionPlan, ProgressEntry, Verification
from council.services.ballots import withdraw_ballot
from filing.models import StateChange
from tests.actionplans import build_ballots, build_plans
from tests.actionplans.build_desk import (
    SHAHRIVAR_31,
    VERIFY,
    address,
    approved_plan,
    confirm,
    decide,
    plan_url,
    reading,
    row,
    save,
    waiting,
)
from tests.actionplans.editing import ADD, EARLIER_ROWS, edit, new_row, submit, url
from tests.council.build_proposals import adopt, hold
from tests.support import build
from tests.support.page_forms import form_with

pytestmark = pytest.mark.django_db


@pytest.fixture
def draft():
    return build.plan(1, year=build_plans.planning_year(), weight=Decimal("10"))


def verdicts():
    return list(Verification.objects.order_by("pk").values_list("verdict", "percent", "reason", "by"))


def test_a_new_plan_gets_the_next_number_and_the_free_weight_and_saves_its_budget(desk, draft):
    page, funder = desk.get(ADD), build.institution()
    build.plan(2, year=draft.year, weight=Decimal(0))  # a colleague was faster

    rows = {"budget__0__institution": funder.pk, "budget__0__pledged": "۵٬۰۰۰", **new_row(), **EARLIER_ROWS}
    response = submit(desk, page, title="برنامه", **rows)

    plan = ActionPlan.objects.get(title="برنامه")
    assert (form_with(page, "seen")["number"], response.url) == (["۲"], url(plan, "edit"))
    assert (plan.number, plan.weight, plan.activities.count(), plan.fundings.get().pledged) == (3, 90, 1, 5000)


def test_the_facilitator_adds_activities_with_persian_digits_and_jalali_days(desk, draft):
    milestone = new_row(1, title="دوم", weight="39.5", profile="milestone", start="")

    response = edit(desk, draft, **new_row(weight="۶۰٫۵"), **milestone)

    assert response.url == url(draft)
    assert list(draft.activities.values_list("number", "title", "weight", "start", "finish", "profile")) == [
        (1, "فعالیت تازه", Decimal("60.50"), dt.date(2024, 3, 20), dt.date(2025, 3, 20), "linear"),
        (2, "دوم", Decimal("39.50"), dt.date(2025, 3, 20), dt.date(2025, 3, 20), "milestone"),
    ]


def test_plans_are_proposed_to_a_decision(desk):
    year = build_plans.planning_year()
    plans = [build_plans.draft(year, weight) for weight in ("60", "40")]
    decision = build_plans.proposed_decision(year)

    response = desk.post(
        reverse("admin:actionplans_propose", args=[1403]),
        {"decision": decision.pk, "plans": [plan.pk for plan in plans]},
    )

    assert response.status_code == 302
    assert list(decision.plan_proposals.values_list("plan__number", "act")) == [(1, "approve"), (2, "approve")]
    assert set(ActionPlan.objects.values_list("state", flat=True)) == {"proposed"}


def test_an_amendment_is_revoked_only_once_the_ballot_on_its_plan_has_ended(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    first_title = plan.title
    build.rule()
    build.seat()
    amendment = build.decision(build.agenda_item(hold(build.meeting(held_on=dt.date(2024, 8, 1)))))
    services.propose_plans(decision=amendment, plans=[plan], act="amend", payload={"title": "Amended"}, by=facilitator)
    client.force_login(facilitator)
    adopt(client, amendment)
    proposal = build_ballots.by_mail()
    services.propose_plans(decision=proposal, plans=[plan], act="stop", by=facilitator)
    build_ballots.send(proposal, facilitator)

    def title_after_revoking():
        client.post(reverse("admin:council_decision_revoke", args=[amendment.pk]), {"why": "The count was wrong"})
        plan.refresh_from_db()
        return plan.title

    assert title_after_revoking() == "Amended"
    withdraw_ballot(decision=proposal, why="The plan changes", by=facilitator)
    assert title_after_revoking() == first_title


def test_a_whole_month_is_recorded_with_one_save(client, facilitator):
    _plan, (first, second, third) = approved_plan("50", "30", "20")
    client.force_login(facilitator)

    response = save(client, row(first, "۵۵", narrative="سه دوره برگزار شد."), row(second, "60.5"), row(third))

    assert response.status_code == 302
    assert response.url == f"{plan_url()}?as_of=1403-06-31"
    assert list(ProgressEntry.objects.order_by("pk").values_list("activity", "as_of", "percent", "narrative")) == [
        (first.pk, SHAHRIVAR_31, Decimal("55.00"), "سه دوره برگزار شد."),
        (second.pk, SHAHRIVAR_31, Decimal("60.50"), ""),
    ]
    assert {entry.recorded_by for entry in ProgressEntry.objects.all()} == {facilitator}
    assert StateChange.objects.filter(model="actionplans.progressentry").count() == 2
    assert "۲ ردیف برای ۳۱ شهریور ۱۴۰۳ ثبت شد" in client.get(response.url).content.decode()


def test_verify_another_value_and_return_are_reviewed_and_then_written_together(client, supervisor):
    plan, (first, second, third) = approved_plan("50", "30", "20")
    build.entry(first, Decimal("30"), as_of=build.APPROVAL_DAY, verified=Decimal("28"))
    one, two, three, number = waiting(first, "45"), waiting(second, "60"), waiting(third, "70"), reading(plan)
    decisions = [
        (f"e{one.pk}", "v"),
        (f"e{two.pk}", "o", "۵۵٫۵", "یک جلسه مانده است."),
        (f"e{three.pk}", "r", "", "برگه حضور نیست."),
        (f"r{number.pk}", "v"),
    ]
    client.force_login(supervisor)

    review = decide(client, *decisions)

    text = review.content.decode()
    assert "۳ مقدار تأیید می‌شود و بلافاصله در صفحه عمومی" in text
    assert "از ۲۸ به <strong>۴۵</strong>" in text
    assert "اولین مقدار: <strong>۵۵٫۵</strong>" in text
    assert [item.prefix for item in review.context["returned"]] == [f"e{three.pk}"]
    assert Verification.objects.count() == 1

    response = confirm(client, *decisions)

    assert (response.status_code, response.url) == (302, f"{address(VERIFY)}?year=1403")
    assert verdicts()[1:] == [
        ("verified", Decimal("45.00"), "", supervisor.pk),
        ("verified", Decimal("55.50"), "یک جلسه مانده است.", supervisor.pk),
        ("returned", None, "برگه حضور نیست.", supervisor.pk),
        ("verified", None, "", supervisor.pk),
    ]
    assert Verification.objects.get(reading=number).value == Decimal("87.00")
    assert StateChange.objects.filter(new__in=["verified", "returned"]).count() == 4
    assert "۴ نظر ثبت شد." in client.get(response.url).content.decode()
