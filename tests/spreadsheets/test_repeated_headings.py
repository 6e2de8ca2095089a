"""An everyday word may head two columns of an office's list, although it is also the portal's own heading."""

import pytest

from actionplans.importing.columns import ACTIVITIES, INDICATORS
from council.importing.seats import SEATS
from council.models import Seat
from market.importing.purchases import PURCHASES
from members.importing.columns import FIRMS
from spreadsheets.reading.columns import Columns
from tests.spreadsheets.importers import Wizard
from tests.spreadsheets.importing_fixtures import desk

__all__ = ["desk"]  # a fixture


def test_two_email_columns_are_asked_about(desk):
    heads = ["نام", "نقش", "حق رأی", "از تاریخ", "ایمیل", "ایمیل"]
    row = ["سارا کریمی", "نهاد پشتیبان", "بله", "1403/01/01", "office@example.org", "sara@example.org"]
    wizard = Wizard(desk, "seats", [heads, row])
    assert wizard.problems == []

    wizard.choose("1").write()

    assert Seat.objects.get(person="سارا کریمی").email == "sara@example.org"


@pytest.mark.parametrize(
    ("kind", "heading", "field"),
    [
        (ACTIVITIES, "شروع", "start"),
        (INDICATORS, "مقدار پایه", "from_value"),
        (SEATS, "از تاریخ", "valid_from"),
        (SEATS, "تا تاریخ", "valid_to"),
        (PURCHASES, "مهلت ارسال پیشنهاد", "deadline"),
        (FIRMS, "وب‌سایت", "website"),
        (FIRMS, "تاریخ عضویت", "active_since"),
    ],
)
def test_repeated_everyday_heading_gives_rivals(kind, heading, field):
    columns = Columns(kind.columns)
    heads = [heading, heading]

    placement = columns.arranged(heads, columns.candidates(heads))

    assert list(placement.rivals.values()) == [(field, [0, 1])]


@pytest.mark.parametrize(
    ("kind", "heads", "field"),
    [
        (SEATS, ["ایمیل", "پست الکترونیک"], "email"),
        (SEATS, ["از تاریخ", "شروع عضویت"], "valid_from"),
        (ACTIVITIES, ["شروع", "تاریخ شروع"], "start"),
    ],
)
def test_everyday_heading_outranks_no_synonym(kind, heads, field):
    columns = Columns(kind.columns)

    placement = columns.arranged(heads, columns.candidates(heads))

    assert list(placement.rivals.values()) == [(field, [0, 1])]
