"""A new annual report has no words that were taken back and no private number. A published one keeps its bytes."""

import json

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from actionplans.models import Verification
from editions.domain import todo
from editions.domain.differences import differences
from editions.domain.todo import missing_of
from editions.hooks.delay_reasons import published_reasons
from editions.models import YearEdition
from editions.services import freeze_edition
from editions.services.verifying.histories import history_faults, report_faults
from tests.editions import build_editions
from tests.reports.build_year import evidence
from tests.support import build
from tests.support.private_numbers import numbers_allowed

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english", "cheap_files")]
WORDS = "Zqwords of Reza"
OBSTACLE = "Reza Ahmadi took the moulds from the shop"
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


def quoting_draft(made, **fields):
    draft = build_editions.draft(made, **fields)
    draft.notes.filter(subject="1403/1").update(reason=f"{OBSTACLE}. We are replacing them.")
    return draft


@pytest.fixture
def obstacle(made):
    return build.entry(made.waiting.activity, 11, obstacle=OBSTACLE, returned="No evidence")


def test_reason_that_quotes_a_withdrawn_report_is_asked_for_again(made, obstacle):
    draft = quoting_draft(made)
    assert missing_of(draft) == []
    withdraw(obstacle)

    [task] = missing_of(draft)

    assert "taken back" in task
    with pytest.raises(ValidationError):
        freeze_edition(edition=draft, by=made.facilitator)


def test_optional_reason_loses_the_quotation(made, obstacle, monkeypatch):
    monkeypatch.setattr(todo, "predates_portal", lambda year: True)
    draft = quoting_draft(made)
    withdraw(obstacle)
    document = freeze_edition(edition=draft, by=made.facilitator).document
    assert OBSTACLE not in document
    assert "We are replacing them." in document


def test_inherited_obstacle_may_be_quoted(made, obstacle):
    withdraw(obstacle)
    build.entry(made.waiting.activity, 12, obstacle=f"{OBSTACLE} in spring", verified=12)
    assert f"{OBSTACLE}. We" in freeze_edition(edition=quoting_draft(made), by=made.facilitator).document


def test_word_for_none_is_no_quotation(made):
    withdraw(build.entry(made.waiting.activity, 11, corrective_action="ندارد"))
    draft = build_editions.draft(made)
    draft.notes.update(corrective_action="ندارد")
    assert missing_of(draft) == []


def test_published_quotation_stays_only_in_its_own_report(client, made, obstacle):
    build_editions.publish(freeze_edition(edition=quoting_draft(made), by=made.facilitator))
    assert 1 in published_reasons(made.year, made.year.end)
    withdraw(obstacle)
    assert list(published_reasons(made.year, made.year.end)) == [2]

    build_editions.publish(build_editions.frozen(made, erratum="A report was withdrawn"))

    assert OBSTACLE not in client.get(reverse("editions:edition_changes", args=[1403, 2])).text


def test_replaced_words_are_left_out(made):
    build.entry(made.waiting.activity, 11, narrative=WORDS)
    build.entry(made.waiting.activity, 12, verified=12)
    edition = build_editions.frozen(made)
    assert WORDS not in edition.document
    assert list(history_faults(edition)) == []


def test_stored_number_is_masked(made):
    text = f"Call {PHONE}"
    with numbers_allowed():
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
