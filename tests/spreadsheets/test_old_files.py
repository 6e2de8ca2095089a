"""Whatever became of a record, its file adds nothing unasked when it is uploaded again (I35)."""

import json
from collections.abc import Callable
from dataclasses import dataclass, field

import pytest
from django.contrib.auth import get_user
from django.urls import get_resolver
from django.utils.module_loading import autodiscover_modules

from actionplans import services
from actionplans.models import ActionPlan, Activity, IndicatorReading, Payment, ProgressEntry
from actionplans.services import payments, returns
from council.models import Seat
from dues import models as dues
from dues.services.payments import reverse_payment
from filing.models import ImportBatch
from market.models import Need
from market.services.needs import withdraw_need
from members.models import Firm
from members.services.contact_erasure import erase_contact
from members.services.deletion import delete_firm
from members.services.import_approval import approve_imported
from members.services.leaving import leave_cluster
from members.services.staff_entry import edit_member
from members.services.suspension import suspend_firm
from spreadsheets.importing.undo import Undo
from tests.dues import build_dues
from tests.members import build_firms
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.importers import MARKET, NOW, TRAINED, TVTO, Wizard, jalali
from tests.spreadsheets.importing_fixtures import desk
from tests.spreadsheets.test_import_undo import undo
from tests.support import build
from trainings.models import Enrolment, Learner
from trainings.services.learners import erase_learner
from trainings.services.places import withdraw

__all__ = ["desk"]  # a fixture
pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY, WHY, MOBILE = "1403/10/05", "اشتباه ثبت شده بود", "09161112233"


def last(model):
    return model.objects.order_by("pk").last()


def approved(by):
    approve_imported(firms=Firm.objects.all(), by=by)
    return Firm.objects.get()


def edit_firm(by, **values):
    firm = approved(by)
    edit_member(firm=firm, values=values, by=by, seen=firm.row_version)


def charge_member():
    build_dues.switch_on()
    build_firms.firm("آوای کارون")
    build_dues.fees()


def progress_rows():
    return [["Plan", "Activity", "Last reported (for reference)", "Progress"], [7, seventh_activity().title, "", 40]]


def seventh_activity():
    return Activity.objects.filter(plan__number=7).first()


@dataclass
class Case:
    """``records``: all that the file can add or change. ``asked`` and ``silent``: by name, what happens to the record.

    After one that is ``silent``, the row is only listed.
    """

    rows: Callable
    records: Callable
    asked: dict
    silent: dict = field(default_factory=dict)
    prepare: Callable = lambda: None


CASES = {
    "payments": Case(
        lambda: [["برنامه", "تاریخ", "مبلغ (ریال)"], [7, DAY, 13_000_000]],
        Payment.objects.values,
        {"reversed": lambda by: payments.reverse_payments(ids=[last(Payment).pk], reason=WHY, by=by)},
    ),
    "dues": Case(
        lambda: [["عضو", "تاریخ", "مبلغ (ریال)"], ["آوای کارون", jalali(NOW.date()), 1_500_000]],
        dues.Payment.objects.values,
        {"reversed": lambda by: reverse_payment(payment=last(dues.Payment), reason=WHY, by=by)},
        prepare=charge_member,
    ),
    "readings": Case(
        lambda: [["شاخص", "تاریخ", "مقدار"], [TRAINED, DAY, 231]],
        IndicatorReading.objects.values,
        {
            "withdrawn": lambda by: returns.withdraw_report(row=last(IndicatorReading), reason=WHY, by=by),
            "returned": lambda by: services.return_reading(reading=last(IndicatorReading), by=build.user(), reason=WHY),
        },
    ),
    "progress": Case(
        progress_rows,
        ProgressEntry.objects.values,
        {
            "withdrawn": lambda by: returns.withdraw_report(row=last(ProgressEntry), reason=WHY, by=by),
            "verified, then corrected": lambda by: [
                services.verify_entry(entry=last(ProgressEntry), by=build.user()),
                build.entry(seventh_activity(), 30, as_of=last(ProgressEntry).as_of, fall_reason=WHY),
            ],
        },
        {"returned": lambda by: services.return_entry(entry=last(ProgressEntry), by=build.user(), reason=WHY)},
    ),
    "plans": Case(
        lambda: [["برنامه", "فعالیت"], [MARKET, "نمایشگاه"]],
        ActionPlan.objects.values,
        {
            "renamed": lambda by: ActionPlan.objects.filter(title=MARKET).update(title="فروش جمعی"),
            "deleted": lambda by: [last(Activity).delete(), last(ActionPlan).delete()],
        },
    ),
    "seats": Case(
        lambda: [["نام", "نقش", "حق رأی", "از"], ["سارا کریمی", "فعال خوشه", "بله", DAY]],
        Seat.objects.values,
        {
            "deleted": lambda by: Seat.objects.all().delete(),
            "renamed": lambda by: Seat.objects.update(person="مینا احمدی"),
        },
    ),
    "people": Case(
        lambda: [["نام", "موبایل"], ["سارا کریمی", MOBILE]],
        lambda: [*Enrolment.objects.values(), *Learner.objects.values()],
        {
            "withdrawn": lambda by: withdraw(enrolment=last(Enrolment), by=by),
            "erased": lambda by: erase_learner(learner=last(Learner), by=by),
        },
    ),
    "purchases": Case(
        lambda: [["شماره نیاز", "عنوان", "خریدار", "مهلت"], ["1105001234000123", "رایانه", "اداره", "1405/10/20"]],
        Need.objects.values,
        {
            "withdrawn": lambda by: withdraw_need(need=last(Need), by=by, why=WHY),
            "renumbered": lambda by: Need.objects.update(setad_number="1105001234000124"),
        },
    ),
    "firms": Case(
        lambda: [
            ["نام شرکت", "شناسه ملی", "شهر", "شخص رابط", "تلفن تماس"],
            ["آوای کارون", "10007100014", "اهواز", "سارا کریمی", MOBILE],
        ],
        Firm.objects.values,
        {"deleted": lambda by: delete_firm(firm=approved(by), by=by, why=WHY)},
        {
            "left": lambda by: leave_cluster(firm=approved(by), by=by, reason=WHY),
            "suspended": lambda by: suspend_firm(firm=approved(by), by=by, reason=WHY),
            "contact edited": lambda by: edit_firm(by, contact_person="مینا احمدی"),
            "renamed": lambda by: edit_firm(by, name="نخل طلایی"),
            "city removed": lambda by: edit_firm(by, city=""),
            "contact erased": lambda by: erase_contact(firm=approved(by), details=["سارا کریمی", MOBILE], by=by),
            "contact erased before approval": lambda by: erase_contact(firm=last(Firm), details=[MOBILE], by=by),
        },
    ),
}
ASKED = [(importer, name) for importer, case in CASES.items() for name in case.asked]
SILENT = [(importer, name) for importer, case in CASES.items() for name in case.silent]


def upload(desk, importer, rows=None):
    """A new file each time, with the same rows."""
    wizard = Wizard(
        desk, importer, rows or CASES[importer].rows(), values={"as_of": DAY} if importer == "progress" else {}
    )
    assert not wizard.problems
    return wizard


def import_first(desk, importer):
    CASES[importer].prepare()
    wizard = upload(desk, importer).press("write")
    assert ImportBatch.objects.get().row_hashes
    return wizard


def finish(wizard):
    """Press “Import” if it is offered."""
    assert not wizard.questions
    if wizard.form("write") is not None:
        wizard.write()


def list_kinds(base):
    own = {base.kind} if base.kind and not base.__module__.startswith("tests.") else set()
    return own.union(*map(list_kinds, base.__subclasses__()))


def test_every_importer_has_a_case():
    assert get_resolver().url_patterns  # loads every importer
    autodiscover_modules("importing")
    assert list_kinds(Undo) == CASES.keys()


@pytest.mark.parametrize("importer", CASES)
def test_unchanged_record_asks_nothing(desk, importer):
    import_first(desk, importer)
    before = list(CASES[importer].records())
    again = upload(desk, importer)
    finish(settle(again, existing="keep") if importer == "plans" else again)
    assert list(CASES[importer].records()) == before


@pytest.mark.parametrize(("importer", "change"), ASKED)
def test_ended_record_comes_back_only_when_told(desk, importer, change):
    import_first(desk, importer)
    CASES[importer].asked[change](get_user(desk))
    before = list(CASES[importer].records())

    skipped = upload(desk, importer)
    assert (subjects(skipped), skipped.selected) == ({"earlier"}, [""])
    finish(skipped.choose("skip"))
    assert list(CASES[importer].records()) == before

    finish(upload(desk, importer).choose("again"))
    assert len(list(CASES[importer].records())) > len(before)


@pytest.mark.parametrize(("importer", "change"), SILENT)
def test_what_a_person_has_set_stays(desk, importer, change):
    import_first(desk, importer)
    CASES[importer].silent[change](get_user(desk))
    before = list(CASES[importer].records())
    finish(upload(desk, importer))
    assert list(CASES[importer].records()) == before


@pytest.mark.parametrize("importer", CASES)
def test_undone_import_is_forgotten(desk, importer):
    undo(import_first(desk, importer))
    finish(upload(desk, importer))
    assert ImportBatch.objects.filter(undone_at=None).count() == 1


def test_question_names_the_day_and_has_one_answer_for_all(desk):
    rows = [*CASES["seats"].rows(), ["مینا احمدی", "فعال خوشه", "بله", DAY]]
    upload(desk, "seats", rows).write()
    Seat.objects.all().delete()
    again = upload(desk, "seats", [*rows, ["رضا نوری", "فعال خوشه", "بله", DAY]])
    assert "“سارا کریمی” was imported on 23 September 2026" in again.text()
    assert [person for person, *_rest in again.choose("skip").accept()] == ["رضا نوری"]


def test_batch_keeps_no_readable_text(desk):
    import_first(desk, "people")
    stored = json.dumps(list(ImportBatch.objects.values()), default=str, ensure_ascii=False)
    assert "سارا" not in stored
    assert MOBILE[1:] not in stored


def test_rows_are_known_after_the_secret_key_changes(desk, settings):
    import_first(desk, "seats")
    Seat.objects.all().delete()
    user = get_user(desk)
    settings.SECRET_KEY_FALLBACKS = [settings.SECRET_KEY]
    settings.SECRET_KEY = "n" * 60
    desk.force_login(user)
    assert subjects(upload(desk, "seats")) == {"earlier"}


@pytest.mark.parametrize("importer", ["payments", "dues", "readings", "progress", "purchases", "people"])
def test_typed_record_that_was_taken_back_is_asked_about(desk, importer):
    import_first(desk, importer)
    ImportBatch.objects.update(row_hashes=[])  # as if it had been typed, or imported by an earlier release
    next(iter(CASES[importer].asked.values()))(get_user(desk))
    again = upload(desk, importer)
    assert subjects(again) == {"earlier"}
    assert "was imported on" not in again.text()


def test_reversed_net_payment_is_known_by_its_gross_amount(desk):
    rows = [["برنامه", "تاریخ", "مبلغ (ریال)", "مبلغ برگشتی (ریال)"], [7, DAY, 210_000_000, 10_000_000]]
    first = upload(desk, "payments", rows)
    refund = list(*first.questions.values())[-1]
    first.choose(next(iter(first.questions.values()))[refund]).write()
    assert Payment.objects.get().amount == 200_000_000
    CASES["payments"].asked["reversed"](get_user(desk))
    assert "earlier" in subjects(upload(desk, "payments", rows))


def test_second_equal_payment_is_no_old_row(desk):
    import_first(desk, "payments")
    heads, row = CASES["payments"].rows()
    assert settle(upload(desk, "payments", [heads, row, row]), same="import").questions == {}


def test_reversed_payment_of_another_line_asks_nothing(desk):
    import_first(desk, "payments")
    CASES["payments"].asked["reversed"](get_user(desk))
    other_plan = upload(desk, "payments", [CASES["payments"].rows()[0], [3, DAY, 13_000_000]])
    assert other_plan.choose("103").questions == {}


@pytest.mark.parametrize(("cell", "note"), [("ندارد", ""), ("", "فهرست حضور")])
def test_corrected_reading_inherits_only_into_an_empty_cell(desk, cell, note):
    heads = ["شاخص", "تاریخ", "مقدار", "توضیح"]
    upload(desk, "readings", [heads, [TRAINED, DAY, 213, "فهرست حضور"]]).write()
    upload(desk, "readings", [heads, [TRAINED, DAY, 231, cell]]).write()
    assert last(IndicatorReading).note == note


def test_note_of_a_withdrawn_reading_stays_out_of_its_correction(desk):
    heads = ["شاخص", "تاریخ", "مقدار", "توضیح"]
    upload(desk, "readings", [heads, [TRAINED, DAY, 213, "به گفته آقای راد"]]).write()
    CASES["readings"].asked["withdrawn"](get_user(desk))
    corrected = upload(desk, "readings", [heads, [TRAINED, DAY, 231, "به گفته آقای راد"]])
    assert corrected.items("warnings")
    corrected.write()
    assert (last(IndicatorReading).value, last(IndicatorReading).note) == (231, "")


def test_deleted_seat_does_not_return_with_a_further_column(desk):
    import_first(desk, "seats")
    Seat.objects.all().delete()
    heads, row = CASES["seats"].rows()
    assert subjects(upload(desk, "seats", [[*heads, "نهاد"], [*row, TVTO]])) == {"earlier"}


def test_reversed_dues_are_asked_about_whatever_year_the_row_names(desk):
    import_first(desk, "dues")
    build_dues.fees(1404)
    CASES["dues"].asked["reversed"](get_user(desk))
    heads, row = CASES["dues"].rows()
    assert subjects(upload(desk, "dues", [[*heads, "سال"], [*row, 1404]])) == {"earlier"}


def test_erased_learner_does_not_return_with_a_fuller_list(desk):
    upload(desk, "people", [["نام"], ["سارا کریمی"]]).write()
    erase_learner(learner=last(Learner), by=get_user(desk))
    assert subjects(upload(desk, "people")) == {"earlier"}


def test_next_term_of_a_seated_person_is_no_old_row(desk):
    import_first(desk, "seats")
    Seat.objects.update(valid_to=last(Seat).valid_from)
    heads, row = CASES["seats"].rows()
    assert upload(desk, "seats", [heads, [*row[:-1], "1404/10/05"]]).questions == {}


def test_new_namesake_is_no_old_row(desk):
    import_first(desk, "seats")
    heads, row = CASES["seats"].rows()
    assert upload(desk, "seats", [heads, row, row]).choose("another").questions == {}


def test_replacing_a_draft_is_asked_once(desk):
    import_first(desk, "plans")
    last(Activity).delete()
    assert subjects(upload(desk, "plans")) == {"existing"}


def test_fuller_list_does_not_bring_back_who_withdrew(desk):
    upload(desk, "people", [["نام"], ["سارا کریمی"]]).write()
    withdraw(enrolment=last(Enrolment))
    assert subjects(upload(desk, "people").choose("no")) == {"earlier"}


def test_deleted_activity_does_not_return_by_its_plans_number(desk):
    import_first(desk, "plans")
    rows = [["شماره برنامه", "فعالیت"], [1, "نمایشگاه"], [1, "کاتالوگ"]]
    upload(desk, "plans", rows).write()
    assert upload(desk, "plans", rows).questions == {}
    Activity.objects.filter(title="کاتالوگ").delete()
    again = upload(desk, "plans", rows)
    assert "“کاتالوگ” was imported" in again.text()
    finish(again.choose("skip"))
    assert not Activity.objects.filter(title="کاتالوگ").exists()
