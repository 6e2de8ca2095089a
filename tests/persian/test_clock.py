"""Backdating, which loading sample history uses."""

import datetime as dt

import time_machine

from persian import clock, jalali

NOW = dt.datetime(2026, 12, 26, 12, tzinfo=dt.UTC)


@time_machine.travel(NOW, tick=False)
def test_a_backdated_block_has_its_own_day_in_tehran_and_the_real_one_returns():
    moment = dt.datetime(2025, 3, 20, 21, tzinfo=dt.UTC)

    with clock.backdated(moment):
        assert (clock.now(), jalali.today()) == (moment, dt.date(2025, 3, 21))

    assert (clock.now(), jalali.today()) == (NOW, dt.date(2026, 12, 26))


@time_machine.travel(NOW, tick=False)
def test_nothing_is_dated_in_the_future():
    with clock.backdated(NOW + dt.timedelta(hours=1)):
        assert clock.now() == NOW
