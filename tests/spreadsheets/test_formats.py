"""Number formats, and the units that a text names."""

from decimal import Decimal

import pytest

from spreadsheets.importing.money import UNCLEAR, factors_in
from spreadsheets.reading.cells import Figure
from spreadsheets.reading.formats import number_format


@pytest.mark.parametrize(
    ("code", "stored", "seen"),
    [
        ("0.0%", 0.275, Figure(Decimal("27.5"), "%")),
        ("[$-3000401]0%", 0.85, Figure(Decimal(85), "%")),
        ('0"%"', 85, Figure(Decimal(85), "%")),
        ("0\\%", 85, Figure(Decimal(85), "%")),
        ('_-* #,##0\\ [$ريال-429]_-;\\-* #,##0\\ [$ريال-429]_-;_-* "-"_-;_-@_-', 120, Figure(Decimal(120), "ریال")),
        ('General" نفر"', 7, Figure(Decimal(7), "نفر")),
        ("#,##0.0,,", 45_500_000, Figure(Decimal("45.5"), "", 10**6)),
        ("00000000", 1234567, "01234567"),
    ],
)
def test_a_format_gives_the_number_that_it_shows(code, stored, seen):
    assert number_format(code).apply(stored) == seen


@pytest.mark.parametrize(
    "code", ["General", "@", "0", "#,##0.00;[Red](#,##0.00)", "0.00E+00", 'yyyy"سال"mm', '[>=1000000]0,,"M";0']
)
def test_other_formats_leave_the_stored_number(code):
    assert number_format(code) is None


@pytest.mark.parametrize(
    ("text", "factors"),
    [
        ("بودجه ۱۴۰۴ میلیون‌ریال", {10**6}),
        ("ارقام به هزار میلیارد تومان", {10**13}),
        ("Amounts in millions of rials", {10**6}),
        ("مبلغ (ريال)", {1}),
        ("مبلغ (م.ریال)", {UNCLEAR}),
        ("به ده هزار ریال", {UNCLEAR}),
        ("ارقام به میلیون", {UNCLEAR}),
        ("سقف: ۵۰۰ میلیون تومان", set()),
        ("شماره سریال، هزاره، industrial", set()),
    ],
)
def test_a_text_names_a_unit_only_in_so_many_words(text, factors):
    assert factors_in(text) == factors
