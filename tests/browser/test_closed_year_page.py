"""A closed year's page in a browser."""

import pytest

from tests.reports.build_year import small_year
from tests.support import build

pytestmark = pytest.mark.release


def unfold(page):
    page.evaluate("document.querySelectorAll('main details').forEach(fold => { fold.open = true })")


def test_closed_year_is_accessible(look_over):
    build.year(state="closed")
    year = small_year()
    build.reading(build.indicator(year.one, baseline_value=10), 60, verified=60)
    build.reading(build.indicator(year.one, direction="down", title="زمان رفع خرابی " * 8), 120, verified=120)
    build.reading(build.indicator(year.two, target=10**13), 1, verified=42 * 10**12)
    build.indicator(year.two)
    build.approve(year.one)
    year.one.indicators.update(target=80)
    build.approve(year.one)
    for plan in (year.one, year.two):
        build.payment(build.funding(plan, approved=1_000_000))

    assert look_over("/progress/1403/", prepare=unfold, public=True) == []
