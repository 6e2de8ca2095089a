"""Informal ways to write a value in an imported list or a pasted notice."""

import datetime as dt

from market.domain.purchases.notice_deadline import read_deadline
from market.domain.purchases.time_left import time_left
from persian.contacts import read_phone
from spreadsheets.importing.inspection import is_ditto


def test_ditto_marks_may_have_dashes_or_be_phrases():
    assert all(map(is_ditto, ['-"-', "به شرح فوق", "Same as above"]))
    assert not any(map(is_ditto, ["-", "شرح خدمات"]))


def test_the_first_of_several_phone_lines_is_used():
    assert read_phone("06133330001 (۱۰ خط)") == read_phone("061-33330001 و 2") == "06133330001"


def test_time_left_may_be_in_words_or_weeks():
    assert time_left("یک روز و بیست و دو ساعت") == dt.timedelta(hours=46)
    assert time_left("حدود ۲ هفته") == dt.timedelta(days=14)


def test_the_first_day_for_bids_is_not_the_deadline():
    opening = "شروع ارسال پیشنهاد: 1405/10/12"
    assert read_deadline(opening) == {}
    assert read_deadline(f"{opening}\nپایان ارسال پیشنهاد: 1405/10/23")["deadline_0"] == "۱۴۰۵/۱۰/۲۳"
