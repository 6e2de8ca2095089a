"""What a small sample is once it is loaded, and what loading does that meets it there."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.management import CommandError

from actionplans.models import ActionPlan, Baseline, Evidence, IndicatorReading, ProgressEntry, Verification
from council.models import Attendance, Decision, Institution
from filing.models import StateChange
from persian.jalali import to_gregorian
from tests.ops.loading.build_files import replace
from tests.ops.loading.test_load_cluster_sample import run

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("small_sample", "demo_mode")]


def test_a_sample_decision_is_adopted_by_the_council_with_its_count():
    decision = Decision.objects.get(number="1403/02-01")
    assert (decision.is_sample, decision.source, decision.recorded_by.email) == (
        True,
        None,
        "facilitator@sample.example",
    )
    counted = {name: decision.snapshot[name] for name in ("voting", "present", "needed", "for")}
    assert counted == {"voting": 2, "present": 2, "needed": 1, "for": 2}
    meeting = decision.agenda_item.meeting
    assert (meeting.state, meeting.is_sample) == ("published", True)
    assert Attendance.objects.filter(meeting=meeting).count() == 2


def test_plans_are_approved_by_the_decision_they_name_and_frozen():
    frozen = Baseline.objects.order_by("plan__number").values_list("plan__number", "weight", "decision__number")
    assert list(frozen) == [(1, Decimal(60), "1403/01-01"), (2, Decimal(40), "1403/02-01")]


def test_entries_are_recorded_and_verified_on_days_of_the_year():
    rows = ProgressEntry.objects.order_by("as_of").values_list(
        "percent", "verifications__percent", "verifications__reason", "recorded_by__email", "verifications__by__email"
    )
    facilitator, supervisor = "facilitator@sample.example", "supervisor@sample.example"
    assert list(rows) == [
        (Decimal(40), Decimal(40), "", facilitator, supervisor),
        (Decimal(60), Decimal(55), "دو مورد کم بود.", facilitator, supervisor),
        (Decimal(70), None, None, facilitator, None),
    ]
    days = {verification.at.date() for verification in Verification.objects.filter(entry__isnull=False)}
    assert days == {to_gregorian(1403, 5, 10)}
    for entry in ProgressEntry.objects.all():
        assert dt.timedelta(days=1) < entry.recorded_at.date() - entry.as_of < dt.timedelta(days=7)
        assert entry.recorded_at.weekday() != 4
        line = StateChange.objects.get(model="actionplans.progressentry", object_key=entry.key, new="recorded")
        assert line.at == entry.recorded_at


def test_a_returned_reading_counts_nowhere_and_its_correction_waits():
    rows = IndicatorReading.objects.order_by("pk").values_list("value", "verifications__verdict")
    assert list(rows) == [(Decimal(4), "returned"), (Decimal(3), None)]


def test_evidence_comes_in_the_one_checked_way():
    evidence = Evidence.objects.get()
    assert (evidence.caption, evidence.is_public, evidence.file.name) == ("فهرست", True, "list.txt")
    assert (evidence.file.is_sample, evidence.file.uploaded_by.email) == (True, "facilitator@sample.example")


def test_a_second_run_changes_nothing(path):
    before = StateChange.objects.count()
    Institution.objects.filter(key="tvto").update(short_name="فنی")
    ActionPlan.objects.filter(number=1).update(contact="دبیرخانه")

    told = run(path)

    assert told == (
        "اطلاعات منابع قبلاً بارگذاری شده است. تغییری اعمال نشد.\n"
        "داده‌های نمونه قبلاً بارگذاری شده است. تغییری اعمال نشد.\n"
    )
    assert StateChange.objects.count() == before
    assert ActionPlan.objects.get(number=1).contact == "دبیرخانه"
    assert Institution.objects.get(key="tvto").short_name == "فنی"


def test_another_edition_of_the_sample_never_meets_the_loaded_one(path):
    replace(path.parent / "sample-1403.toml", "برنامه دو", "برنامه دیگر")

    told = run(path)

    assert "نسخه دیگری از داده‌های نمونه قبلاً بارگذاری شده است و تغییر نکرد." in told
    assert ActionPlan.objects.get(number=2).title == "برنامه دو"


@pytest.mark.parametrize("file", ["reported.toml", "sample-1403.toml"])
def test_a_file_that_became_bad_is_refused_also_when_it_was_loaded_before(path, file):
    replace(path.parent / file, "[[meeting]]", "[[assembly]]")

    with pytest.raises(CommandError):
        run(path)
