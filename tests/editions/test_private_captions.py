"""A private file's name is in no new report, and its caption in no list of changes."""

import json

import pytest
from django.urls import reverse

from editions.domain.differences import differences
from tests.editions import build_editions
from tests.reports.build_year import evidence

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]


@pytest.fixture
def made():
    return build_editions.ready_year()


def test_new_report_stores_no_name(made):
    evidence(made.waiting, made.facilitator, caption="minutes.pdf", sha256="b" * 64)
    document = build_editions.frozen(made).document
    assert "b" * 64 in document
    assert "minutes.pdf" not in document


def test_dropped_name_is_no_change(made):
    evidence(made.waiting, made.facilitator, caption="Kazemi.pdf", sha256="b" * 64)
    document = build_editions.frozen(made).document
    earlier = json.loads(document)
    assert differences(earlier, json.loads(document.replace("Kazemi.pdf", ""))) == []
    assert earlier == json.loads(document)


@pytest.mark.parametrize("is_public", [False, True])
def test_changes_show_only_public_captions(client, made, is_public):
    build_editions.publish(build_editions.frozen(made))
    evidence(made.waiting, made.facilitator, caption="Rent of the hall", sha256="b" * 64, is_public=is_public)
    build_editions.publish(build_editions.frozen(made, erratum="More evidence"))

    page = client.get(reverse("editions:edition_changes", args=[1403, 2])).text

    assert "only in the later version" in page
    assert ("Rent of the hall" in page) == is_public
