"""Visits, dues and the verdict through random years, with members who join, leave and are merged."""

from contextlib import closing

import pytest

from tests.simulation.office.certificates import Certificates
from tests.simulation.office.dues import MOST_REMINDERS, Dues
from tests.simulation.office.hires import Hires
from tests.simulation.office.lists import OldLists
from tests.simulation.office.money import Money
from tests.simulation.office.settlement import Settlement
from tests.simulation.office.sizes import Sizes
from tests.simulation.office.verdict import Verdict
from tests.simulation.office.visits import Visits
from tests.simulation.running import simulate


class VisitsAndDues(Visits, Dues):
    history_length = 140
    seeds = (1,)


@pytest.mark.release
@pytest.mark.simulation
def test_visits_and_dues(db):
    statistics = simulate(VisitsAndDues)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert len(statistics.done) >= 20, "The histories have become too narrow."
    assert {"a new year", "both merged records were charged", "a receipt was sent twice"} <= set(statistics.reached)


@pytest.mark.release
@pytest.mark.simulation
def test_money(db):
    statistics = simulate(Money)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert {"withdraw", "change_course_fee", "refund", "merge", "undo_import"} <= set(statistics.done)
    assert "a learner who had paid enrolled again" in statistics.reached


@pytest.mark.release
@pytest.mark.simulation
def test_the_ledger_holds_through_a_cancellation_and_the_undoing_of_an_import(db):
    steps = ["enrol", "pay_course_fee", "cancel_course", "refund", "reverse_course_entry", "import_payments"]
    with closing(Money()) as machine:
        for name in [*steps, "correct_fees", "change_one_members_fee", "undo_import"]:
            assert machine.perform(name, 1)
        machine.check_all()
        assert machine.statistics.done.total() == machine.statistics.steps


@pytest.mark.release
@pytest.mark.simulation
def test_debts(db):
    statistics = simulate(Settlement)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."


@pytest.mark.release
@pytest.mark.simulation
def test_ledger_invents_nothing(db):
    steps = [
        "enrol",
        "pay_one_sum",
        "erase_a_learner",
        "pay_too_much",
        "refund",
        "waive",
        "merge",
    ]
    steps += ["switch_dues_on_over_a_course", "start_recording_fees", "pay_on_the_waiting_list"]
    with closing(Settlement()) as machine:
        for name in [*steps, "withdraw_after_a_session", "add_an_earlier_member"]:
            assert machine.perform(name, 1), name
            machine.check_all()
        assert machine.statistics.done.total() == machine.statistics.steps
        assert "a merge asked which fee stands" in machine.statistics.reached


@pytest.mark.release
@pytest.mark.simulation
def test_ledger_holds_through_ways_back(db):
    steps = ["enrol", "delete_course", "delete_yearly_fee", "set_fees", "enrol", "enrol", "pay_one_sum", "reverse"]
    steps += ["pay_course_fee", "cancel_course", "use_credit", "reverse"]
    steps += ["leave_before_attendance_is_entered", "undo_a_promotion", "reopen_a_certified_course"]
    with closing(Settlement()) as machine:
        for name in steps:
            assert machine.perform(name, 1), name
            machine.check_all()
        assert machine.statistics.done.total() == machine.statistics.steps


@pytest.mark.release
@pytest.mark.simulation
def test_sizes(db):
    statistics = simulate(Sizes)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert {"a size was assumed", "a fee was recalculated"} <= set(statistics.reached)


@pytest.mark.release
@pytest.mark.simulation
def test_old_lists(db):
    statistics = simulate(OldLists)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert "a list named three records of one firm" in statistics.reached


@pytest.mark.release
@pytest.mark.simulation
def test_certificates(db):
    statistics = simulate(Certificates)
    assert {"revoke", "reinstate", "replace", "reopen_and_end"} <= set(statistics.done)
    assert "certificates were issued after a revocation" in statistics.reached


@pytest.mark.release
@pytest.mark.simulation
def test_hires(db):
    statistics = simulate(Hires)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert "hires were published" in statistics.reached


@pytest.mark.release
@pytest.mark.simulation
def test_verdict(db):
    statistics = simulate(Verdict)
    assert statistics.done.total() == statistics.steps, "Every step is one that the portal must accept."
    assert {"a question was counted", "a firm with waiting answers was merged"} <= set(statistics.reached)


@pytest.mark.long
def test_a_merge_with_a_newer_record_does_not_start_the_reminders_again(db, english):
    with closing(VisitsAndDues()) as machine:
        for days in (50, 15, 30):
            machine.advance(days=days)
        reminded = machine.firms[0]
        assert machine.reminders[reminded.people[0].email, machine.year] == MOST_REMINDERS
        machine.perform("join", 1)
        machine.advance(days=1)
        machine.merge_pair(machine.firms[-1], reminded)
        machine.advance(days=40)
        assert machine.reminders[reminded.people[0].email, machine.year] == MOST_REMINDERS
