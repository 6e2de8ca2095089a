"""A field can be filled in with the keys that it asks a phone for."""

import datetime as dt
from decimal import Decimal

import pytest
from django.core.exceptions import ValidationError

from council.admin.editor.kinds import Clock
from members.views.desk.forms import ReviewedForm
from notices.views.buying.forms import AmountField
from persian.figure_fields import FigureField, PercentField
from persian.forms import JalaliDateField, LocalTimeField, PhoneField
from spreadsheets.importing.values import moment_of, time_of

TIME_READERS = {"form": LocalTimeField().clean, "meeting editor": Clock().read, "import": time_of}
TIMES = {
    dt.time(10, 30): ["1030", "۱۰۳۰", "١٠٣٠", "10:30", "10.30", "۱۰٫۳۰", "۱۰/۳۰", "10,30", "10 30", "10:30:00"],
    dt.time(9, 30): ["930", "0930", " ۹ : ۳۰ ", "\u200f9:30", "9:30 AM"],
    dt.time(9): ["9", "09", "900", "ساعت ۹ صبح"],
    dt.time(9, 5): ["905", "9:5"],
    dt.time(16): ["16", "4pm", "۴ عصر", "۱۶ عصر"],
    dt.time(0, 15): ["015", "0015", "12:15 am"],
}
NO_TIMES = ["25", "1060", "2430", "10300", "10.5", "10-12", "-9", "+9", "1_0", "²", ":30", "noon", "9" * 5000]


@pytest.mark.parametrize("read", TIME_READERS.values(), ids=TIME_READERS)
def test_times_are_read_alike(read):
    assert {time: {read(text) for text in texts} for time, texts in TIMES.items()} == {time: {time} for time in TIMES}


@pytest.mark.parametrize("read", TIME_READERS.values(), ids=TIME_READERS)
def test_unclear_times_are_refused(read):
    for text in NO_TIMES:
        with pytest.raises((ValidationError, ValueError), match=r"1430|۱۴۳۰"):
            read(text)


def test_an_imported_time_may_be_a_number_or_24():
    assert time_of(1030.0) == dt.time(10, 30)
    assert time_of("2400") == dt.time(23, 59)


@pytest.mark.parametrize(
    "cell",
    ["1403/06/31 1030", "۱۴۰۳۰۶۳۱ ۱۰۳۰", "1403.06.31 - 10.30", "۳۱ شهریور ۱۴۰۳ ساعت ۱۰۳۰", "ساعت 10.30 1403/6/31"],
)
def test_an_imported_date_has_a_time_without_a_colon(cell):
    assert moment_of(cell) == (dt.date(2024, 9, 21), dt.time(10, 30))


def test_a_final_year_is_no_time():
    assert moment_of("31 06 1403") == (dt.date(2024, 9, 21), None)


def test_a_date_needs_no_slash():
    assert JalaliDateField().clean("۱۴۰۳۰۶۳۱") == dt.date(2024, 9, 21)


def test_an_extension_needs_no_letters():
    assert PhoneField().clean("06133330000#12") == "06133330000 ext. 12"


@pytest.mark.parametrize("field", [PercentField(), AmountField()])
def test_a_decimal_keypad_may_have_a_comma(field):
    assert field.widget.attrs["inputmode"] == "decimal"
    assert field.clean("۱۲,۵") == Decimal("12.5")


def test_a_comma_still_groups_thousands():
    assert AmountField().clean("1,500") == 1500


def test_a_signed_number_gets_the_whole_keyboard():
    assert FigureField().widget.attrs["inputmode"] == "text"


def test_a_licence_number_gets_the_whole_keyboard():
    assert "inputmode" not in ReviewedForm.base_fields["licence_number"].widget.attrs
