"""The schema describes every field of a document, and refuses what is none."""

import copy
import json

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.utils import translation
from jsonschema import Draft202012Validator

from actionplans.services import close_year
from actionplans.services.earlier_approval import record_earlier_approval
from council.models import Meeting
from council.services.paper_decisions import Paper
from editions.domain import told
from editions.domain.document import (
    SCHEMA,
    SCHEMA_2,
    SCHEMA_3,
    SCHEMA_4,
    SCHEMA_5,
    SCHEMA_6,
    SCHEMA_7,
    SCHEMA_8,
    SCHEMA_9,
    SCHEMA_10,
    SCHEMA_11,
    SCHEMA_12,
    SCHEMA_14,
    SCHEMA_15,
)
from editions.domain.document.schemas import schema_text
from editions.services import begin_edition, freeze_edition
from editions.services.verifying import faults
from reports.domain.wording.words import Words
from tests.editions import build_document, read_outputs
from tests.editions import build_editions as build_here
from tests.support import build
from tests.support.world import PDF


def validator(number):
    return Draft202012Validator(json.loads(schema_text(number)))


VALIDATOR, SECOND, THIRD, FOURTH, FIFTH, SIXTH, SEVENTH, EIGHTH, NINTH, TENTH = map(validator, range(1, 11))
LATEST = validator(15)


def objects(part):
    """Every schema of an object with fields."""
    if isinstance(part, dict):
        if "properties" in part:
            yield part
        for value in part.values():
            yield from objects(value)
    elif isinstance(part, list):
        for value in part:
            yield from objects(value)


@pytest.mark.parametrize(
    ("found", "name"),
    [
        (VALIDATOR, SCHEMA),
        (SECOND, SCHEMA_2),
        (THIRD, SCHEMA_3),
        (FOURTH, SCHEMA_4),
        (FIFTH, SCHEMA_5),
        (SIXTH, SCHEMA_6),
        (SEVENTH, SCHEMA_7),
        (EIGHTH, SCHEMA_8),
        (NINTH, SCHEMA_9),
        (TENTH, SCHEMA_10),
        (validator(11), SCHEMA_11),
        (validator(12), SCHEMA_12),
        (validator(14), SCHEMA_14),
        (LATEST, SCHEMA_15),
    ],
)
def test_it_is_a_schema_and_names_itself(found, name):
    Draft202012Validator.check_schema(found.schema)

    assert found.schema["$id"] == found.schema["properties"]["schema"]["const"] == name


def test_every_field_is_described_and_asked_for_and_no_other_is_allowed():
    parts = [part for number in range(1, 11) for part in objects(validator(number).schema)]

    assert parts
    for part in parts:
        assert part["additionalProperties"] is False
        assert sorted(part["required"]) == sorted(part["properties"])
        assert [name for name, field in part["properties"].items() if not field.get("description")] == []


@pytest.mark.parametrize(
    "document",
    [build_document.document(), build_document.nearly_empty(), read_outputs.moved(build_document.document())],
    ids=["whole", "nearly empty", "moved"],
)
def test_the_documents_that_other_tests_are_about_fit(document):
    assert [f"{error.json_path}: {error.message}" for error in VALIDATOR.iter_errors(document)] == []


def test_a_tie_that_the_chair_decided_needs_the_second_schema():
    document = build_document.document()
    tie = {"for": 4, "against": 4, "abstain": 0, "chair": "for"}
    document["decisions"][0]["votes"] = tie

    assert not VALIDATOR.is_valid(document)
    assert SECOND.is_valid(document | {"schema": SCHEMA_2})
    with translation.override("en"):
        said = "4 for, 4 against, 0 abstained; the vote was tied; the chair’s casting vote was in favour"
        assert told.votes(tie, Words()) == said


def test_a_decision_by_mail_needs_the_second_schema():
    document = build_document.document()
    mail = {"for": 4, "against": 1, "abstain": 0, "by_mail": True}
    document["decisions"][0] |= {"number": "1403/00-01", "meeting": "1403-00", "votes": mail}

    assert not VALIDATOR.is_valid(document)
    assert SECOND.is_valid(document | {"schema": SCHEMA_2})
    with translation.override("en"):
        assert told.votes(mail, Words()) == "4 for, 1 against, 0 abstained; by correspondence"


@pytest.mark.django_db
def test_an_edition_with_a_decision_by_mail_names_its_schema_and_verifies(client):
    made = build_here.ready_year()
    between = Meeting.rows.create(year=made.meeting.year, number=0, held_on=made.meeting.held_on)
    build.adopted_decision(build.agenda_item(between), votes_for=4, votes_against=1)
    edition = build_here.publish(build_here.frozen(made))

    page = client.get("/en/progress/1403/editions/1/").text

    assert [error.message for error in LATEST.iter_errors(json.loads(edition.document))] == []
    assert "4 for, 1 against, 0 abstained; by correspondence" in page
    assert "/progress/editions/schema-15.json" in page
    assert [fault for fault in faults() if "decision" in fault or "document" in fault] == []


@pytest.mark.django_db
def test_an_edition_with_a_tie_says_who_decided_names_its_schema_and_verifies(client):
    made = build_here.ready_year()
    build.adopted_decision(build.agenda_item(made.meeting), votes_for=4, votes_against=4, chair_vote="for")
    edition = build_here.publish(build_here.frozen(made))

    page = client.get("/en/progress/1403/editions/1/").text

    assert [error.message for error in LATEST.iter_errors(json.loads(edition.document))] == []
    assert "the chair’s casting vote was in favour" in page
    assert "/progress/editions/schema-15.json" in page
    assert [fault for fault in faults() if "decision" in fault or "document" in fault] == []


@pytest.mark.django_db
def test_the_document_of_a_year_fits_and_a_mutated_one_does_not():
    document = json.loads(build_here.frozen().document)
    assert [error.message for error in LATEST.iter_errors(document)] == []

    for mutate in (
        lambda new: new.update(extra=1),
        lambda new: new.pop("plans"),
        lambda new: new["progress"].update(verified=35.3),
        lambda new: new["progress"].update(verified="35.3"),
        lambda new: new["plans"][0].update(status="fine"),
        lambda new: new["plans"][0]["activities"][0].update(id=17),
        lambda new: new["entries"][0].update(key="17"),
        lambda new: new["entries"][0]["recorded_by"].update(name="کسی"),
        lambda new: new["chain"].update(previous="abc"),
        lambda new: new["edition"].update(as_of="30 Esfand"),
    ):
        new = copy.deepcopy(document)
        mutate(new)
        assert not LATEST.is_valid(new)


@pytest.mark.parametrize("number", [1, 2])
@pytest.mark.django_db
def test_the_schema_is_served_and_describes_what_is_frozen(client, django_assert_num_queries, number):
    with django_assert_num_queries(0):
        response = client.get(f"/progress/editions/schema-{number}.json")

    assert response.headers["Content-Type"] == "application/schema+json"
    assert json.loads(response.content)["properties"].keys() == build_document.document().keys()


def test_report_names_paper_minutes(staff):
    plan = build.plan(year=build.year(state="planning"))
    activity = build.activity(plan)
    paper = Paper(build.APPROVAL_DAY, "12/345", SimpleUploadedFile("minutes.pdf", PDF))
    record_earlier_approval(year=plan.year, paper=paper, by=staff)
    build.entry(activity, 100, verified=100)
    close_year(year=plan.year, by=staff)
    plan.year.refresh_from_db()

    edition = freeze_edition(edition=begin_edition(year=plan.year, by=staff), by=staff)

    document = json.loads(edition.document)
    LATEST.validate(document)
    with translation.override("en"):
        note = told.votes(document["decisions"][0]["votes"], Words())
    assert note == "Entered from paper minutes no. 12/345 by industrial parks staff"
