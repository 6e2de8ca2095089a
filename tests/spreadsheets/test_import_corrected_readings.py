"""Imported readings that replace unchecked ones of their date."""

import datetime as dt

import pytest

from actionplans.domain.replacing import Earlier
from actionplans.models import Indicator, IndicatorReading
from actionplans.services import record_reading
from actionplans.services.returns import return_import
from filing.models import ImportBatch
from tests.spreadsheets.answering import settle, subjects
from tests.spreadsheets.importers import TRAINED, Wizard, build_cluster

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = dt.date(2024, 9, 21)


@pytest.fixture
def upload(client, facilitator):
    """250 was typed for the day."""
    build_cluster()
    record_reading(indicator=Indicator.objects.get(title=TRAINED), as_of=DAY, value=250, note="Typed", by=facilitator)
    client.force_login(facilitator)
    return lambda value: Wizard(client, "readings", [["Indicator", "As of", "Value"], [TRAINED, "1403/06/31", value]])


def waiting():
    return list(IndicatorReading.objects.waiting().values_list("value", "note"))


def test_import_replaces_and_inherits(upload):
    wizard = upload(205)
    assert "replace an unverified figure" in wizard.text()
    wizard.accept()
    assert waiting() == [(205, "Typed")]


def test_corrected_value_is_asked_about(upload):
    upload(205).accept()
    wizard = upload(250)
    assert subjects(wizard) == {"corrected"}
    settle(wizard, corrected="record").accept()
    assert waiting() == [(250, "Typed")]


@pytest.mark.parametrize(("earlier", "left"), [(Earlier.WITHDRAW, []), (Earlier.RESTORE, [(250, "Typed")])])
def test_returned_import_follows_the_choice(upload, supervisor, earlier, left):
    upload(205).accept()
    return_import(batch=ImportBatch.objects.get(), reason="Wrong month", by=supervisor, earlier=earlier)
    assert waiting() == left
