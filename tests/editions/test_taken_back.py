"""A new annual report has no words that were taken back and no private number. A published one keeps its bytes."""

import json

import pytest
from django.urls import reverse

from actionplans.models import Verification
from editions.domain.differences import differences
from editions.models import YearEdition
from editions.services import freeze_edition
from editions.services.verifying.histories import history_faults, report_faults
from tests.editions import build_editions
from tests.reports.build_year import evidence
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]
WORDS = "Zqwords of Reza"
PHONE = "09165550177"


@pytest.fixture
def made():
    return build_editions.ready_year()


@pytest.fixture
def returned(made):
    entry = build.entry(made.waiting.activity, 11, narrative=WORDS, obstacle=WORDS, returned="No evidence")
    evidence(entry, made.facilitator, caption=WORDS, is_public=True, sha256="b" * 64)
    return entry


def withdraw(entry):
    Verification.objects.create(entry=entry, verdict="returned", reason="Wrong", is_undo=True, by=entry.recorded_by)


def test_later_version_drops_the_words(client, made, returned):
    first = build_editions.publish(build_editions.frozen(made))
    assert WORDS in first.document
    withdraw(returned)

    second = build_editions.publish(build_editions.frozen(made, erratum="A report was withdrawn"))

    assert WORDS not in second.document
    assert "b" * 64 in second.document
    assert WORDS not in client.get(reverse("editions:edition_changes", args=[1403, 2])).text
    assert YearEdition.objects.get(pk=first.pk).document == first.document
    assert [*history_faults(first), *history_faults(second)] == []


def test_replaced_words_are_left_out(made):
    build.entry(made.waiting.activity, 11, narrative=WORDS)
    build.entry(made.waiting.activity, 12, verified=12)
    edition = build_editions.frozen(made)
    assert WORDS not in edition.document
    assert list(history_faults(edition)) == []


def test_stored_number_is_masked(made):
    text = f"Call {PHONE}"
    entry = build.entry(made.waiting.activity, 11, narrative=text, returned=text)
    evidence(entry, made.facilitator, caption=text, sha256="b" * 64)
    draft = build_editions.draft(made)
    draft.notes.update(reason=text)

    edition = freeze_edition(edition=draft, by=made.facilitator)

    assert PHONE not in edition.document
    assert list(history_faults(edition)) == []
    earlier = json.loads(edition.document.replace("[…]", PHONE))
    assert PHONE in str(earlier)
    assert differences(earlier, json.loads(edition.document)) == []


def test_emptied_text_of_a_standing_report_is_a_fault(made, returned):
    rows = json.loads(build_editions.frozen(made).document)["entries"]
    live = next(row for row in rows if row["narrative"] == WORDS)
    assert list(report_faults(live | {"narrative": ""}, live))
