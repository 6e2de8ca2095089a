"""Payments and readings: no wrong number, unit or record, and no row dropped without a word."""

import datetime as dt
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from actionplans.models import Indicator, Payment
from filing.models import ListWord
from tests.actionplans import build_money
from tests.spreadsheets.importers import SATISFIED, SHARE, SKILLS, TOWNS, TRAINED, TVTO, Wizard, stored
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.sheets import text
from tests.spreadsheets.workbooks import WRITERS, Formatted, Page, as_xlsx, percent
from tests.support import build

__all__ = ["desk"]  # a fixture
pytestmark = pytest.mark.django_db
HEADS, IN_RIALS = ["برنامه", "تأمین‌کننده", "مبلغ", "تاریخ"], ["برنامه", "تأمین‌کننده", "مبلغ (ریال)", "تاریخ"]
DAY = "1403/10/05"
READINGS = ["شاخص", "مقدار", "تاریخ"]


def paid(amount, payer=TVTO, day=DAY):
    return [SKILLS, payer, amount, day]


def amounts(wizard):
    return [row[2] for row in wizard.accept()]


def test_a_number_under_plan_is_that_plan_and_never_a_database_key(desk, case):
    for head, cell in [
        ("برنامه", 7),
        ("برنامه", "برنامه ۷"),
        ("برنامه", "1403/7"),
        ("کد برنامه", "۷"),
        ("تعهد مالی", "برنامه ۷"),
    ]:
        with case(head=head, cell=cell):
            wizard = Wizard(desk, "payments", [[head, "مبلغ", "تاریخ"], [cell, 13_000_000, "1403/08/05"]])
            assert wizard.choose("1").accept() == [(7, "towns", 13_000_000, "1403/08/05")]


def test_a_number_under_commitment_is_neither_a_key_nor_a_plan(desk):
    wizard = Wizard(desk, "payments", [["تعهد مالی", "مبلغ (ریال)", "تاریخ"], [7, 13_000_000, DAY]]).choose()

    assert wizard.choose("103").accept() == [(3, "towns", 13_000_000, DAY)]


def test_a_reference_that_fits_two_commitments_is_asked_without_a_default_and_not_remembered(desk):
    rows = [["برنامه", "مبلغ (ریال)", "تاریخ"], [3, 13_000_000, DAY]]
    wizard = Wizard(desk, "payments", rows).choose()

    assert list(wizard.questions["meaning-0"].values())[:4] == ["?", "", "7", "103"]
    assert wizard.choose("103").accept() == [(3, "towns", 13_000_000, DAY)]
    assert (list(Wizard(desk, "payments", rows).questions), ListWord.objects.count()) == (["meaning-0"], 0)


def test_a_number_that_two_open_years_have_is_asked_unless_the_row_says_the_year(desk):
    plan = build_money.approved_plan(number=7, title="سال پیش", year=build.year(1402))
    build_money.approved_funding(2_000_000_000, plan=plan, pk=200)

    assert Wizard(desk, "payments", [["برنامه", "مبلغ (ریال)", "تاریخ"], [7, 13_000_000, DAY]]).questions
    wizard = Wizard(desk, "payments", [["سال", "برنامه", "مبلغ (ریال)", "تاریخ"], [1403, 7, 13_000_000, DAY]])
    assert wizard.accept() == [(7, "towns", 13_000_000, DAY)]


def test_a_number_that_the_year_of_the_payment_lacks_is_not_taken_for_an_earlier_plan(desk):
    wizard = Wizard(desk, "payments", [["برنامه", "مبلغ (ریال)", "تاریخ"], [7, 13_000_000, "1404/02/05"]])

    assert (list(wizard.questions), wizard.form("write")) == (["meaning-0"], None)


def test_the_unit_is_found_wherever_the_file_states_it(desk, case):
    millions, scaled = '#,##0.0 "میلیون ریال"', '#,##0.0,, "میلیون ریال"'
    files = {
        "title": [["صورت پرداخت‌های سال ۱۴۰۳"], ["(مبالغ به میلیون ریال)"], HEADS, paid(120), paid(45.5, TOWNS)],
        "footnote": [HEADS, paid(120), paid("۴۵/۵", TOWNS), ["* ارقام به میلیون ریال است."]],
        "heading": [[*HEADS[:2], "مبلغ به هزار تومان", "تاریخ"], paid("12,000"), paid(4550, TOWNS)],
        "full-width brackets": [[*HEADS[:2], "مبلغ（میلیون ریال）", "تاریخ"], paid(120), paid("４５．５", TOWNS)],
        "column": [[*HEADS, "واحد"], [*paid(12), "میلیون تومان"], [*paid(45_500, TOWNS), "هزار ریال"]],
        "points": [["به تومان"], HEADS, paid("12.000.000"), paid("4.550.000", TOWNS)],
        "typed": [HEADS, paid("۱۲ میلیون تومان"), paid("۴۵٬۵۰۰٬۰۰۰ ریال", TOWNS)],
        "typed scale": [["به میلیون ریال"], HEADS, paid("۱۲۰ میلیون"), paid("۴۵ میلیون و ۵۰۰ هزار", TOWNS)],
        "format": [HEADS, *(paid(Formatted(one, millions, f"{one} میلیون ریال")) for one in (120, 45.5))],
        "scaling format": [HEADS, *(paid(Formatted(n * 10**6, scaled, f"{n} میلیون ریال")) for n in (120, 45.5))],
    }
    for name, rows in files.items():
        for ending, write in WRITERS.items() if "format" in name else [("xlsx", as_xlsx)]:
            with case(unit=name, ending=ending):
                wizard = Wizard(desk, "payments", write(Page(rows)), f"a.{ending}")
                assert not wizard.questions
                assert {"۱۲۰٬۰۰۰٬۰۰۰", "۴۵٬۵۰۰٬۰۰۰", "۱۶۵٬۵۰۰٬۰۰۰"} <= set(wizard.text().split())
                assert name == "typed" or "ریال" in wizard.items("notes")[0]
                assert amounts(wizard) == [120_000_000, 45_500_000]


def test_a_unit_that_is_not_certain_is_asked_without_a_default(desk, case):
    files = {
        "none": [HEADS, paid(120)],
        "no currency": [["(ارقام به میلیون)"], HEADS, paid(120)],
        "abbreviated": [[*HEADS[:2], "مبلغ (م.ریال)", "تاریخ"], paid(120)],
        "contradicted": [["(مبالغ به میلیون ریال)"], IN_RIALS, paid(120)],
        "by the format": [["(مبالغ به میلیون ریال)"], HEADS, paid(Formatted(120, '0 "ریال"', ""))],
        "only an amount": [["سقف اعتبار: ۵۰۰ میلیون تومان"], HEADS, paid(120)],
        "an amount in words": [["سقف اعتبار: پانصد میلیون تومان"], HEADS, paid(120)],
    }
    for name, rows in files.items():
        with case(unit=name):
            wizard = Wizard(desk, "payments", rows).choose()
            assert wizard.form("write") is None
            wizard.choose("1000000")
            if "an amount" in name:  # the title is unfamiliar
                wizard.choose("import")
            assert amounts(wizard) == [120_000_000]


def test_rials_are_not_proposed_however_large_the_amounts_are(desk, case):
    for amount in (12_000_000, 1_500_000_000):  # in tomans the second would exceed its commitment
        with case(amount=amount):
            wizard = Wizard(desk, "payments", [HEADS, paid(amount)]).choose()
            assert wizard.form("write") is None
            assert amounts(wizard.choose("1")) == [amount]


def test_the_answer_about_bare_numbers_leaves_formatted_ones_their_unit(desk):
    rows = [HEADS, paid(Formatted(120, '0 "میلیون ریال"', "")), paid(45_500_000, TOWNS)]

    assert amounts(Wizard(desk, "payments", rows).choose("1")) == [120_000_000, 45_500_000]


def test_one_point_parts_thousands_of_rials(desk):
    assert amounts(Wizard(desk, "payments", [IN_RIALS, paid("250.000")]).choose("1")) == [250_000]


def test_what_cannot_be_converted_is_refused_at_its_row(desk, case):
    files = {
        "a decimal comma": [["به میلیون ریال"], HEADS, paid("45,5")],
        "dollars": [IN_RIALS, paid(Formatted(120, '"$"#,##0', ""))],
        "thousands or decimals": [["به میلیون ریال"], HEADS, paid("1.500")],
        "another unit in the row": [[*IN_RIALS, "واحد"], [*paid(120), "تومان"]],
        "one amount over two rows": Page([IN_RIALS, paid(12_000_000), paid(None, TOWNS)], merged=["C2:C3"]),
        "a unit that changes": [["به ریال"], HEADS, paid(12_000_000), ["ارقام به میلیون ریال"], paid(5)],
        "another unit in one format": [IN_RIALS, paid(12_000_000), paid(Formatted(500_000, '0 "تومان"', ""))],
    }
    for name, rows in files.items():
        with case(file=name):
            assert [head[:4] for _row, head, _why in Wizard(desk, "payments", rows).problems] == ["مبلغ"]


def test_bands_in_different_units_are_refused(desk):
    rows = [HEADS, ["دی (میلیون ریال)"], paid(12), ["بهمن (هزار ریال)"], paid(13_000)]
    wizard = Wizard(desk, "payments", Page(rows, merged=["A2:D2", "A4:D4"]))

    assert [row for row, _head, _why in wizard.problems] == [2, 4]


def test_fraction_of_a_rial_is_stated(desk):
    wizard = Wizard(desk, "payments", [IN_RIALS, paid(9_000_000.5)])

    assert "ردیف ۲: مبلغ به نزدیک‌ترین ریال گرد می‌شود." in wizard.items("notes")
    assert amounts(wizard) == [9_000_001]


WRONG_TOTAL = [IN_RIALS, paid(12_000_000), paid(30_000_000), ["جمع کل", None, 15_000_000]]


def test_outdated_total_is_asked_about(desk):
    wizard = Wizard(desk, "payments", WRONG_TOTAL)

    assert wizard.form("write") is None
    assert amounts(wizard.choose("rows")) == [12_000_000, 30_000_000]


def test_right_total_refuses_the_rows(desk):
    wizard = Wizard(desk, "payments", WRONG_TOTAL).choose("total")

    assert [row for row, _head, _why in wizard.problems] == [4]


def test_skipped_rows_explain_a_total(desk):
    wizard = Wizard(desk, "payments", WRONG_TOTAL).press("match").press("answer", {"skip-0": "3"})

    assert amounts(wizard) == [12_000_000]


def test_sheets_of_one_meaning_are_joined_and_all_others_are_named_or_asked(desk):
    pages = [
        Page([[*IN_RIALS, "شرح"], [*paid(12_000_000), "الف"]], "دی"),
        Page([[*IN_RIALS, "شرح", "شماره چک"], [*paid(13_000_000, day="1403/11/05"), "ب", "551"]], "بهمن"),
        Page([["برنامه", "مبلغ"], [SKILLS, 25_000_000]], "خلاصه"),
        Page([["راهنمای تکمیل"]], "راهنما"),
        Page([[], [7, 14_000_000]], "اعداد"),
        Page([IN_RIALS, paid(1)], "کهنه", is_visible=False),
    ]
    wizard = Wizard(desk, "payments", as_xlsx(*pages)).choose()
    assert "خلاصه" in wizard.text("//label")

    skipped = " ".join(wizard.choose("omit").choose("import").items("skipped"))
    assert [name for name in ("خلاصه", "راهنما", "اعداد", "کهنه", "شماره چک") if name not in skipped] == []
    assert amounts(wizard) == [12_000_000, 13_000_000]


def test_a_table_above_the_one_that_is_read_is_a_warning(desk):
    wizard = Wizard(desk, "payments", [IN_RIALS, paid(12_000_000), [], [*IN_RIALS, "شرح"], paid(13_000_000)])
    wizard.choose("import")

    assert [line[:6] for line in wizard.items("warnings")] == ["ردیف ۱"]
    assert amounts(wizard) == [13_000_000]


def test_a_merged_note_is_joined_with_each_rows_own(desk):
    rows = [[*IN_RIALS, "شرح", "شماره سند"], [*paid(12_000_000), "قسط", "الف"], [*paid(13_000_000), None, "ب"]]
    Wizard(desk, "payments", Page(rows, merged=["E2:E3"])).accept()

    assert list(Payment.objects.order_by("pk").values_list("note", flat=True)) == ["الف؛ قسط", "ب؛ قسط"]


def test_hidden_rows_are_asked_about_and_named(desk, case):
    page = Page([IN_RIALS, paid(12_000_000), paid(90_000_000), paid(30_000_000, TOWNS)], hidden=[3])
    for ending, write in WRITERS.items():
        for answer, card, expected in [("omit", "skipped", [12, 30]), ("include", "notes", [12, 90, 30])]:
            with case(ending=ending, answer=answer):
                wizard = Wizard(desk, "payments", write(page), f"a.{ending}").choose().choose(answer)
                assert [line[:6] for line in wizard.items(card) if line.startswith("ردیف")] == ["ردیف ۳"]
                assert amounts(wizard) == [one * 10**6 for one in expected]


def test_two_columns_that_fit_the_amount_are_a_question(desk):
    rows = [["برنامه", "مبلغ پرداختی (ریال)", "مبلغ واریزی (ریال)", "تاریخ"], [7, 13_000_000, 12_000_000, DAY]]
    wizard = Wizard(desk, "payments", rows).choose().choose("1")

    assert "مبلغ پرداختی" in wizard.items("skipped")[0]
    assert amounts(wizard) == [12_000_000]


def test_a_day_with_a_time_is_written_for_that_day(desk, case):
    for cell in (dt.datetime(2024, 12, 25, 10, 32), "1403/10/05 10:32", "۱۰:۳۲ - ۱۴۰۳/۱۰/۰۵", "2024-12-24T22:00:00Z"):
        with case(cell=cell):
            assert Wizard(desk, "payments", [IN_RIALS, paid(12_000_000, day=cell)]).accept()[0][3] == DAY


def test_a_comma_in_an_amount_without_quotation_marks_is_refused(desk):
    rows = [["برنامه", "تاریخ", "مبلغ (ریال)"], ["7", DAY, "12,000,000"]]

    assert [row for row, _head, _why in Wizard(desk, "payments", text(rows), "a.csv").problems] == [2]


def test_payments_that_are_there_already_are_named_and_leave_nothing_to_confirm(desk):
    Wizard(desk, "payments", [IN_RIALS, paid(12_000_000)]).accept()

    again = Wizard(desk, "payments", [IN_RIALS, paid(12_000_000)])

    assert ([line[:6] for line in again.items("skipped")], again.form("write")) == (["ردیف ۲"], None)


def test_readings_are_read_as_they_are_shown_or_typed(desk, case):
    cells = {"formatted": (percent(85), percent(27.5), 231), "typed": ("85%", "۲۷٫۵ درصد", "۲۳۱ نفر")}
    for name, values in cells.items():
        rows = [READINGS, *([*pair, "1403/11/30"] for pair in zip((SATISFIED, SHARE, TRAINED), values, strict=True))]
        for ending, write in WRITERS.items():
            with case(cells=name, ending=ending):
                wizard = Wizard(desk, "readings", write(Page(rows)), f"a.{ending}")
                assert wizard.items("warnings") == []
                assert wizard.accept() == [(SATISFIED, 85), (SHARE, Decimal("27.5")), (TRAINED, 231)]


def test_a_reading_in_another_unit_is_converted_refused_or_asked_about(desk):
    wizard = Wizard(desk, "readings", [READINGS, ["فروش", "۰٫۳ میلیارد تومان", DAY], [SATISFIED, 0.85, DAY]])

    wizard.choose("right")
    assert wizard.accept() == [("فروش", 3000), (SATISFIED, Decimal("0.85"))]
    assert [row for row, *_rest in Wizard(desk, "readings", [READINGS, [TRAINED, percent(77), DAY]]).problems] == [2]


def test_an_indicator_that_is_called_a_sum_is_no_total(desk):
    build.indicator(Indicator.objects.get(title=TRAINED).plan, title="مجموع فراگیران")
    wizard = Wizard(desk, "readings", [READINGS[:2], ["مجموع فراگیران", 90], ["جمع", 90]])

    assert wizard.press("answer", {"value-as_of": DAY}).accept() == [("مجموع فراگیران", 90)]


def test_a_number_under_indicator_counts_within_its_plan_only(desk):
    assert Wizard(desk, "readings", [READINGS, [1, 85, DAY]]).questions
    assert Wizard(desk, "readings", [["برنامه", *READINGS], [7, 1, 900, DAY]]).accept() == [("فروش", 900)]


PREVIEWS = {
    "payments": [IN_RIALS, paid(12_000_000)],
    "readings": [READINGS, [TRAINED, 231, DAY]],
    "plans": [["برنامه", "فعالیت"], ["الف", "ب"]],
    "seats": [["نام", "نقش", "از", "حق رأی"], ["سارا کریمی", "رئیس", DAY, "بله"]],
    "people": [["نام", "موبایل"], ["سارا کریمی", "09161112233"]],
    "purchases": [["شماره نیاز", "عنوان", "خریدار", "مهلت"], ["1105001234000123", "رایانه", "اداره", "1405/10/20"]],
}


def test_no_preview_writes_or_locks_a_row(desk, case):
    for importer, rows in PREVIEWS.items():
        with case(importer=importer):
            with CaptureQueriesContext(connection) as queries:
                wizard = Wizard(desk, importer, rows)
            sql = [query["sql"] for query in queries if "django_session" not in query["sql"]]
            assert sql
            assert [one for one in sql if one.startswith(("INSERT", "UPDATE", "DELETE")) or "FOR UPDATE" in one] == []
            assert (stored(importer), len(wizard.accept())) == ([], 1)


def test_what_writing_would_refuse_is_refused_by_the_preview(desk, case):
    seats, purchases = PREVIEWS["seats"], PREVIEWS["purchases"]
    files = [
        ("payments", [IN_RIALS, paid(1_500_000_000), paid(600_000_000)]),
        ("readings", [*PREVIEWS["readings"], [SATISFIED, 85, "1402/10/05"]]),
        ("seats", [*seats, ["رضا احمدی", "رئیس", DAY, "بله"]]),
        ("purchases", [*purchases, purchases[1]]),
        ("purchases", [*purchases, ["1105001234000124", "رایانه", "اداره", "1405/06/20"]]),
    ]
    for importer, rows in files:
        with case(importer=importer, row=rows[-1]):
            assert [row for row, _head, _why in Wizard(desk, importer, rows).problems] == [3]
