"""A later report or reading for one subject and day replaces an unchecked one."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans import services
from actionplans.admin.detail.selectors import obstacles
from actionplans.domain.progress.figures import plan_progress
from actionplans.domain.replacing import Earlier
from actionplans.domain.working_years import waiting_by_year
from actionplans.hooks.public_content import REPORT
from actionplans.models import Evidence, IndicatorReading, ProgressEntry
from actionplans.services import returns
from actionplans.services.photos import set_photo
from editions.documents.outputs.tables.reports import judged
from editions.domain.document.records import Records
from editions.domain.told import told_by_plan
from filing.withholding.services import withhold
from reports.domain.reading.plan_reading import count_reports
from tests.actionplans.build_desk import PDF
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = dt.date(2024, 9, 21)
MONTH = dt.timedelta(days=30)


def attachment(name="Sheet", *, is_public=False):
    return services.Attachment(SimpleUploadedFile("a.pdf", PDF + name.encode()), name, is_public)


def waiting(model=ProgressEntry):
    return list(model.objects.waiting())


def reported(plan):
    return plan_progress(plan, day=DAY).figures.activities[0].reported


@pytest.fixture
def report(activity, facilitator):
    def record(percent, as_of=DAY, **more):
        return services.record_entry(activity=activity, as_of=as_of, percent=percent, by=facilitator, **more)

    return record


@pytest.fixture
def read(plan, facilitator):
    indicator = build.indicator(plan)
    return lambda value, **more: services.record_reading(
        indicator=indicator, as_of=DAY, value=value, by=facilitator, **more
    )


@pytest.fixture
def typo(report):
    return report(85, narrative="Held the workshop", files=[attachment(is_public=True)])


def test_only_the_correction_waits(typo, report, plan):
    correction = report(58)
    assert waiting() == [correction]
    assert reported(plan) == 58
    assert waiting_by_year().total() == 1
    assert count_reports(plan)[typo.activity_id] == (2, 1)
    assert [row for _key, row in Records(plan.year, DAY).unverified()] == [correction]


def test_annual_report_marks_it_and_drops_its_obstacle(report, plan):
    report(85, obstacle="No hall")
    report(58)
    rows = Records(plan.year, DAY).entry_rows()
    assert [row["last"] for row in judged(rows)] == ["replaced", None]
    assert told_by_plan({"entries": rows}) == {}


def test_another_day_replaces_nothing(typo, report):
    later = report(90, DAY + MONTH)
    assert waiting() == [later, typo]
    assert later.narrative == ""


def test_correction_inherits_text_and_evidence(typo, report):
    correction = report(58)
    assert correction.narrative == "Held the workshop"
    assert correction.evidence.get().file == typo.evidence.get().file


def test_own_text_and_evidence_win(typo, report):
    correction = report(58, narrative="Half of it", files=[attachment("Photo")])
    assert correction.narrative == "Half of it"
    assert correction.evidence.get().caption == "Photo"


def test_withheld_text_is_not_inherited(typo, report, supervisor):
    withhold(content=REPORT, row=typo, reason="A name", by=supervisor)
    assert report(58).narrative == ""


def test_cleared_obstacle_stays_cleared(report, plan):
    report(85, obstacle="No hall", corrective_action="Rent one")
    report(58)
    assert obstacles(plan) == []


def test_fall_from_an_earlier_day_needs_a_reason(report):
    report(60, DAY - MONTH)
    report(85)
    with pytest.raises(ValidationError, match="decreased"):
        report(58, typos=[])


def test_replaced_report_is_no_neighbour(report):
    report(5)
    report(50)
    assert report(40, DAY - MONTH).fall_reason == ""


@pytest.mark.parametrize(("percent", "reason"), [(55, "Recount"), (65, "")])
def test_fall_reason_is_inherited_while_needed(report, percent, reason):
    report(60, DAY - MONTH)
    report(50, fall_reason="Recount", typos=[])
    assert report(percent, typos=[]).fall_reason == reason


def test_verified_report_is_not_replaced(typo, report, supervisor):
    services.verify_entry(entry=typo, by=supervisor)
    with pytest.raises(ValidationError, match="decreased"):
        report(58)
    later = report(58, fall_reason="Recount")
    assert later.narrative == ""
    assert not later.evidence.exists()


def test_verifying_withdraws_the_others(typo, report, supervisor, plan):
    report(70)
    correction = report(58)
    services.verify_entry(entry=correction, by=supervisor)
    returns.return_verified(rows=[correction], reason="Wrong photo", by=supervisor)
    assert reported(plan) is None
    assert typo.verifications.get().undo_label == "Replaced"
    assert list(ProgressEntry.objects.to_correct()) == [correction]


def test_replaced_report_cannot_be_verified(typo, report, supervisor):
    report(58)
    with pytest.raises(ValidationError) as refusal:
        services.verify_entry(entry=typo, by=supervisor)
    assert refusal.value.code == "replaced"


def test_return_needs_a_choice(typo, report, supervisor):
    with pytest.raises(ValidationError) as refusal:
        services.return_entry(entry=report(58), by=supervisor, reason="No evidence")
    assert refusal.value.code == "earlier"


@pytest.mark.parametrize(("earlier", "percents"), [(Earlier.WITHDRAW, []), (Earlier.RESTORE, [70])])
def test_return_follows_the_choice(typo, report, supervisor, plan, earlier, percents):
    report(70)
    services.return_entry(entry=report(58), by=supervisor, reason="No evidence", earlier=earlier)
    assert [row.percent for row in waiting()] == percents
    assert reported(plan) == max(percents, default=None)


def test_withdrawing_the_correction_restores_the_first(typo, report, facilitator):
    returns.withdraw_report(row=report(58), reason="Wrong row", by=facilitator)
    assert waiting() == [typo]


def test_stored_report_behind_a_verified_one_is_replaced(typo, activity):
    build.entry(activity, 58, as_of=DAY, verified=58)
    assert waiting() == []


def test_inherited_evidence_is_edited_with_its_twin(typo, report, facilitator):
    copy = report(58).evidence.get()
    set_photo(evidence=copy, thumbnail=copy.file, by=facilitator)
    services.describe_evidence(evidence=copy, by=facilitator, caption="Hall", is_public=False)
    assert (
        list(Evidence.objects.values_list("caption", "is_public", "thumbnail")) == [("Hall", False, copy.file_id)] * 2
    )


def test_verified_twin_locks_the_evidence(typo, report, facilitator, supervisor):
    services.verify_entry(entry=report(58), by=supervisor)
    with pytest.raises(ValidationError, match="cannot be changed"):
        services.describe_evidence(evidence=typo.evidence.get(), by=facilitator, caption="Sheet", is_public=False)


def test_reading_inherits_note_and_evidence(read):
    read(850, note="Counted at the gate", files=[attachment()])
    correction = read(580)
    assert waiting(IndicatorReading) == [correction]
    assert correction.note == "Counted at the gate"
    assert correction.evidence.get().caption == "Sheet"


def test_automatic_count_is_not_inherited(read):
    read(850, note="Counted automatically", files=[attachment()], is_automatic=True)
    correction = read(580)
    assert correction.note == ""
    assert not correction.evidence.exists()


@pytest.mark.parametrize(("is_automatic", "note"), [(None, ""), (False, "Typed")])
def test_stored_reading_of_a_count_may_be_automatic(plan, facilitator, is_automatic, note):
    indicator = build.indicator(plan, measure="jobs")
    build.reading(indicator, 850, as_of=DAY, note="Typed", is_automatic=is_automatic)
    assert services.record_reading(indicator=indicator, as_of=DAY, value=580, by=facilitator).note == note


def test_verifying_a_reading_withdraws_the_other(read, supervisor):
    first = read(850)
    services.verify_reading(reading=read(580), by=supervisor)
    assert first.verifications.get().is_replacement
