"""«This year» of a quotation is the year in which it was said, so every quotation bears its day."""

import pytest

from council.models import Statement
from tests.reports.shown import shown
from tests.support import build

pytestmark = pytest.mark.django_db
OTHERS = ["/handover/", "/ideas/", "/council/institutions/", "/market/cases/", "/market/needs/", "/trainings/"]


def test_a_quotation_bears_the_day_on_which_it_was_published(client):
    build.cluster()
    source = build.source()
    for order, topic in enumerate(Statement.Topic.values, 1):
        Statement.objects.create(source=source, order=order, topic=topic, speaker="گوینده", text="امسال آغاز می‌شود.")

    quotations = [quotation.text for quotation in shown(client.get("/market/")).all("blockquote")]
    assert quotations
    assert [text for text in quotations if "گوینده ۲۶ اردیبهشت ۱۴۰۳" not in text] == []
    assert [address for address in OTHERS if "امسال آغاز می‌شود." in client.get(address).text] == []
