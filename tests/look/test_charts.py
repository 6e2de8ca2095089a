"""The chart components: one scale for bars, time from left to right, and missing values that are not zero."""

import re

import pytest
from django.utils.translation import override

from core.charts.bars import meter, stacked_bar
from core.charts.plot import axis_values
from core.charts.trends import Period, Series, column_chart, line_chart

YEARS = [Period("2022/23"), Period("2023/24"), Period("2024/25", "50 firms")]


def widths(svg):
    return dict(re.findall(r'class="(\w+)" width="([\d.]+)%"', svg))


def test_a_bar_is_drawn_on_the_scale_it_is_given_and_never_leaves_it():
    assert widths(meter(5, scale=20, track=10, pending=8)) == {"track": "50", "pending": "40", "fill": "25"}
    assert widths(meter(120)) == {"track": "100", "fill": "100"}
    assert widths(meter(None)) == {"track": "100"}
    assert widths(meter(0, scale=0)) == {}


@pytest.mark.parametrize(("language", "starts"), [("en", ["0", "75"]), ("fa", ["25", "0"])])
def test_a_stacked_bar_follows_the_text_direction(language, starts):
    with override(language):
        assert re.findall(r'<rect x="([\d.]+)%"', stacked_bar([("a", 3, ""), ("b", 0, ""), ("c", 1, "")])) == starts


@pytest.mark.parametrize(
    ("largest", "values"), [(854, [0, 500, 1000]), (101, [0, 50, 100, 150]), (55, [0, 20, 40, 60]), (0, [0, 1])]
)
def test_an_axis_starts_at_zero_and_has_round_steps(largest, values):
    assert axis_values(largest) == values


@pytest.mark.parametrize("language", ["fa", "en"])
def test_a_line_runs_left_to_right_in_both_languages(language):
    with override(language):
        chart = line_chart("Jobs", YEARS, Series([250, 500, 1000]))

    assert re.findall(r'<polyline points="([^"]+)"', chart) == ["16.7,75.0 50.0,50.0 83.3,0.0"]


def test_a_missing_value_interrupts_the_line_and_is_not_drawn_as_zero():
    with override("en"):
        line, columns = line_chart("Jobs", YEARS, Series([5, None, 7])), column_chart("People", YEARS, [None, 0, 7])

    assert ("<polyline" in line, line.count("<circle"), line.count(">No data<")) == (False, 2, 1)
    assert 'aria-label="People: 2022/23: No data; 2023/24: 0; 2024/25: 7"' in columns


def test_text_in_a_chart_stays_text():
    assert "<b>" not in line_chart('"><b>', [Period("<b>")], Series([1], "<b>"), Series([2], "<b>"))
