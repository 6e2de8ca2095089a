"""When two entries of one payer are the same payment."""

import datetime as dt

import pytest

from filing.same_payment import Entry, Ledger


def entry(amount=50, day=10, reference="", debt=None):
    return Entry(amount, dt.date(2025, 5, day), reference, debt)


@pytest.mark.parametrize(
    ("recorded", "new", "expected"),
    [
        ([entry()], entry(), "same"),
        ([entry()], entry(reference="7"), "same"),
        ([entry(reference="00۷۱-2")], entry(day=12, reference="712"), "same"),
        ([entry(30, debt=1403), entry(20, debt=1404), entry(5, debt=1404)], entry(), "same"),
        ([entry(30, debt=1404), entry(20, debt=1404)], entry(), "near"),
        ([entry(reference="7")], entry(reference="8"), "near"),
        ([entry(reference="7")], entry(20, reference="7"), "near"),
        ([entry(reference="7")], entry(day=30, reference="7"), "near"),
        ([entry(debt=1403)], entry(debt=1404), "near"),
        ([entry()], entry(day=16), "near"),
        ([entry()], entry(day=17), None),
        ([entry(reference="0")], entry(20, reference="0"), None),
    ],
)
def test_a_reference_alone_neither_proves_nor_disproves_it(recorded, new, expected):
    match = Ledger(recorded).find(new)

    assert (match and ("same" if match.is_certain else "near")) == expected
