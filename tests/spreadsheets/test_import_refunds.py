"""A ledger's refund is deducted from the payment that the user names. Amounts are in millions of rials."""

import pytest
from django.contrib.auth.models import Permission

from actionplans.models import Funding, Payment
from actionplans.services import reverse_payment
from filing.models import ImportBatch
from persian.jalali import to_gregorian
from tests.spreadsheets.importers import Wizard, address_of, stored
from tests.spreadsheets.importing_fixtures import desk
from tests.support import build
from tests.support.forms import submit_form

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
MILLION = 1_000_000
HEADS = ["برنامه", "تاریخ", "مبلغ (میلیون ریال)", "شرح"]
PAYMENT = [7, "1403/10/05", 210, "قسط اول"]
REFUND = [7, "1403/11/01", -10, None]


def upload(desk, *rows):
    """Say that the positive amounts are the payments."""
    wizard = Wizard(desk, "payments", [HEADS, *rows])
    if any("direction" in name for name in wizard.questions):
        wizard.choose("first" if any(row[2] > 0 for row in rows) else "neither")
    return wizard


def choose(wizard, text):
    """Give each question the answer that has this text."""
    return wizard.choose(
        *(next(value for label, value in options.items() if text in label) for options in wizard.questions.values())
    )


def record(millions, day=5):
    return build.payment(Funding.objects.get(pk=105), millions * MILLION, paid_on=to_gregorian(1403, 10, day))


def counted():
    return [amount // MILLION for _plan, _funder, amount, _day in stored("payments")]


def undo(desk, batch=None):
    batch = batch or ImportBatch.objects.filter(undone_at=None).first()
    return submit_form(desk, f"{address_of('payments')}?undo={batch.pk}", {"reason": "Wrong file"})


def assert_nothing_new(wizard):
    assert not wizard.questions
    assert not wizard.problems
    assert not wizard.page.context["checked"].rows


def test_payment_is_imported_net(desk):
    wizard = upload(desk, PAYMENT, REFUND)
    assert wizard.selected == [""]

    choose(wizard, "Row 2")

    assert "A refund of 10,000,000 rials is deducted" in wizard.text()
    assert wizard.accept() == [(7, "towns", 200 * MILLION, "1403/10/05")]


def test_net_total_raises_no_question(desk):
    choose(upload(desk, PAYMENT, REFUND, ["جمع", None, 200, None]), "Row 2").write()
    assert counted() == [200]


def test_row_may_refund_nothing(desk):
    choose(upload(desk, PAYMENT, REFUND), "None of them").write()
    assert counted() == [210]


def test_only_earlier_larger_payments_are_offered(desk):
    wizard = upload(desk, PAYMENT, [7, "1403/10/20", 5, None], [7, "1403/12/01", 90, None], REFUND)
    (options,) = wizard.questions.values()
    assert [label[:5] for label in options if label.startswith("Row")] == ["Row 2"]


@pytest.mark.parametrize("rows", [[PAYMENT, REFUND], [PAYMENT], [REFUND], [[7, "1403/10/05", 200, None]]])
def test_second_upload_changes_nothing(desk, rows):
    choose(upload(desk, PAYMENT, REFUND), "Row 2").write()
    assert_nothing_new(upload(desk, *rows))


@pytest.mark.parametrize(("rows", "answer"), [([PAYMENT, REFUND], "Row 2"), ([REFUND], "Already recorded")])
def test_recorded_payment_is_replaced(desk, rows, answer):
    upload(desk, PAYMENT).write()

    wizard = choose(upload(desk, *rows), answer)

    assert "will be reversed" in wizard.text()
    assert wizard.accept() == [(7, "towns", 200 * MILLION, "1403/10/05")]
    assert Payment.objects.counting().get().note == "قسط اول"
    assert_nothing_new(upload(desk, *rows))


def test_payment_of_a_near_day_is_replaced(desk):
    record(210, day=7)
    wizard = upload(desk, PAYMENT, REFUND)
    refund, same = wizard.questions

    wizard.press("answer", {refund: [*wizard.questions[refund].values()][-1], same: "skip"})

    assert wizard.accept() == [(7, "towns", 200 * MILLION, "1403/10/07")]


def test_net_payment_may_be_typed_already(desk):
    record(200)
    assert_nothing_new(choose(upload(desk, PAYMENT, REFUND), "Row 2"))


def test_later_refund_adds_to_the_first(desk):
    choose(upload(desk, PAYMENT, REFUND), "Row 2").write()
    rows = [PAYMENT, REFUND, [7, "1403/12/01", -5, None]]

    choose(upload(desk, *rows), "Row 2").write()

    assert counted() == [195]
    assert_nothing_new(upload(desk, *rows))


def test_whole_refund_only_reverses(desk):
    record(10)
    choose(upload(desk, REFUND), "Already recorded").write()
    assert counted() == []
    undo(desk).accepted()
    assert counted() == [10]


def test_refund_may_be_told_only_by_its_words(desk):
    wizard = upload(desk, PAYMENT, [7, "1403/11/01", 10, "استرداد مازاد"])
    choose(choose(wizard, "A refund of another payment"), "Row 2").write()
    assert counted() == [200]


def test_refund_may_have_its_own_column(desk):
    rows = [[*HEADS, "مبلغ برگشتی"], [*PAYMENT, 10]]
    choose(Wizard(desk, "payments", rows), "Row 2").write()
    assert counted() == [200]
    assert_nothing_new(Wizard(desk, "payments", rows))


def test_refund_keeps_the_unit_of_its_column(desk):
    heads = ["برنامه", "تاریخ", "بستانکار (میلیون ریال)", "بدهکار (ریال)"]
    rows = [heads, [7, "1403/10/05", 210, None], [7, "1403/11/01", None, 10 * MILLION]]
    choose(Wizard(desk, "payments", rows).choose("first"), "Row 2").write()
    assert counted() == [200]


def test_replacing_needs_the_permission_to_reverse(desk):
    record(210)
    Permission.objects.get(codename="reverse_payment").group_set.clear()
    wizard = choose(upload(desk, REFUND), "Already recorded")
    assert [reason for _row, _head, reason in wizard.problems] == [
        "This refunds a recorded payment, which you may not reverse."
    ]


def test_undo_brings_back_the_gross_payment(desk):
    upload(desk, PAYMENT).write()
    choose(upload(desk, REFUND), "Already recorded").write()

    undo(desk).accepted()
    assert counted() == [210]
    assert upload(desk, REFUND).questions

    undo(desk).accepted()
    assert counted() == []


def test_later_import_is_undone_first(desk):
    upload(desk, PAYMENT).write()
    first = ImportBatch.objects.get()
    choose(upload(desk, REFUND), "Already recorded").write()
    assert "Undo that one first" in desk.get(f"{address_of('payments')}?undo={first.pk}", follow=True).text


def test_undo_keeps_a_later_reversal(desk, staff):
    record(210)
    choose(upload(desk, REFUND), "Already recorded").write()
    reverse_payment(payment=Payment.objects.counting().get(), reason="Never paid", by=staff)
    undo(desk).accepted()
    assert counted() == []


def test_undo_needs_room_on_the_line(desk):
    record(210)
    choose(upload(desk, REFUND), "Already recorded").write()
    record(1800, day=25)
    url = f"{address_of('payments')}?undo={ImportBatch.objects.get().pk}"
    assert "Too little is left" in desk.get(url, follow=True).text
