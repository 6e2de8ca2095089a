"""An office's list of a course also has absentees, counts, other people's numbers and other spellings."""

import pytest

from tests.members import build_firms
from tests.spreadsheets.workbooks import Page, as_xlsx
from tests.trainings import build_trainings
from tests.trainings.course_lists import ALI, EMAIL, MOBILE, SARA, Upload, entry, listed, row

pytestmark = pytest.mark.usefixtures("english", "cluster")
TEMPLATE = ["Full name", "E-mail or mobile number", "Tracking code or national ID of the firm"]


@pytest.fixture
def course():
    return build_trainings.course()


def names(course):
    return [name for name, *_details in listed(course)]


def test_each_status_is_asked_once(staff_client, course):
    rows = [[ALI, "ثبت‌نام", ""], ["Omid", "انصراف", "no address"], ["Mina", "انصراف", ""], [SARA, "ثبت‌نام", ""]]
    upload = Upload(staff_client, course, *rows, heads=["نام", "وضعیت", "ایمیل"])
    assert upload.selected == ["", ""]

    upload.choose("import", "skip")

    assert "Rows 3, 4: “وضعیت” says “انصراف”" in upload.text()
    upload.write()
    assert names(course) == [ALI, SARA]


@pytest.mark.parametrize(
    ("head", "present", "absent"), [("نتیجه", "قبول", "غایب"), ("توضیحات", "", "نیامد"), ("حضور", "✓", "")]
)
def test_status_may_have_any_heading(staff_client, course, head, present, absent):
    upload = Upload(staff_client, course, ["Omid", absent], [ALI, present], heads=["نام", head])
    assert upload.form("write") is None
    upload.press("answer", {"column-0-1": "state_of_enrolment"})
    answers = {name: "import" for name in upload.questions if "remark" in name}
    statuses = [name for name in upload.questions if name not in answers]
    upload.press("answer", answers | dict(zip(statuses, ["skip", "import"], strict=True))).write()
    assert names(course) == [ALI]


def test_subheading_is_a_status(staff_client, course):
    page = Page([["نام", "موبایل"], [ALI, MOBILE], ["غایبان", None], [SARA, "09161110000"]], merged=["A3:B3"])
    Upload(staff_client, course, content=as_xlsx(page)).choose("skip").write()
    assert names(course) == [ALI]


def test_sheets_name_is_a_status(staff_client, course):
    content = as_xlsx(Page([["نام"], [ALI]], "حاضران"), Page([["نام"], [SARA]], "انصرافی‌ها"))
    Upload(staff_client, course, content=content).choose("import", "", "skip").write()
    assert names(course) == [ALI]


@pytest.mark.parametrize(("text", "answer"), [("تعداد کل: ۲ نفر", "skip"), ("Omid Tak", "import")])
def test_odd_last_row_is_asked_about(staff_client, course, text, answer):
    upload = Upload(staff_client, course, row(contact=MOBILE), row(SARA, EMAIL), row(text))
    upload.choose(answer).write()
    assert (text in names(course)) == (answer == "import")


@pytest.mark.parametrize(("text", "is_asked"), [(SARA, False), ("Number of people: 1", True)])
def test_template_needs_only_a_name(staff_client, course, text, is_asked):
    upload = Upload(staff_client, course, [ALI, MOBILE, ""], [text, "", ""], heads=TEMPLATE)
    assert bool(upload.questions) == is_asked


def test_enrolled_person_is_no_remark(staff_client, course):
    entry(course, SARA)
    assert not Upload(staff_client, course, row(contact=MOBILE), row(SARA)).questions


def test_name_has_letters(staff_client, course):
    Upload(staff_client, course, row("0"), row()).write()
    assert names(course) == [ALI]


@pytest.mark.parametrize("head", ["موبایل (معرف)", "موبایل", "تلفن"])
def test_blank_is_not_filled_from_another_column(staff_client, course, head):
    rows = [[ALI, "", "09161110000"], [SARA, MOBILE, "09161110001"]]
    upload = Upload(staff_client, course, *rows, heads=["نام", "موبایل", head])
    upload.press("answer", {"column-0-2": ""}).write()
    assert listed(course) == [(ALI, "", "", None), (SARA, "", MOBILE, None)]


def test_landlines_are_not_asked_about(staff_client, course):
    Upload(staff_client, course, [ALI, MOBILE, "06132345678"], heads=["نام", "موبایل", "تلفن"]).write()
    assert listed(course) == [(ALI, "", MOBILE, None)]


@pytest.mark.parametrize(
    ("old", "new"), [("Mary O'Neil", "Mary O’Neil"), ("رضا کیان", "مهندس رضا کیان"), ("دکتر رضا کیان", "رضا کیان")]
)
def test_similar_name_is_asked_about(staff_client, course, case, old, new):
    with case(where="on the course"):
        known = entry(course, old)
        Upload(staff_client, course, row(new, EMAIL)).choose(known.learner_id).write()
        assert listed(course) == [(old, EMAIL, "", None)]
    with case(where="on another course"):
        known = entry(build_trainings.course(), old)
        Upload(staff_client, course, row(new)).choose(known.learner_id).write()
        assert course.enrolments.get().learner == known.learner
    with case(where="in the file"):
        Upload(staff_client, course, row(old), row(new)).choose("yes").write()
        assert names(course) == [old]


def test_colleagues_of_one_name_are_asked_about(staff_client, course):
    firm = build_firms.firm()
    Upload(staff_client, course, row(firm=firm.name), row(f"Dr {ALI}", firm=firm.name)).choose("yes").write()
    assert listed(course) == [(ALI, "", "", firm)]


def test_ended_course_asks_about_a_similar_name(staff_client):
    course = build_trainings.course("closed", days=(-9, -8))
    known = entry(course)
    Upload(staff_client, course, row(f"Dr {ALI}", EMAIL)).choose(known.learner_id).write()
    assert listed(course) == [(ALI, EMAIL, "", None)]


def test_questions_share_a_page(staff_client, course):
    firm = build_firms.firm("Negar Tile")
    known = entry(course)
    rows = [[f"Dr {ALI}", "قطعی", "Negar"], [SARA, "قطعی", "Negar"], ["دو نفر", "", ""]]
    upload = Upload(staff_client, course, *rows, heads=["نام", "وضعیت", "شرکت"])

    upload.choose("import", "", "skip", known.learner_id, firm.pk).write()

    assert listed(course) == [(ALI, "", "", firm), (SARA, "", "", firm)]
