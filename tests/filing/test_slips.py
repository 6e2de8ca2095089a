"""A slip in what is public is corrected the same way everywhere: the right value here, the former one beside it."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.db import DatabaseError, transaction
from django.urls import reverse

from council import services
from council.domain.minutes.check import faults
from council.models import Decision, Meeting
from filing.corrections import correct, corrections_of
from filing.models import StateChange, ValueCorrection
from tests.actionplans import build_plans
from tests.actionplans.editing import amend
from tests.council.build_council import ready
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]
RIGHT_DAY = dt.date(2024, 5, 14)


@pytest.fixture
def decision(facilitator):
    """An adopted decision of a meeting whose minutes are published."""
    decision = services.adopt_decision(decision=ready(3, 3, text="متن با غلت تایپی"), by=facilitator)
    publish(decision.agenda_item.meeting, facilitator)
    return Decision.objects.get(pk=decision.pk)


def publish(meeting, by):
    for state in ("confirmed", "published"):
        services.move_meeting(meeting=meeting, state=state, by=by)


def page(row):
    return reverse("admin:filing_correct", args=[row._meta.label_lower, row.pk])


def refusal(row, values, by, reason="اشتباه تایپی"):
    with pytest.raises(ValidationError) as caught:
        correct(row=row, values=values, reason=reason, by=by)
    return caught.value


def told(row):
    return [(one.what, one.former, one.reason) for one in corrections_of(row)]


def test_the_day_of_published_minutes_is_corrected_with_that_of_its_decisions(client, facilitator, decision):
    meeting = Meeting.objects.get()
    client.force_login(facilitator)
    values = {
        "held_on": "۱۴۰۳/۰۲/۲۵",
        "starts_at": "",
        "ends_at": "",
        "place": "",
        "reason": "روز نادرست نوشته شده بود",
    }

    previewed = client.post(page(meeting), values).context["previewed"]
    assert client.post(page(meeting), values | {"confirm": previewed}).status_code == 302

    meeting.refresh_from_db()
    decision.refresh_from_db()
    assert (meeting.held_on, decision.adopted_on) == (RIGHT_DAY, RIGHT_DAY)
    assert told(meeting) == [("تاریخ", "۲۶ اردیبهشت ۱۴۰۳", "روز نادرست نوشته شده بود")]
    client.logout()
    minutes = client.get(reverse("council:meeting_detail", args=[meeting.key])).content.decode()
    assert "۲۵ اردیبهشت ۱۴۰۳" in minutes
    assert "۲۶ اردیبهشت ۱۴۰۳" in minutes  # beside it
    assert "روز نادرست نوشته شده بود" in minutes
    assert faults() == []


def test_a_typing_error_in_a_decision_is_corrected_on_every_page(client, facilitator, decision):
    correct(row=decision, values={"text": "متن با غلط تایپی"}, reason="غلط املایی", by=facilitator)

    decision.refresh_from_db()
    own = client.get(reverse("council:decision_detail", args=[decision.slug])).content.decode()
    minutes = client.get(reverse("council:meeting_detail", args=[decision.agenda_item.meeting.key])).content.decode()

    assert decision.text == "متن با غلط تایپی"
    assert all("متن با غلط تایپی" in text and "متن با غلت تایپی" in text for text in (own, minutes))
    assert faults() == []
    line = StateChange.objects.filter(new="corrected").get()
    assert (line.object_key, line.why) == (
        decision.number, "text: متن با غلت تایپی → متن با غلط تایپی. غلط املایی",
    )  # fmt: skip


def test_the_database_changes_an_adopted_decision_for_a_correction_only(facilitator, decision):
    def change(**values):
        with pytest.raises(DatabaseError), transaction.atomic():
            Decision.objects.filter(pk=decision.pk).update(**values)

    change(text="متن دیگر")
    correct(row=decision, values={"text": "متن درست"}, reason="غلط املایی", by=facilitator)
    change(text="متن دیگر")
    change(text="متن با غلت تایپی")  # back again is another correction
    change(votes_for=9)
    change(adopted_on=RIGHT_DAY)


def test_a_slip_is_corrected_once_it_is_public_and_with_a_reason(facilitator):
    meeting = build.meeting(place="سالن")

    assert refusal(meeting, {"place": "تالار"}, facilitator).code == "open"
    Meeting.objects.update(state="published")
    assert "reason" in refusal(meeting, {"place": "تالار"}, facilitator, reason=" ").error_dict
    assert refusal(meeting, {"place": "سالن"}, facilitator).code == "same"
    assert "held_on" in refusal(meeting, {"held_on": dt.date(2025, 4, 1)}, facilitator).error_dict
    assert not ValueCorrection.objects.exists()


def test_what_was_typed_comes_back_with_the_refusal(client, facilitator):
    meeting = build.meeting(state="published")
    client.force_login(facilitator)
    typed = {"held_on": "۱۴۰۳/۱۳/۴۰", "place": "تالار", "reason": "اشتباه"}

    answer = client.post(page(meeting), typed)

    assert (answer.status_code, list(answer.context["form"].errors)) == (422, ["held_on"])
    assert "تالار" in answer.content.decode()


def test_the_title_of_an_approved_plan_is_corrected_beside_what_was_approved(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    before = plan.title
    client.force_login(facilitator)
    right = before.replace("آزمایشی", "آزمایش")

    amend(client, plan, title=right)

    plan.refresh_from_db()
    assert (plan.title, plan.baselines.get().words.title) == (right, before)
    client.logout()
    public = client.get(reverse("reports:plan_history", args=[1403, 1])).content.decode()
    assert right in public
    assert before in public


def test_only_who_may_corrects(client, supervisor, council_member):
    meeting = build.meeting(state="published")
    met = []
    for person in (supervisor, council_member):
        client.force_login(person)
        met.append(client.get(page(meeting)).status_code)

    assert met == [403, 403]
    assert client.get(reverse("admin:filing_correct", args=["council.seat", 1])).status_code == 404


def test_the_title_of_an_approved_activity_is_corrected_on_every_page(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    activity = plan.activities.get()
    before = activity.title
    client.force_login(facilitator)

    for right in ("فعالیت آزمایش 1", "فعالیت آزمایشها 1"):  # the second corrects the first
        amend(client, plan, activities__0__title=right)

    client.logout()
    assert plan.baselines.get().activities.get().title == before
    [row] = client.get("/api/v1/activities").json()["rows"]
    assert row["title"] == right
    public = client.get(reverse("reports:plan_history", args=[1403, 1])).content.decode()
    assert right in public
    assert "فعالیت ۱، عنوان" in public  # beside it, with the former value


def test_a_decision_after_a_correction_changes_only_what_it_names(client, facilitator):
    plan = build_plans.running_plan(by=facilitator)
    activity = plan.activities.get()
    before = activity.title
    correct(row=activity, values={"title": "عنوان درست"}, reason="غلط املایی", by=facilitator)
    same = {"number": 1, "weight": "100.00"}
    decision = build_plans.decide(
        plan.year, (plan, "amend", {"activities": [same | {"finish": "2025-03-01"}]}), by=facilitator
    )

    told = client.get(reverse("council:decision_detail", args=[decision.slug])).content.decode()
    assert "عنوان درست" in told
    assert before not in told

    build_plans.decide(plan.year, (plan, "amend", {"activities": [same | {"title": before}]}), by=facilitator)
    assert before in client.get(reverse("reports:plan_detail", args=[1403, 1])).content.decode()
    assert plan.activities.get().title == before


def test_only_what_the_council_approved_is_corrected(facilitator):
    plan = build_plans.running_plan(by=facilitator)
    assert refusal(build.activity(build.plan()), {"title": "عنوان درست"}, facilitator).code == "draft"
    assert refusal(build.activity(plan), {"title": "عنوان درست"}, facilitator).code == "draft"
    assert refusal(build.indicator(plan), {"unit": "نفر"}, facilitator).code == "draft"
