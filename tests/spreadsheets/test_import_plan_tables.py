"""Tables of plans as offices write them: periods in words, work over several years, progress beside the plan."""

import pytest

from actionplans.models import ActionPlan, Activity, Indicator
from tests.spreadsheets.answering import settle
from tests.spreadsheets.importers import TVTO, Wizard, drafts
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.workbooks import Page

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
WHOLE_YEAR = "01/01-12/29"


def upload(client, *lines, merged=()):
    return Wizard(client, "plans", Page([[cell or None for cell in line.split("|")] for line in lines], merged=merged))


def upload_periods(client, *texts):
    return upload(client, "Plan|Activity|Period", *(f"Market|Task {at}|{text}" for at, text in enumerate(texts)))


def periods(wizard):
    return [f"{start}-{finish}".replace("1404/", "") for *_titles, start, finish in wizard.accept()]


def column(name):
    return list(Activity.objects.filter(plan__year__year=1404).order_by("pk").values_list(name, flat=True))


def test_equal_periods_are_asked_once(desk):
    wizard = upload_periods(desk, "ماهانه", "پس از تأمین اعتبار", "ماهانه")
    monthly, later = wizard.questions
    assert wizard.selected == ["", ""]
    wizard.press("answer", {monthly: "year", later.replace("value-", "other-"): "از مهر"})

    assert "Rows 2, 4: “ماهانه” is read as: the whole year." in wizard.items("notes")
    assert periods(wizard) == [WHOLE_YEAR, "07/01-12/29", WHOLE_YEAR]


def test_impossible_date_has_no_default(desk):
    wizard = upload_periods(desk, "1404/07/31").choose()
    [box] = (name.replace("value-", "other-") for name in wizard.questions)

    assert wizard.press("match", {box: "soon"}).form("answer").fields[box] == "soon"
    assert periods(wizard.press("answer", {box: "1404/07/30"})) == ["07/30-07/30"]


def test_date_order_is_asked_once(desk):
    wizard = upload_periods(desk, "4/15/2025 - 5/6/2025", "6/30/2025", "45762")

    assert periods(wizard.choose("month")) == ["01/26-02/16", "04/09-04/09", "01/26-01/26"]


def test_open_ends_are_stated(desk):
    wizard = upload_periods(desk, "تا پایان آذر", "از مهر", "سال ۱۴۰۴", "تا ۱۴۰۶")

    places = [text.partition(":")[0] for text in wizard.items("notes") if text.startswith("Row")]
    assert places == ["Row 4", "Rows 2, 5", "Row 3", "Row 5"]
    assert periods(wizard) == ["01/01-09/30", "07/01-12/29", WHOLE_YEAR, WHOLE_YEAR]


def test_overlapping_work_is_cut(desk):
    wizard = upload(
        desk,
        "Plan|Plan weight|Activity|Start|Finish",
        "Lab|70|Study|1402/01/01|1403/02/01",
        "||Build|1403/07/01|1405/06/31",
        "||Equip|1403/10/01|1404/03/31",
        "Export|30|Travel|1405/02/01|1405/03/01",
    )

    assert [text[:5] for text in wizard.items("skipped")] == ["Row 2", "Row 5"]
    assert periods(wizard) == [WHOLE_YEAR, "01/01-03/31"]
    assert drafts() == [("Lab", 70)]


def test_doubtful_year_is_asked(desk, case):
    for year, expected in (("1404", ["01/01-01/31"]), ("1403", ["04/01-04/31", "07/01-07/30", "10/01-12/29"])):
        with case(year=year):
            wizard = upload_periods(desk, "تیر ۱۴۰۳", "مهر ۱۴۰۳", "دی تا فروردین ۱۴۰۴")
            assert periods(wizard.choose(year)) == expected


def test_one_dated_row_moves_nothing_unasked(desk):
    wizard = upload_periods(desk, "تیر", "مهر", "فروردین ۱۴۰۵")

    assert periods(wizard.choose("1404")) == ["04/01-04/31", "07/01-07/30"]


def test_quarters_with_planned_and_actual(desk, case):
    for pair in ("پیش‌بینی|وضعیت", "برنامه|عملکرد"):
        for upper, lower in (("|", "برنامه|فعالیت"), ("برنامه|فعالیت", "|")):
            for merged in (["C1:D1", "E1:F1"], []):
                with case(pair=pair, upper=upper, merged=merged):
                    lines = f"{upper}|بهار||تابستان|", f"{lower}|{pair}|{pair}", "بازار|الف|×||0%|×", "بازار|ب|||×|"
                    assert periods(upload(desk, *lines, merged=merged)) == ["01/01-03/31", "04/01-06/31"]


def test_other_percentages_are_not_weights(desk, case):
    for group, weights in (("پیشرفت", [50, 50]), ("جذب منابع", [50, 50]), ("ضریب", [80, 20])):
        with case(group=group):
            lines = f"برنامه|فعالیت|{group}|", "||درصد|ملاحظات", "بازار|الف|80|", "بازار|ب|20|"
            upload(desk, *lines, merged=["A1:A2", "B1:B2", "C1:D1"]).accept()
            assert column("weight") == weights


def test_indicator_in_words_is_done_when(desk):
    rows = "Market||Happy firms|", "|Print|Published|", "||Sent out|", "|Train|Courses|at least 3", "|Sell|Deals|12"
    wizard = upload(desk, "Plan|Activity|KPI|هدف کمی", *rows).press("answer", {"value-indicator_unit": "deals"})
    settle(wizard, direction="up")

    assert "Happy firms" in wizard.items("skipped")[0]
    wizard.accept()
    assert column("done_when") == ["Published\nSent out", "Courses: at least 3", ""]
    assert list(Indicator.objects.filter(plan__year__year=1404).values_list("target", "unit")) == [(12, "deals")]


def test_responsible_varies_within_a_plan(desk, case):
    for second, names, lead in (("Sara", [TVTO, "Sara"], None), (TVTO, ["", ""], TVTO)):
        with case(second=second):
            upload(desk, "Plan|Activity|مسئول", f"Market|Print|{TVTO}", f"|Sell|{second}").accept()
            assert column("responsible") == names
            assert column("plan__lead__name") == [lead, lead]


def test_long_and_repeated_titles_are_whole(desk):
    plan, activity = "p" * 500, "a" * 500
    wizard = upload(desk, "Activity|Period", plan, activity, activity, merged=["A2:B2"])

    assert "Row 4: The same title" in wizard.text()
    assert [row[:2] for row in wizard.accept()] == [(plan, activity)] * 2
    assert ActionPlan.objects.get(title=plan).pillar == ""


def test_dated_plan_is_its_own_activity(desk):
    wizard = upload(desk, "Project|Weight|Period", "Fair|70|Mehr", "Lab|30|")

    assert wizard.accept() == [
        ("Fair", "Fair", 100, "1404/07/01", "1404/07/30"),
        ("Lab", "Lab", 100, "1404/01/01", "1404/12/29"),
    ]
    assert drafts() == [("Fair", 70), ("Lab", 30)]


def test_activities_alone_ask_for_plan(desk):
    upload(desk, "Task|Period", "Fair|Mehr", "Lab|Aban").press("answer", {"value-one_plan": "Market"}).accept()

    assert column("plan__title") == ["Market", "Market"]


def test_unmarked_months_are_asked_about(desk):
    rows = [["Plan", "Activity", "مهر", "آبان"], ["Market", "Fair"], ["Market", "Stand", "*"]]
    (problem,) = settle(Wizard(desk, "plans", rows), unmarked="coloured").problems

    assert problem[0] == 2
    assert "Cell colours are not read" in problem[2]
    assert periods(settle(Wizard(desk, "plans", rows), unmarked="undated")) == [WHOLE_YEAR, "07/01-07/30"]
