"""Results and the closing report while no annual report is published."""

import pytest
from django.urls import reverse

from editions.document import SCHEMA_4
from editions.interim.reading import state_document
from tests.editions import build_document, build_editions
from tests.editions.test_closing_report import JUDGEMENTS, PDF
from tests.editions.test_schema import FOURTH

pytestmark = pytest.mark.django_db


def test_a_named_course_type_needs_schema_4_even_without_results(monkeypatch):
    course = build_document.document()["trainings"]
    course["courses"][0]["kind_name"] = {"fa": "بافندگی", "en": "Weaving"}
    monkeypatch.setattr("editions.document.building.training_facts", lambda _year: course)
    made = build_editions.ready_year()

    document = state_document(made.year, made.year.end)

    assert document["schema"] == SCHEMA_4
    assert [error.json_path for error in FOURTH.iter_errors(document) if "trainings" in error.json_path] == []
    assert not any(document["results"].values())


def test_a_report_that_the_council_has_not_published_is_not_used(client, staff):
    build_editions.frozen()
    client.force_login(staff)

    refused = client.post(reverse("admin:editions_closingreport_add"), JUDGEMENTS | {"is_published": "on"})

    assert list(refused.context["adminform"].form.errors) == ["is_published"]
    assert PDF.removeprefix("/en") not in refused.text
    assert client.get(PDF).status_code == 404
