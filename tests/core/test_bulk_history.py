"""The history of many new rows says what the library would have written."""

import pytest
from simple_history.utils import bulk_create_with_history

from core.db.bulk_history import begin_histories
from members.models import Firm
from tests.members.build_firms import entity_id
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def firms(first):
    return [
        Firm(name=f"{n}", slug=f"s{n}", tracking_code=f"c{n}", legal_kind="company", national_id=entity_id(n))
        for n in range(first, first + 3)
    ]


def test_copied_histories_are_those_of_the_library():
    by = build.user()
    theirs = bulk_create_with_history(firms(1), Firm, default_user=by)
    ours = Firm.objects.bulk_create(firms(11))

    begin_histories(ours, by=by)
    begin_histories([], by=by)

    found = []
    for rows in (theirs, ours):
        lines = Firm.history.filter(pk__gt=0, id__in=[row.pk for row in rows]).order_by("id")
        assert [(line.id, line.name, line.national_id) for line in lines] == [
            (row.pk, row.name, row.national_id) for row in rows
        ]
        own = {"history_id", "history_date", "id", "name", "slug", "tracking_code", "national_id", "sort_text"}
        own |= {"created_at"}
        found.append([{name: value for name, value in line.items() if name not in own} for line in lines.values()])
    assert found[0] == found[1]
    assert found[1][0]["history_user_id"] == by.pk
