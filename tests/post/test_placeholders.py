"""Values find their places in a statement, beside percent signs that are none."""

import pytest
from django.db import connection


@pytest.mark.engines
@pytest.mark.parametrize(
    ("statement", "values", "row"),
    [
        ("SELECT %s, %s", ["a", "%s"], ("a", "%s")),
        ("SELECT '%%s', '5%%', %s", ["a"], ("%s", "5%", "a")),
        ("SELECT %(one)s, %(one)s", {"one": "a"}, ("a", "a")),
    ],
)
def test_values_and_percent_signs_arrive_as_they_are(db, statement, values, row):
    with connection.cursor() as cursor:
        cursor.execute(statement, values)

        assert cursor.fetchone() == row
