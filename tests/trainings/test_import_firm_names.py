"""A course's list names each person's firm."""

import datetime as dt

import pytest

from members.services.leaving import leave_cluster
from members.services.merging import merge_firms
from persian.jalali import today
from tests.dues.build_dues import switch_on
from tests.members import build_firms
from tests.trainings import build_trainings
from tests.trainings.course_lists import ALI, EMAIL, SARA, Upload, entry, listed, row, undo
from trainings.models import Learner

pytestmark = pytest.mark.usefixtures("english", "cluster")


@pytest.fixture
def course():
    return build_trainings.course()


@pytest.fixture
def firm():
    return build_firms.firm("کاشی نگار", name_en="Negar Tile", active_since=build_firms.LONG_AGO)


@pytest.mark.parametrize("name", ["کاشی نگار", "شركت كاشي‌نگار (سهامی خاص)", "negar tile co."])
def test_whole_name_gives_the_firm(staff_client, course, firm, name):
    upload = Upload(staff_client, course, [1, ALI, name], heads=["ردیف", "نام و نام خانوادگی", "نام شرکت"])
    assert "representatives will see" in upload.text()
    upload.write()
    assert listed(course) == [(ALI, "", "", firm)]


@pytest.mark.parametrize("name", ["فرش نگار", "دانشجو", "***"])
def test_unknown_name_gives_no_firm(staff_client, course, firm, name):
    build_firms.firm()  # its English name is empty, as is the key of “***”
    upload = Upload(staff_client, course, row(firm=name))
    assert f"No member is named “{name}”" in upload.warnings
    assert "representatives will see" not in upload.text()
    upload.write()
    assert listed(course) == [(ALI, "", "", None)]


@pytest.mark.parametrize("name", ["نگار", "کاشی نکار", "کاشی نگاری", "کارگاه کاشی نگار", "Negar Tlie"])
@pytest.mark.parametrize("is_member", [True, False])
def test_similar_name_is_asked_about(staff_client, course, firm, name, is_member):
    upload = Upload(staff_client, course, row(firm=name))
    assert upload.selected == ["?"]
    upload.choose(firm.pk if is_member else "").write()
    assert listed(course) == [(ALI, "", "", firm if is_member else None)]


def test_shared_name_is_asked_about(staff_client, course, firm):
    other = build_firms.firm("شرکت کاشی نگار")
    Upload(staff_client, course, row(firm=firm.name)).choose(other.pk).write()
    assert listed(course) == [(ALI, "", "", other)]


def test_chosen_member_is_not_remembered(staff_client, course, firm):
    Upload(staff_client, course, row(firm="نگار")).choose(firm.pk).write()
    assert Upload(staff_client, course, row(SARA, firm="نگار")).questions


def test_applicant_is_no_member(staff_client, course, firm):
    build_firms.firm(firm.name, state="applied")
    Upload(staff_client, course, row(firm=firm.name)).write()
    assert listed(course) == [(ALI, "", "", firm)]


def test_firm_that_left_later_counts(staff_client, staff, firm):
    course = build_trainings.course("running", days=(-30,))
    leave_cluster(firm=firm, by=staff, left_on=today() - dt.timedelta(days=9))
    Upload(staff_client, course, row(firm=firm.name)).write()
    assert listed(course) == [(ALI, "", "", firm)]


def test_code_outranks_name(staff_client, course, firm):
    other = build_firms.firm()
    Upload(staff_client, course, row(firm=firm.name, code=other.tracking_code)).write()
    assert listed(course) == [(ALI, "", "", other)]


def test_firm_without_person_is_skipped(staff_client, course, firm):
    upload = Upload(staff_client, course, row(), row("", firm=firm.name))
    assert "Row 3: The row names a firm but no person." in upload.items("skipped")
    upload.write()
    assert listed(course) == [(ALI, "", "", None)]


def test_members_course_explains_its_refusal(staff_client):
    course = build_trainings.course(eligibility="members")
    upload = Upload(staff_client, course, row(firm="Student"))
    assert upload.problems[0] == (2, "Company", "No member is named “Student”, so no firm will be recorded.")


@pytest.mark.parametrize("fee", [0, 5_000_000])
def test_second_upload_adds_nobody(staff_client, firm, fee):
    switch_on()
    course = build_trainings.course(fee=fee)
    rows = [row(firm=firm.name), row(firm=build_firms.firm().name), row(SARA, firm="Student")]
    first = Upload(staff_client, course, *rows)
    (first.choose("firm") if fee else first).write()

    Upload(staff_client, course, *rows).write()

    assert len(listed(course)) == 3


@pytest.mark.parametrize("payer", ["firm", "person"])
def test_payer_of_a_recorded_fee_is_asked(staff_client, firm, payer):
    switch_on()
    course = build_trainings.course(fee=5_000_000)
    rows = [row(firm=firm.name), row(SARA, code=firm.tracking_code)]
    Upload(staff_client, course, *rows).choose(payer).write()
    Upload(staff_client, course, *rows).write()
    assert listed(course) == [(ALI, "", "", firm if payer == "firm" else None), (SARA, "", "", firm)]


def test_dropped_firm_identifies_nobody(staff_client, firm):
    switch_on()
    known = entry(build_trainings.course(), firm=firm, added_by_firm=firm).learner
    course = build_trainings.course(fee=5_000_000)
    Upload(staff_client, course, row(firm=firm.name)).choose("person").choose(str(known.pk)).write()
    assert course.enrolments.get().learner == known


@pytest.mark.parametrize("is_dues_on", [True, False])
def test_unrecorded_fee_takes_the_name(staff_client, firm, is_dues_on):
    if is_dues_on:
        switch_on()
    course = build_trainings.course(fee=5_000_000, records_fees=not is_dues_on)
    Upload(staff_client, course, row(firm=firm.name)).write()
    assert listed(course) == [(ALI, "", "", firm)]


@pytest.mark.parametrize("is_same", [True, False])
@pytest.mark.parametrize("contact", ["", EMAIL])
def test_namesake_elsewhere_is_asked_about(staff_client, course, firm, contact, is_same):
    known = entry(build_trainings.course()).learner
    details = row(contact=contact, firm=firm.name)

    Upload(staff_client, course, details).choose(str(known.pk) if is_same else "no").write()
    Upload(staff_client, course, details).write()

    assert listed(course) == [(ALI, contact, "", firm)]
    assert Learner.objects.count() == (1 if is_same else 2)


def test_different_namesakes_raise_no_question(staff_client, course, firm):
    earlier = build_trainings.course()
    entry(earlier, firm=build_firms.firm())
    entry(earlier, SARA, email="sara@example.org")
    Upload(staff_client, course, row(firm=firm.name), row(SARA, "nik@example.org")).write()
    assert Learner.objects.count() == 4


def test_known_learner_fits_one_row(staff_client, course):
    entry(build_trainings.course())
    Upload(staff_client, course, row(contact=EMAIL), row(contact="karimi@example.org")).choose("yes").write()
    assert listed(course) == [(ALI, EMAIL, "", None), (ALI, "karimi@example.org", "", None)]
    assert Learner.objects.count() == 2


@pytest.fixture
def duplicate(firm, staff):
    dropped = build_firms.firm("سرامیک دز")
    merge_firms(keep=firm, duplicate=dropped, by=staff)
    return dropped


@pytest.mark.parametrize(("has_name", "code"), [(True, ""), (True, "national_id"), (False, "tracking_code")])
def test_merged_record_gives_the_kept_firm(staff_client, course, firm, duplicate, has_name, code):
    cells = [ALI, duplicate.name if has_name else "", getattr(duplicate, code, "")]
    Upload(staff_client, course, cells, heads=["نام و نام خانوادگی", "نام شرکت", "National ID of the Firm"]).write()
    assert listed(course) == [(ALI, "", "", firm)]


def test_dropped_number_alone_is_asked_about(staff_client, course, firm, duplicate):
    heads = ["نام و نام خانوادگی", "National ID of the Firm"]
    upload = Upload(staff_client, course, [ALI, duplicate.national_id], heads=heads)
    assert upload.selected == ["?"]
    upload.choose(firm.pk).write()
    assert listed(course) == [(ALI, "", "", firm)]


@pytest.mark.parametrize(("answer", "is_non_member"), [("non-member", True), ("", False)])
def test_answer_says_who_is_no_member(staff_client, course, firm, answer, is_non_member):
    Upload(staff_client, course, row(firm="نگار")).choose(answer).write()

    assert course.enrolments.get().is_non_member == is_non_member


def test_fuller_list_marks_a_non_member_until_undone(staff_client, course, firm):
    Upload(staff_client, course, row(contact=EMAIL)).write()
    fuller = Upload(staff_client, course, row(contact=EMAIL, firm="نگار")).choose("non-member")

    fuller.write()
    assert course.enrolments.get().is_non_member

    undo(staff_client, course)
    assert not course.enrolments.get().is_non_member
