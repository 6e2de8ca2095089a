"""Bank statements and treasurers' lists. The member owes 300 for 1403 and 400 for 1404; amounts are in thousands."""

import datetime as dt

import pytest
from django.contrib.auth.models import Permission
from django.core.exceptions import ValidationError
from django.db import connection
from django.test.utils import CaptureQueriesContext

from dues import services
from dues.hooks.erasing import erase_receipts
from dues.importing import UndoDuesPayments
from dues.models import Payment
from dues.services import bulk
from filing.models import ImportBatch, ListWord, StateChange
from members.models import Firm
from members.services.merging import merge_firms
from persian.jalali import today
from post.models import Message
from spreadsheets.importing.undo import undo_import
from tests.dues import build_dues
from tests.dues.statements import BANK, DAY, LIST, ROW, selected, told, written
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard
from tests.trainings import build_trainings


def undo(by):
    undo_import(undo=UndoDuesPayments(), batch=ImportBatch.objects.first(), by=by, reason="Wrong file")


def pay(firm, year, amount, **facts):
    return build_dues.pay(build_dues.charge_of(firm, year), amount * 1000, **facts)


def other_member(name):
    other = build_firms.firm(
        name, active_since=dt.date(2023, 1, 1), national_id=None, legal_kind="guild", licence_number="1234567"
    )
    services.charge_new_members()
    return other


def test_a_row_without_incoming_money_is_skipped_and_listed(upload_case, case):
    for heads, good, bad in [
        ("مبلغ|وضعیت تراکنش", "100|پرداخت شده", "50|پرداخت نشده"),
        ("مبلغ|پاسخ بانک", "100|Successful", "50|Failed"),
        ("مبلغ|پرداخت شده", "100|بله", "50|خیر"),
        ("مبلغ|برگشتی", "100|خیر", "50|بله"),
        ("مبلغ|نوع تراکنش", "100|واریز پایا", "50|برداشت"),
        ("مبلغ (بدهکار)|مبلغ (بستانکار)", "0|100", "50|"),
        ("مبلغ تراکنش", "100+", "50-"),
        ("مبلغ", "100", "(50)"),
        ("مبلغ|وصول شد؟", "100|بله", "50|خیر"),
        ("مبلغ|پرداخت نشده؟", "100|خیر", "50|بله"),
        ("مبلغ|تسویه|وضعیت عضویت", "100|✓|فعال", "50|✗|فعال"),
        ("مبلغ ورودی|مبلغ خروجی", "100|", "|50"),
        ("بستانکار Credit|بدهکار Debit", "100|", "|50"),
        ("مبلغ|سرانجام چک", "100|", "50|کسر موجودی"),
        ("مبلغ کل|نقداً اخذ شده", "300|100", "300|0"),
        ("مبلغ|دسته", "100|درآمد", "50|هزینه"),
        ("مبلغ|D/C", "100|C", "50|D"),
        ("پرداختی", "100", "پرداخت نشده"),
        ("Amount|Paid", "300|100", "300|0"),
        ("حق عضویت|وصولی|مانده", "300|100|200", "300|-|300"),
    ]:
        with case(heads=heads):
            wizard = upload_case(LIST + heads, ROW + good, ROW + bad)
            if any("row_refund" in name for name in wizard.questions):
                wizard.choose("none")
            assert "Row 4" in told(wizard)
            assert written(wizard) == [(1403, 100)]


def test_what_is_not_certain_is_asked_without_a_default(upload_case, case):
    for heads, rows, answer in [
        ("مبلغ|وضعیت", ["100|2"], "received"),
        ("مبلغ|وضعیت", ["100|موفق", "50|"], ""),
        ("مبلغ|نوع تراکنش", ["100|انتقال"], "received"),
        ("مبلغ|تاریخ برگشت", ["100|", f"50|{DAY}"], ""),
        ("مبلغ|توضیحات", ["100|", "50|چک برگشت خورد"], "skip"),
        ("واریز|برداشت", ["100|", "50|", "|50"], "skip"),
        ("مبلغ|بابت", ["100|حق عضویت", "50|چاپ کاتالوگ"], "skip"),
        ("مبلغ|شرح", ["100|", "50|شهریه"], "skip"),
        ("حق عضویت|مانده", ["300|200"], "owed"),
        ("حق عضویت|آورده", ["300000 ریال|100000 ریال"], "1"),
        ("مبلغ|تسویه تا امروز", ["300000 ریال|100000 ریال"], "1"),
        ("مبلغ|پرداخت تا امروز", ["300|100"], "1"),
        ("مبلغ|کد وضعیت", ["100|-51"], "received"),
        ("مبلغ|تأیید خزانه‌دار", ["100|دارد", "50|ندارد"], ""),
        ("مبلغ|تخفیف", ["100|0", "50|20"], "skip"),
        ("مبلغ|سررسید چک", ["100|", "50|1404/06/01"], ""),
        ("مبلغ|توضیحات", ["100|معاف از کارمزد", "50|بخشوده شد"], "skip"),
        ("مبلغ|نوع پرداخت", ["100|حق عضویت", "50|شهریه"], "skip"),
        ("مبلغ|علی‌الحساب", ["300000 ریال|100000 ریال"], "1"),
        ("مبلغ|توضیحات", ["100|قسط اول کارون", "50|مدیرش سفر است"], "skip"),
        ("مبلغ|شهر|محل چک", ["100|اهواز|", "50|اهواز|نزد صندوق"], "skip"),
        ("مبلغ|شماره پیگیری", ["100|TRX55", "50|بعداً"], "skip"),
        ("مبلغ|", ["100|", "50|پس گرفت"], "skip"),
        ("واریز|برداشت|شرح", ["100||پایا", "50||واگذاری چک"], "skip"),
        ("مبلغ|کد رهگیری", ["100|7", "100|7"], "skip"),
    ]:
        with case(heads=heads, rows=rows):
            wizard = upload_case(LIST + heads, *(ROW + row for row in rows)).choose()
            assert len(wizard.questions) == 1
            assert (written(wizard.choose(answer)), ListWord.objects.count()) == ([(1403, 100)], 0)


def test_ones_and_zeros_are_a_status(upload, case):
    for head, unpaid in [("پرداخت شده", "0"), ("Paid", ""), ("تسویه", "0")]:
        with case(head=head):
            wizard = upload(f"{LIST}مبلغ|{head}", ROW + "100|1", f"{ROW}50|{unpaid}")
            wizard.press("answer", dict(zip(wizard.questions, ["received", ""], strict=True)))
            assert written(wizard) == [(1403, 100)]
    assert written(upload(LIST + "حق عضویت|مبلغ پرداختی", ROW + "300|1")) == [(1403, 1)]


def test_several_paid_columns_raise_a_question_and_a_warning(upload, case):
    for first, second in [("پرداختی 1403", "پرداختی 1404"), ("پرداختی", "قسط دوم"), ("قسط اول", "قسط دوم")]:
        with case(first=first):
            wizard = upload(f"{LIST}{first}|{second}", ROW + "100|50").choose("0")
            assert f"“{second}” are not imported" in told(wizard, "warnings")
            assert written(wizard) == [(1403, 100)]


def test_instalments_and_years_are_imported_together_and_only_once(upload, case):
    for heads, year in [("پرداختی 1403|پرداختی 1404", 1404), ("قسط اول|قسط دوم", 1403)]:
        with case(heads=heads):
            lines = [LIST + heads, ROW + "100|90", ROW + "|7", ROW + "|"]
            wizard = upload(*lines).choose("all")
            assert "Row 5: Nothing was paid" in told(wizard)
            assert "not imported" not in told(wizard, "warnings")
            assert written(wizard) == [(1403, 100), (year, 90), (year, 7)]
            assert told(upload(*lines).choose("all")).count("already recorded") == 2


def test_fees_and_instalments_with_their_own_dates_are_not_imported_together(upload):
    for heads in ["حق عضویت 1404|قسط اول|قسط دوم", "قسط اول|قسط دوم|تاریخ قسط دوم"]:
        assert upload(LIST + heads, ROW + "100|50|20").choose("all").questions


def test_a_short_year_is_a_recent_jalali_one(upload):
    assert upload(LIST + "مبلغ", "کارون|25/01/20|100").problems
    wizard = upload(LIST + "مبلغ", "کارون|۰۴/۰۱/۲۰ 10:22|100")
    assert "read as: Jalali year/month/day" in told(wizard, "notes")
    wizard.press("write")
    assert Payment.objects.get().paid_on == dt.date(2025, 4, 9)


def test_short_date_with_two_readings_is_asked(upload):
    wizard = upload(LIST + "مبلغ", "کارون|04/01/03|100")
    assert selected(wizard) == [""]
    wizard.choose("dmy").write()
    assert Payment.objects.get().paid_on == dt.date(2024, 3, 23)


def test_tiny_amount_is_asked(upload, case):
    for answer, amount in [("1", 300), ("1000", 300_000)]:
        with case(answer=answer):
            upload(LIST + "مبلغ", ROW + "300 ریال").choose(answer).write()
            assert Payment.objects.get().amount == amount


def test_tiny_remainder_is_not_asked(upload, firm):
    build_dues.pay(build_dues.charge_of(firm), 399_960)
    assert not upload(LIST + "مبلغ", ROW + "40 ریال").questions


def test_money_goes_to_the_named_year_else_the_equal_debt_else_the_oldest(upload_case, case):
    for title, heads, cells, expected in [
        ("", "مبلغ|سال", "300|1404", [(1404, 300)]),
        ("", "مبلغ|سال", "700|۱۴۰۳ و ۱۴۰۴", [(1403, 300), (1404, 400)]),
        ("", "مبلغ|شرح", "300|حق عضویت ۱۴۰۴", [(1404, 300)]),
        ("", "مبلغ|سال", "300|404", [(1404, 300)]),
        ("", "مبلغ|قسط|شناسه واریز", "300|2|5000", [(1403, 300)]),
        ("حق عضویت سال جاری", "مبلغ", "300", [(1404, 300)]),
        ("", "مبلغ|دوره", "300|1404", [(1404, 300)]),
        ("", "مبلغ|حق عضویت سال", "300|1404", [(1404, 300)]),
        ("", "مبلغ|عضو از سال", "300|1404", [(1403, 300)]),
        ("", "مبلغ|عنوان", "300|حق عضویت ۴۰۴", [(1404, 300)]),
        ("", "مبلغ|بابت", "300|حق عضویت امسال", [(1404, 300)]),
        ("", "پرداختی ۱۴۰۴", "300", [(1404, 300)]),
        ("", "حق عضویت|دریافتی", "400|300", [(1404, 300)]),
        ("وصول حق عضویت سال ۱۴۰۴", "مبلغ", "300", [(1404, 300)]),
        ("حق عضویت فروردین ۱۴۰۴ تا 1404/01/20", "مبلغ", "100", [(1403, 100)]),
        ("", "مبلغ", "400", [(1404, 400)]),
        ("", "مبلغ", "350", [(1403, 300), (1404, 50)]),
    ]:
        with case(title=title, heads=heads, cells=cells):
            wizard = upload_case(title, LIST + heads, ROW + cells)
            assert all(f"Dues for {year}" in wizard.previewed for year, _amount in expected)
            assert written(wizard) == expected


def test_a_doubtful_year_and_more_than_the_years_debt_are_asked(upload):
    wizard = upload("واریزی‌های ۱۴۰۴", LIST + "مبلغ", ROW + "450").choose("named").choose("import")

    assert written(wizard) == [(1404, 400), (1403, 50)]


def test_subheadings_give_the_year_or_a_doubt_and_a_lost_reference_refuses_nothing(upload):
    wizard = upload(LIST + "مبلغ|شماره مرجع", "سال ۱۴۰۴", ROW + "100|1.4E+17", "چک‌های برگشتی", ROW + "50|")

    assert written(wizard.choose("skip")) == [(1404, 100)]


def test_neither_the_recipient_nor_a_member_who_pays_for_another_is_taken_for_the_payer(upload):
    other_member("دزپرداز")
    rows = [f"|{DAY}|10|از {name} به حساب 55 بنام انجمن" for name in ("علی", "مینا")]

    assert selected(upload(LIST + "مبلغ|شرح", ROW + "100|بابت حق عضویت دزپرداز", *rows)) == ["?", "?", "?"]


def test_members_whose_names_touch_a_number_do_not_share_a_question(upload, firm):
    other = other_member("دزپرداز")
    texts = ["پایا کارون-IR1201", "پایا دزپرداز-IR5502", "انتقال از6037991122334455کارون"]

    wizard = upload(BANK, *(f"{DAY}|{text}|{amount}|" for amount, text in enumerate(texts, 10)))

    assert selected(wizard) == [""] * 4
    assert [row[0] for row in wizard.choose("suggested").page.context["checked"].rows] == ["کارون", other.name, "کارون"]


def test_the_payer_is_found_in_an_unknown_column_but_not_in_the_branch(upload, firm):
    heads = "Value Date|Particulars|Credit|Debit|Branch|More"

    wizard = upload(heads, f"{DAY}|پایا|10||مرکزی|کارون", f"{DAY}|پایا|20||کارون|")

    assert selected(wizard) == ["", "?"]
    assert "the member “کارون”?" in wizard.text()


def test_a_list_of_debtors_is_asked_about_unless_it_says_what_was_paid(upload):
    assert selected(upload("فهرست بدهکاران", LIST + "مبلغ", ROW + "100")) == [""]
    assert written(upload("فهرست بدهکاران", LIST + "پرداختی", ROW + "100")) == [(1403, 100)]


def test_a_pending_receipt_names_the_year_and_is_then_attached(upload, firm):
    facts = {"amount": 100_000, "paid_on": today(), "reference": "5", "by": firm.person}
    receipt = services.send_receipt(charge=build_dues.charge_of(firm), **facts)

    assert written(upload(LIST + "مبلغ", ROW + "100")) == [(1404, 100)]
    assert services.confirm_receipt(receipt=receipt, by=firm.person) == Payment.objects.get()


def test_equal_rows_are_asked_and_a_second_import_adds_nothing(upload):
    lines = [LIST + "مبلغ", ROW + "100", ROW + "100"]
    wizard = upload(*lines)

    assert "An earlier row has the same payer" in wizard.text()
    assert len(written(wizard.choose("import"))) == 2
    assert "Rows 3, 4: This payment is already recorded." in told(upload(*lines))


def test_own_references_tell_equal_rows_apart(upload):
    assert len(written(upload(LIST + "مبلغ|شماره فیش", ROW + "100|51", ROW + "100|52"))) == 2


def test_near_matches_are_asked_singly_or_all_at_once(upload, firm):
    for amount in (11, 23, 47):
        pay(firm, 1404, amount, reference=f"slip {amount}")
    pay(other_member("دز"), 1404, 95, reference="95")
    wizard = upload(LIST + "مبلغ|شماره سند", *(f"{ROW}{amount}|{amount}" for amount in (11, 23, 47, 95)))

    assert selected(wizard) == [""] * 5
    assert written(wizard.choose("skip", "", "import")) == [(1403, 23)]


def test_rows_that_add_up_to_a_recorded_payment_are_asked(upload, firm):
    pay(firm, 1404, 100)

    assert len(upload(LIST + "مبلغ", ROW + "60", ROW + "40").questions) == 3  # with the answer for both


def test_a_running_total_adds_only_the_difference(upload, firm):
    pay(firm, 1404, 100)

    assert written(upload(LIST + "حق عضویت|پرداختی", ROW + "400|250").choose("difference")) == [(1404, 150)]


def test_a_recorded_payment_that_the_file_calls_failed_is_flagged(upload, firm):
    pay(firm, 1404, 100)

    assert "reverse it" in told(upload(LIST + "مبلغ|وضعیت", ROW + "100|برگشتی"), "warnings")


def test_a_statement_proposes_members_and_is_never_refused(upload, firm):
    rows = ["حواله شركت كارون|100|0", f"ساتنا {firm.national_id}|9000|0", "واریز نقدی شعبه کارون|70|0", "سود سپرده|3|0"]
    wizard = upload(BANK, *(f"{DAY}|{row}" for row in rows), f"{DAY}|کارمزد|0|1", "|پایان گزارش|صفحه آخر|")

    assert selected(wizard) == ["", "", "", "?"]
    skipped = wizard.choose("suggested", "", "", "").choose("skip").page.context["checked"].skipped.rows
    assert set().union(*skipped.values()) == {1, 4, 5, 6, 7, 8}
    assert written(wizard) == [(1403, 100)]


def test_legal_forms_match_contacts_are_proposed_and_similar_names_only_suggested(upload, firm):
    Firm.objects.update(contact_person="سارا کریمی")
    names = ["شرکت کارون (سهامی خاص)", "خانم سارا کریمی", "کارن", "لبنیات کارون"]
    wizard = upload(LIST + "مبلغ", *(f"{name}|{DAY}|10" for name in names))

    assert selected(wizard) == ["", "?", "?"]
    assert "says “خانم سارا کریمی”. Is it from the member “کارون”?" in wizard.text()
    assert ["کارون (suggested)" in options for options in wizard.questions.values()] == [False, True, True]


def test_a_confirmed_payer_is_remembered_until_the_import_is_undone(upload, firm, staff, case):
    other = other_member("دز")
    first = upload(BANK, f"{DAY}|پایا 551 بنام: رضا احمدی|10|", f"{DAY}|واریز نقدی|20|")
    written(first.choose(other.pk, other.pk))
    merge_firms(keep=firm, duplicate=other, by=staff)
    later = [BANK, f"{DAY}|انتقال به نام رضا احمدی - 9921|45|"]

    assert upload(*later).page.context["checked"].rows[0][0] == "کارون"
    assert selected(upload(BANK, f"{DAY}|واریز نقدی|25|")) == ["?"]
    assert ListWord.objects.get().word.isascii()
    with case(step="erasure"):
        erase_receipts([other])
        assert not ListWord.objects.exists()
    undo(staff)
    assert upload(*later).questions


def test_an_amount_that_equals_a_course_fee_is_asked_and_learners_need_a_permission(upload, firm, treasurer):
    enrolment = build_trainings.enrolment(build_trainings.course(fee=90_000), firm=firm)
    lines = [LIST + "مبلغ", ROW + "90"]
    wizard = upload(*lines)
    assert (selected(wizard), enrolment.learner.full_name in wizard.text()) == ([""], False)
    assert wizard.choose(enrolment.pk).questions

    treasurer.user.user_permissions.add(Permission.objects.get(codename="view_enrolment"))
    assert written(upload(*lines).choose(enrolment.pk)) == [(None, 90)]
    assert "already recorded" in told(upload(*lines))
    undo(treasurer.user)
    assert not Payment.objects.counting().exists()


def test_refusals_name_their_cause(upload, treasurer):
    assert upload(LIST + "مبلغ", ROW).problems == [(3, "مبلغ", "Enter the amount of the payment.")]
    rows = [["نام", "تاریخ", "مبلغ (ریال)", "سال"], ["کارون", DAY, 5000, 1402]]
    assert Wizard(treasurer, "dues", rows).problems == [(2, "سال", "This member has no dues for 1402.")]
    assert upload("مودی|تاریخ|واریز|برداشت", ROW + "5|").page.context["checked"].unmatched == ["مودی"]
    assert upload(LIST + "تعهد پرداخت", ROW + "100").page.context["checked"].unmatched == ["تعهد پرداخت"]
    assert "at most 2000 rows" in upload("x\n" * 90_000).problems[0]


def test_writing_and_undoing_take_the_same_queries_for_more_rows(upload, treasurer, case):
    counts = []
    for size in (2, 12):
        with case(size=size):
            wizard = upload(LIST + "مبلغ", *(f"{ROW}{number + 1}" for number in range(size)))
            with CaptureQueriesContext(connection) as queries:
                wizard.press("write")
                undo(treasurer.user)
            counts.append(len(queries))
            assert StateChange.objects.filter(model="dues.payment").count() == 2 * size
            assert Message.objects.filter(kind_name__startswith="dues.").count() == 2 * size
    assert counts[0] == counts[1]


def test_a_payment_recorded_between_the_check_and_the_write_stops_the_import(upload, firm):
    charge = pay(firm, 1404, 100).charge
    again = Payment(charge=charge, amount=100_000, paid_on=today())

    with pytest.raises(ValidationError, match="just changed"):
        bulk.record_payments(payments=[again], balances={charge: 400_000}, by=firm.person)


def test_an_import_whose_money_was_refunded_cannot_be_undone(upload, firm, treasurer):
    written(upload(LIST + "مبلغ", ROW + "400"))
    Payment.objects.create(charge=build_dues.charge_of(firm), amount=-5, paid_on=today(), recorded_by=firm.person)

    with pytest.raises(ValidationError, match="کارون: Some of this money has been refunded"):
        undo(treasurer.user)


def test_new_rials_are_refused(upload):
    wizard = upload("نام عضو|تاریخ|مبلغ (هزار ریال جدید)", f"کارون|{DAY}|100")
    assert "new rials" in wizard.problems[0][2]
