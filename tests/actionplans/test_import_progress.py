"""Importing progress, verifying it together and undoing it."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import translation

from actionplans import services
from actionplans.models import ActionPlan, Activity, MonthLock, ProgressEntry, Verification
from actionplans.services.undoing import undo_plans
from editions.domain.document.records import Records
from filing.models import StateChange
from spreadsheets.importing.rows import FOR_ALL
from tests.actionplans import build_plans
from tests.actionplans.progress_files import (
    HEADS,
    answer,
    boxes,
    confirm,
    import_url,
    real_falls,
    review_url,
    send,
    tick_all,
    undo,
    undo_page,
    upload,
)
from tests.filing.sending import downloaded, saved
from tests.simulation.browser import Browser
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "plan")]
DAY = dt.date(2024, 9, 21)
ROWS = [HEADS, ["Market", "Survey", 40], ["", "Fair", 20]]
WRITE = ("act", "write")
PUBLIC = "/en/progress/1403/plans/1/history/"


@pytest.fixture(scope="module")
def running(shared):
    by, year = build.user(), build_plans.planning_year()
    market, brand = (build.plan(year=year, title=title, weight=50) for title in ("Market", "Brand"))
    for title in ("Survey", "Fair", "Visit", "Visit"):
        build.activity(market, weight=25, title=title)
    build.activity(brand, title="Survey")
    build_plans.decide(year, (market, "approve", {}), (brand, "approve", {}), by=by)
    services.approve_year(year=year, by=by)
    services.start_year(year=year, by=by)
    return market


@pytest.fixture
def clerk(facilitator):
    return Browser(facilitator, lambda: None)


@pytest.fixture
def reviewer(supervisor):
    return Browser(supervisor, lambda: None)


@pytest.fixture
def survey(plan):
    return plan.activities.get(number=1)


@pytest.fixture
def batch(clerk):
    return confirm(upload(clerk, ROWS))


def reported():
    return [(entry.activity.key[5:], entry.percent) for entry in ProgressEntry.objects.counting().order_by("pk")]


def verified():
    return list(ProgressEntry.objects.verified().order_by("pk").values_list("verified_percent", flat=True))


def api_entry(browser):
    return browser.open("/api/v1/entries/1403/1/1/2024-09-21/1").json()


def test_rows_become_ordinary_reports(clerk, facilitator):
    heads = ["عنوان برنامه", "شرح فعالیت", "وضعیت", "پیشرفت برنامه‌ای", "درصد پیشرفت"]
    rows = [["Market", "Survey", "جاری", 90, "۴۰٪"], ["", "Fair", "جاری", 90, ""], ["Brand", "Survey", "", 90, 0]]
    confirm(upload(clerk, [heads, *rows], column="درصد پیشرفت"))
    assert reported() == [("1/1", 40), ("2/1", 0)]
    assert set(ProgressEntry.objects.waiting().values_list("as_of", "recorded_by")) == {(DAY, facilitator.pk)}


def test_column_is_asked_with_its_values(clerk):
    page = send(clerk, [[*HEADS, "Total"], ["Market", "Survey", 10, 100], ["", "Fair", 10, 60]])
    assert "Total: 100, 60" in page.text
    assert answer(page, {}).find_form(button=WRITE) is None


def test_matched_column_holds_for_one_file(clerk):
    rows = [[*HEADS, "Total"], ["Market", "Survey", 10, 100]]
    matching = upload(clerk, rows).form(button=WRITE).submit({"act": "match"})
    confirm(answer(matching, {"column-0-2": "", "column-0-3": "progress"}))
    assert reported() == [("1/1", 100)]
    assert "Which column" in send(clerk, rows).text


def test_right_file_corrects_a_wrong_one(clerk, batch):
    confirm(upload(clerk, [HEADS, ["Market", "Survey", 100], ["", "Fair", 100]]))
    preview = answer(upload(clerk, ROWS), {f"value-row_corrected{FOR_ALL}": "record"})
    assert preview.tree.xpath("//dl[@class='figs']//dd/text()")[:2] == ["25.0%", "7.5%"]
    confirm(preview)
    assert reported()[4:] == [("1/1", 40), ("1/2", 20)]
    assert ProgressEntry.objects.waiting().count() == 2


def test_added_text_is_a_new_report(clerk, batch):
    page = upload(clerk, [[*HEADS, "Obstacle"], [*ROWS[1], "No budget"], ROWS[2]])
    assert len(confirm(page, tick_all(page)).created) == 1
    assert upload(clerk, ROWS).find_form(button=WRITE) is None


def test_doubtful_heading_of_work_done_is_asked(clerk, survey):
    page = send(clerk, [[*HEADS, "شرح اقدامات"], [*ROWS[1], "Asked twenty firms about their sales"]])
    page = answer(page, {"column-0-3": "narrative"})
    page = answer(page, {page.tree.xpath("//select[starts-with(@name, 'value-file_column')]/@name")[0]: "2"})
    confirm(page)
    assert survey.entries.get().narrative == "Asked twenty firms about their sales"


def test_summary_counts_only_if_approved(clerk):
    rows = [["1", "Market", 9], ["1-1", "Phase", 50], ["1-1-1", "Fair", 20], ["1-1-1-1", "Survey", 40]]
    page = upload(clerk, [["No", "Activity", "Progress"], *rows])
    confirm(answer(page, {page.tree.xpath("//select[option/@value='total']/@name")[0]: "plan"}))
    assert reported() == [("1/2", 20), ("1/1", 40)]


def test_audit_log_names_each_report(clerk, survey):
    build.entry(survey, 10, as_of=DAY)
    confirm(upload(clerk, ROWS))
    keys = StateChange.objects.filter(model="actionplans.progressentry").values_list("object_key", flat=True)
    assert sorted(keys) == ["1403/1/1@2024-09-21#2", "1403/1/2@2024-09-21#1"]


def test_same_upload_adds_nothing(clerk, batch, survey, supervisor):
    services.return_entry(entry=survey.entries.get(), by=supervisor, reason="Unclear")
    assert upload(clerk, ROWS).find_form(button=WRITE) is None
    page = upload(clerk, [[*HEADS, "What was done"], ["Market", "Survey", 40, "Asked 20 firms"]])
    confirm(page, tick_all(page))
    assert survey.entries.counting().get().narrative == "Asked 20 firms"


def test_monthly_sheet_round_trips(clerk, batch, case):
    for prefix in ("", "/en"):
        with case(language=prefix):
            book = downloaded(clerk.client, f"{prefix}/admin/actionplans/progress/import/1403/blank/")
            assert [cell.value for cell in book.active[2]][:7] == [1403, 1, "Market", 1, "Survey", 40, None]
            book.active["G5"] = 62.5
            book.active.delete_rows(4)
            confirm(send(clerk, saved(book), "1403/07/30"))
            assert reported()[2:] == [("1/4", Decimal("62.5"))]


def test_equal_titles_are_asked_about(clerk, plan):
    page = upload(clerk, [HEADS, ["Market", "Visit", ""], ["Market", "Visit", 30]])
    confirm(answer(page, {"meaning-0": plan.activities.get(number=3).pk}))
    assert reported() == [("1/3", 30)]


def test_unclear_references_are_asked(clerk, plan):
    page = upload(clerk, [HEADS, ["Bazaar", "Visit", 30], ["Bazaar", "Exhibition", 50], ["Unknown", "Other", ""]])
    page = answer(page, {"meaning-0": plan.pk})
    ids = dict(plan.activities.values_list("number", "pk"))
    confirm(answer(page, {"meaning-0": ids[4], "meaning-1": ids[2]}))
    assert reported() == [("1/4", 30), ("1/2", 50)]


def test_plan_row_reports_its_only_activity(clerk):
    page = upload(clerk, [["Plan", "Progress"], ["Market", 30], ["Brand", 50]])
    assert "Row 2: The row names no activity" in page.text
    confirm(page)
    assert reported() == [("2/1", 50)]


def test_each_word_is_asked_once(clerk):
    rows = [["Plan", "Activity", "Status"], ["Market", "Survey", "Under way"], ["Market", "Fair", "under way"]]
    confirm(answer(upload(clerk, rows), {"meaning-0": 50}))
    assert reported() == [("1/1", 50), ("1/2", 50)]
    assert "Under way" in clerk.open(PUBLIC).text
    preview = upload(clerk, rows, "1403/07/30")
    assert "“Under way” counts as 50%." in preview.text
    confirm(answer(preview, {"meaning-0": 60}))
    assert reported()[2:] == [("1/1", 60), ("1/2", 60)]


def test_edited_word_needs_a_new_preview(clerk):
    preview = answer(upload(clerk, [HEADS, ["Market", "Survey", "Begun"]]), {"meaning-0": 25})

    second = preview.form(button=("act", "write")).submit({"meaning-0": 60, "act": "write"})
    assert "the preview has changed" in second.source
    assert reported() == []

    confirm(second)
    assert reported() == [("1/1", 60)]


def test_word_reaches_api_and_annual_report(clerk, plan):
    confirm(answer(upload(clerk, [HEADS, ["Market", "Survey", "Begun"]]), {"meaning-0": 25}))
    assert api_entry(clerk)["progress_word"] == "Begun"
    assert Records(plan.year, DAY).entry_rows()[0]["progress_word"] == "Begun"


def test_undo_forgets_the_words(clerk):
    rows = [HEADS, ["Market", "Survey", "Begun"]]
    undo(clerk, confirm(answer(upload(clerk, rows), {"meaning-0": 25})))
    assert "What do they mean?" in upload(clerk, rows).text


def test_fractions_are_asked_about(clerk):
    page = upload(clerk, [HEADS, ["Market", "Survey", 0.4], ["Market", "Fair", 1]])
    confirm(answer(page, {"value-file_scale_0": "fractions"}))
    assert reported() == [("1/1", 40), ("1/2", 100)]


def test_bad_cells_refuse_the_file(clerk, case):
    number = "between 0 and 100"
    for cell, error in {
        101: number,
        -1: number,
        "40-50": number,
        "#REF!": "error",
        "so " * 50: "a few words",
        21: "An earlier row",
    }.items():
        with case(cell=cell), translation.override("en"):
            page = upload(clerk, [*ROWS, ["Market", "Fair", cell]])
            assert page.status == 422
            assert error in page.text


def test_wrong_date_keeps_the_file(clerk, plan, staff):
    MonthLock.objects.create(year=plan.year, month=1, by=staff)
    page = upload(clerk, ROWS, "soon")
    for day, error in {"1410/01/01": "future", "1402/01/01": "outside", "1403/01/20": "closed"}.items():
        page = answer(page, {"value-as_of": day})
        assert error in page.text
    confirm(answer(page, {"value-as_of": "1403/06/31"}))
    assert len(reported()) == 2


def test_decrease_needs_a_reason(clerk, survey, case):
    for percent, days, fall in ((50, -9, "from 50% to 40%"), (0, 9, "from 40% to 0%")):
        with case(fall=fall), translation.override("en"):
            build.entry(survey, percent, as_of=DAY + dt.timedelta(days))
            page = upload(clerk, ROWS)
            assert fall in page.text
            confirm(page, real_falls(page) | {boxes(page, "fall_reason")[0]: "Recounted"})
            assert survey.entries.get(as_of=DAY).fall_reason == "Recounted"


def test_work_not_in_force_is_skipped(clerk, plan, staff):
    build.activity(plan, title="Draft")
    build_plans.decide(plan.year, (ActionPlan.objects.get(number=2), "stop", {}), by=staff)
    confirm(upload(clerk, [*ROWS, ["Market", "Draft", 10], ["Brand", "Survey", 10]]))
    assert reported() == [("1/1", 40), ("1/2", 20)]


def test_service_checks_again(batch, survey, plan, staff):
    def record(percent, activity=survey, day=DAY):
        entries = [ProgressEntry(activity=activity, percent=percent)]
        return services.record_entries(year=plan.year, as_of=day, entries=entries, by=staff, typos={activity.pk: []})

    assert record(40) == []
    with pytest.raises(ValidationError, match="decreased"):
        record(30, day=DAY + dt.timedelta(days=1))
    with pytest.raises(ValidationError, match="not in the version"):
        record(50, activity=build.activity(plan))
    with pytest.raises(ValidationError, match="outside"):
        record(50, day=plan.year.end + dt.timedelta(1))


def test_closed_year_takes_no_import(clerk, plan, staff):
    preview = upload(clerk, ROWS)
    services.close_year(year=plan.year, by=staff)
    assert preview.form(button=WRITE).submit({"act": "write"}).status == 422
    assert clerk.open(import_url()).find_form("file") is None


def test_unticked_rows_keep_waiting(reviewer, batch, survey):
    other = build.entry(survey, 90, as_of=DAY + dt.timedelta(1))
    assert review_url(batch) in reviewer.open(reverse("admin:actionplans_verify_desk")).links
    form = reviewer.open(review_url(batch)).form("entry")
    assert form.submit({"entry": None}).status == 422
    form.submit({"entry": [batch.created[1], other.pk]}, twice=True)
    assert verified() == [20]
    assert Verification.objects.count() == 1


def test_corrected_row_starts_unticked(reviewer, batch, survey):
    build.entry(survey, 45, as_of=DAY)
    reviewer.open(review_url(batch)).form("entry").submit()
    assert verified() == [20]


def test_review_keeps_another_verdict(reviewer, batch, survey):
    form = reviewer.open(review_url(batch)).form("entry")
    services.return_entry(entry=survey.entries.get(), by=build.user(), reason="Unclear")
    assert "already been reviewed" in form.submit().source
    assert verified() == [20]


def test_nobody_verifies_own_import(clerk, batch, facilitator, supervisor):
    facilitator.groups.add(*supervisor.groups.all())
    assert clerk.open(review_url(batch)).find_form("entry") is None
    assert clerk.post(review_url(batch), {"entry": batch.created}).status == 422
    assert verified() == []


def test_late_review_completes_the_plan(clerk, reviewer, plan, staff):
    batch = confirm(upload(clerk, [HEADS, ["Brand", "Survey", 100]]))
    services.close_year(year=plan.year, by=staff)
    reviewer.open(review_url(batch)).form("entry").submit()
    assert ActionPlan.objects.get(number=2).state == "completed"


def test_undo_asks_for_no_correction(clerk, batch, survey, supervisor):
    services.return_entry(entry=survey.entries.get(), by=supervisor, reason="Unclear")
    undo(clerk, batch)
    assert reported() == []
    assert not Activity.objects.returned().exists()
    assert Activity.objects.silent(as_of=DAY).count() == 5
    assert "Wrong file" not in clerk.open(reverse("admin:actionplans_progress_desk")).text
    assert "Import undone" in clerk.open(PUBLIC).text
    assert api_entry(clerk)["import_undone"]
    confirm(upload(clerk, ROWS))
    assert len(reported()) == 2


def test_undo_restores_an_earlier_return(clerk, survey):
    build.entry(survey, 10, returned="Unclear")
    undo(clerk, confirm(upload(clerk, ROWS)))
    assert list(Activity.objects.returned()) == [survey]


def test_undo_blocks_no_revocation(clerk, batch, plan, staff):
    undo(clerk, batch)
    for _step in ("start", "approval"):
        services.take_back_step(year=plan.year, by=staff, why="Wrong plans")
    undo_plans(plan.approved_by, staff, "Wrong plans")
    assert not ActionPlan.objects.approved().exists()


def test_undone_report_cannot_be_verified(clerk, batch, survey, supervisor):
    undo(clerk, batch)
    with pytest.raises(ValidationError, match="undone"):
        services.verify_entry(entry=survey.entries.get(), by=supervisor)


def test_verification_prevents_undo(clerk, batch, survey, supervisor):
    services.verify_entry(entry=survey.entries.get(), by=supervisor)
    page = undo_page(clerk, batch)
    assert "The supervisor has verified" in page.text
    assert page.find_form("reason") is None


def test_ended_year_needs_no_obstacle(clerk, survey):
    field = f"a{survey.pk}-percent"
    page = clerk.open(reverse("admin:actionplans_actionplan_progress", args=[survey.plan_id]))
    assert "Both are required" not in page.text
    page.form(field).submit({field: 5, "act": "save"})
    assert reported() == [("1/1", 5)]


def test_imported_delay_is_not_flagged(clerk, reviewer, time_machine):
    time_machine.move_to(DAY + dt.timedelta(5))
    confirm(upload(clerk, ROWS))
    assert "no corrective action" not in reviewer.open(reverse("admin:actionplans_verify_desk")).text


def test_unknown_column_may_hold_the_activities(clerk):
    page = send(clerk, [["Plan", "Operation", "Progress"], ["Market", "Survey", 40]])
    [column] = page.tree.xpath("//select[starts-with(@name, 'value-file_column')]/@name")
    confirm(answer(page, {"column-0-1": "activity", column: "2"}))

    assert [percent for _key, percent in reported()] == [40]
