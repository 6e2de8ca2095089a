"""A price index that is far out of line with its neighbours gets a question."""

import re
from decimal import Decimal

import pytest

from filing.data_checks import open_findings
from reports.domain.prices import Prices
from reports.models import PriceIndex
from tests.reports.build_results import index
from tests.support import build

ADD = "/en/admin/reports/priceindex/add/"


@pytest.mark.parametrize(
    ("year", "value", "is_break"), [(1402, 145, False), (1402, 45, True), (1402, 210, True), (1403, 210, False)]
)
def test_a_fall_or_more_than_a_doubling_a_year_is_a_break(year, value, is_break):
    assert bool(Prices({1401: Decimal(100), year: Decimal(value)}).breaks()) == is_break


@pytest.mark.django_db
def test_only_the_questioned_value_is_confirmed_and_it_is_listed_until_the_series_fits(client, staff):
    first = index(1402, 100)
    client.force_login(staff)
    typed = {"year": build.year(1403).pk, "value": "45", "source": "مرکز آمار"}

    asked = client.post(ADD, typed)
    assert "from 100 in 2023/24 to 45 in 2024/25. Are both on the same base?" in asked.text
    typed["questioned"] = re.search('name="questioned" value="(.*?)"', asked.text)[1]
    assert client.post(ADD, typed | {"value": "1450"}).status_code == 200
    assert client.post(ADD, typed).status_code == 302

    assert len(open_findings("price-breaks")) == 1
    PriceIndex.objects.filter(pk=first.pk).update(value=31)
    assert open_findings("price-breaks") == []
