"""The description of the API: a change of it is seen, and it is wished for."""

import http.client
import json
from pathlib import Path

import pytest
from openapi_spec_validator import OpenAPIV31SpecValidator

from opendata.api import openapi
from opendata.dictionary import RULES
from opendata.fields import Kind
from opendata.tables import TABLES

COPY = Path(__file__).resolve().parents[2] / "docs" / "guide" / "openapi-v1.json"


def written():
    return json.dumps(openapi(), ensure_ascii=False, indent=1, sort_keys=True) + "\n"


def test_the_description_is_the_committed_one(pytestconfig):
    """After a wished change: run this file with ``--write-access`` and read the difference."""
    if pytestconfig.getoption("--write-access"):
        COPY.write_text(written(), encoding="utf-8")

    assert COPY.read_text(encoding="utf-8") == written()


def test_it_is_the_same_whatever_python_calls_a_status(monkeypatch):
    """3.13 renamed 422."""
    for status in http.client.responses:
        monkeypatch.setitem(http.client.responses, status, "Called otherwise")

    assert openapi.__wrapped__() == json.loads(COPY.read_text(encoding="utf-8"))


def test_it_is_openapi_3_1_and_documents_each_answer():
    document = openapi()

    assert document["openapi"] == "3.1.0"
    assert document["info"]["license"]["name"] == "CC BY 4.0"
    assert document["paths"]
    for path, operations in document["paths"].items():
        assert list(operations) == ["get"], path
        moved = {"301"} if path.endswith("/firms/{slug}") else set()
        assert set(operations["get"]["responses"]) == {"200", "304", "400", "404", "405", "422"} | moved, path


def test_every_field_has_a_meaning_an_example_of_its_own_kind_and_a_rule_that_exists():
    assert TABLES
    for table in TABLES.values():
        names = [field.name for field in table.fields]
        assert names, table.name
        assert len(names) == len(set(names)), table.name
        assert "id" not in names
        for field in table.fields:
            assert field.means, (table.name, field.name)
            assert not field.rule or field.rule in RULES
            if field.kind in (Kind.WHOLE, Kind.RIALS):
                assert type(field.example) is int, (table.name, field.name)
        assert {part.name for part in table.key} <= set(names)


def test_no_number_is_a_float():
    assert '"type": "number"' not in json.dumps(openapi())


@pytest.mark.django_db
def test_what_is_served_is_this_document_and_a_valid_one(client):
    served = client.get("/api/v1/openapi.json").json()

    assert served == openapi()
    assert [error.message for error in OpenAPIV31SpecValidator(served).iter_errors()] == []
