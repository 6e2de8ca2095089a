"""How plans say when something is done."""

import datetime as dt

import pytest

from actionplans.importing.periods import period_of
from persian.jalali import to_gregorian


def day(text):
    return to_gregorian(*map(int, text.split("/")))


@pytest.mark.parametrize(
    ("said", "first", "last"),
    [
        ("۲۶ اردیبهشت ۱۴۰۳", "1403/2/26", "1403/2/26"),
        (dt.datetime(2024, 5, 15), "1403/2/26", "1403/2/26"),
        ("خرداد", "1402/3/1", "1402/3/31"),
        ("خرداد ماه ۱۴۰۳", "1403/3/1", "1403/3/31"),
        ("اسفند ۱۴۰۳", "1403/12/1", "1403/12/30"),
        ("فروردین تا خرداد", "1402/1/1", "1402/3/31"),
        ("فروردین الی خرداد ۱۴۰۳", "1403/1/1", "1403/3/31"),
        ("1403/02/01 تا 1403/05/31", "1403/2/1", "1403/5/31"),
        ("سه‌ماهه دوم", "1402/4/1", "1402/6/31"),
        ("سه ماهه چهارم ۱۴۰۳", "1403/10/1", "1403/12/30"),
        ("نیمه دوم سال", "1402/7/1", "1402/12/29"),
        ("تابستان", "1402/4/1", "1402/6/31"),
        ("در طول سال", "1402/1/1", "1402/12/29"),
        ("مهر و آبان", "1402/7/1", "1402/8/30"),
        ("مهر، آبان و آذر ۱۴۰۴", "1404/7/1", "1404/9/30"),
        ("مهر-آذر", "1402/7/1", "1402/9/30"),
        ("از مهرماه تا دی‌ماه", "1402/7/1", "1402/10/30"),
        ("بهمن تا فروردین ۱۴۰۴", "1403/11/1", "1404/1/31"),
        ("1404/07", "1404/7/1", "1404/7/30"),
        ("1404/02/01-1404/04/31", "1404/2/1", "1404/4/31"),
        ("۳ ماهه اول", "1402/1/1", "1402/3/31"),
        ("مستمر", "1402/1/1", "1402/12/29"),
    ],
)
def test_a_time_has_its_first_and_its_last_day(said, first, last):
    assert period_of(said, 1402) == (day(first), day(last))


def test_months_with_a_gap_are_no_period():
    with pytest.raises(ValueError, match="متوالی نیستند"):
        period_of("مهر و دی", 1402)


@pytest.mark.parametrize("said", ["به‌زودی", "سه‌ماهه پنجم", "۳۲ خرداد ۱۴۰۳", "3 ماه"])
def test_what_is_no_time_is_refused(said):
    with pytest.raises(ValueError, match=r"[/۰]"):
        period_of(said, 1402)
