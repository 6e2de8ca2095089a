"""The evidence for the number of member firms shows only sizes that the firms made public."""

import pytest
from django.utils import translation

from members.models import Firm
from persian.jalali import today
from reports.domain.measures import of_sizes
from tests.members import build_firms


@pytest.mark.django_db
def test_hidden_and_unrecorded_share_a_row():
    build_firms.firm(size="small")
    build_firms.firm(size="medium", shows_size=False)
    build_firms.firm(size="")

    with translation.override("en"):
        rows = of_sizes(None, today(), today())[1]
        small = str(Firm.Size.SMALL.label)

    assert rows == [["hidden or not recorded", 2], [small, 1]]
