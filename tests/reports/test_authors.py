"""Pages and annual reports name an author without a seat by the role held at the time."""

import datetime as dt

import pytest
from django.contrib.auth.models import Group
from django.utils import timezone

from accounts.domain import roles
from accounts.models import User
from actionplans.services import record_entry, record_reading, verify_entry
from editions.domain.document.records import Records
from tests.support import build
from tests.support.journeys import Person

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "groups")]
DAY = build.LAST_DAY_1403


@pytest.fixture
def plan():
    plan = build.plan()
    build.activity(plan)
    build.indicator(plan)
    build.approve(plan)
    return plan


def report(plan, by):
    return record_entry(activity=plan.activities.get(), as_of=DAY, percent=100, narrative="Done", by=by)


def test_handover_does_not_rewrite_the_past(plan, facilitator):
    clerk = User.objects.create_superuser("clerk@example.org", full_name="Clerk")
    verify_entry(entry=report(plan, facilitator), by=clerk)
    record_reading(indicator=plan.indicators.get(), as_of=DAY, value=1, by=facilitator)
    facilitator.groups.clear()
    clerk.groups.add(Group.objects.get(name=roles.SUPERVISOR))

    records = Records(plan.year, DAY)
    [entry], [reading] = records.entry_rows(), records.reading_rows()
    assert entry["recorded_by"] == reading["recorded_by"] == {"role": "facilitator"}
    assert entry["verifications"][0]["by"] == {"role": None}
    text = Person().open(f"/en/progress/1403/plans/{plan.number}/history/").text
    assert (text.count("recorded by facilitator"), "technical supervisor" in text) == (2, False)
    assert "by the secretariat" in text


def test_report_without_an_audit_entry_takes_the_current_role(plan, facilitator):
    yesterday = timezone.now() - dt.timedelta(days=1)
    build.entry(plan.activities.get(), 90, DAY, by=facilitator, recorded_at=yesterday)
    report(plan, facilitator)
    facilitator.groups.set(Group.objects.filter(name=roles.STAFF))

    assert [row["recorded_by"]["role"] for row in Records(plan.year, DAY).entry_rows()] == [roles.STAFF, "facilitator"]
