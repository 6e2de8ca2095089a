"""The change in the same firms' sales is public only if no sum can be subtracted from it to expose a firm."""

import pytest

from members.models import ReturnRound
from members.services.returns import close_round
from post.tasks import clock
from tests.members import build_firms
from tests.support import build

pytestmark = pytest.mark.django_db


def firms(count):
    return [build_firms.firm(active_since=build_firms.LONG_AGO) for _number in range(count)]


def survey(year, sales, *, closed=True, **fields):
    """``sales``: local sales by firm."""
    for firm, amount in sales.items():
        build_firms.firm_return(firm, build.year(year), is_published=False, local_sales=amount, **fields)
    if closed:
        close_round(return_round=build_firms.return_round(build.year(year)), by=build.user())


def growth(year=1403):
    return ReturnRound.objects.get(year__year=year).sales_growth


def test_firms_that_answered_in_one_year_only_do_not_count():
    same = firms(5)
    survey(1402, dict.fromkeys(same, 1000))
    survey(1403, dict.fromkeys(same, 1100) | dict.fromkeys(firms(3), 90_000))

    assert growth() == {"local_sales": "10.0"}


@pytest.mark.parametrize(("left", "joined"), [(0, 1), (0, 2), (1, 0), (1, 1)])
def test_it_is_withheld_if_the_totals_would_give_away_who_came_or_left(left, joined):
    same = firms(6)
    survey(1402, dict.fromkeys(same + firms(left), 1000))
    survey(1403, dict.fromkeys(same + firms(joined), 1100))

    assert growth() == {}


def test_newcomers_without_sales_hide_nobody():
    same = firms(6)
    survey(1402, dict.fromkeys(same, 1000))
    survey(1403, dict.fromkeys(same + firms(1), 1100) | dict.fromkeys(firms(4), 0))

    assert growth() == {}


def test_a_row_of_an_older_annual_report_cannot_be_used_to_single_out_a_newcomer():
    same, small = firms(6), firms(5)
    survey(1402, dict.fromkeys(same, 1000), staff=60)
    survey(1403, dict.fromkeys(small, 500), closed=False, staff=20)
    survey(1403, dict.fromkeys(same + firms(1), 1100), staff=60)
    assert growth() == {"local_sales": "10.0"}
    row = ReturnRound.objects.get(year__year=1403)
    row.published["money_moves"], row.sales_growth = {"local_sales": {"size/small": [1]}}, None
    row.save()

    clock.jobs()["survey snapshots"]()

    assert growth() == {}


def test_two_percentages_cannot_be_combined_to_single_out_a_firm():
    same, (single,), passing = firms(6), firms(1), firms(3)
    survey(1401, dict.fromkeys(same, 1000))
    survey(1402, dict.fromkeys([*same, single, *passing], 1100))
    survey(1403, dict.fromkeys([*same, single], 1200))

    assert (growth(1402), growth(1403)) == ({"local_sales": "10.0"}, {})


def test_fewer_than_five_of_the_same_firms_are_too_few():
    same = firms(4)
    survey(1402, dict.fromkeys(same + firms(5), 1000))
    survey(1403, dict.fromkeys(same + firms(5), 1100))

    assert growth() == {}


def test_it_waits_until_both_surveys_are_closed_and_the_job_decides_it_for_older_ones():
    same = firms(5)
    survey(1402, dict.fromkeys(same, 1000), closed=False)
    survey(1403, dict.fromkeys(same, 800))
    assert growth() is None
    survey(1402, {})
    assert growth() == {"local_sales": "-20.0"}

    ReturnRound.objects.update(sales_growth=None)
    clock.jobs()["survey snapshots"]()

    assert growth() == {"local_sales": "-20.0"}
