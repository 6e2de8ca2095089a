"""The values of ``load_cluster`` files are read as a form reads them."""

import datetime as dt
from decimal import Decimal

import pytest

from core.data_files import files


@pytest.mark.parametrize(
    ("rule", "written", "value"),
    [
        (files.day, "۲۶ اردیبهشت ۱۴۰۳", dt.date(2024, 5, 15)),
        (files.day, "26/2/1403", dt.date(2024, 5, 15)),
        (files.whole, "۱٬۵۰۰٬۰۰۰", 1_500_000),
        (files.whole, 12, 12),
        (files.amount, "۱۲٫۵ درصد", Decimal("12.5")),
        (files.amount, "12.125", Decimal("12.125")),
    ],
)
def test_a_value_is_read_as_people_write_it(rule, written, value):
    assert rule(written) == value


@pytest.mark.parametrize(
    ("rule", "written"),
    [(files.day, "03/2/26"), (files.whole, "1.5"), (files.whole, "-1"), (files.whole, True), (files.amount, "یک")],
)
def test_what_has_no_certain_meaning_is_refused(rule, written):
    with pytest.raises(ValueError, match=r"."):
        rule(written)
