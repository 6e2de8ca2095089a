"""Reopening a year whose annual report is published."""

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from council.models import ProgramYear
from council.registries import effects
from tests.editions import build_editions as build_here

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cheap_files")]


def test_published_year_is_reopened(client):
    made = build_here.ready_year()
    ProgramYear.objects.filter(pk=made.year.pk).update(state="running")
    services.close_year(year=made.year, by=made.facilitator)
    build_here.publish(build_here.frozen(made))

    year = services.take_back_step(year=made.year, by=made.facilitator, why="A report is missing")

    assert year.is_reopened
    assert "/progress/1403/editions/1/" in client.get("/progress/1403/").text
    with pytest.raises(ValidationError) as refusal:
        effects.undo_all(year.plans.first().approved_by, made.facilitator, "Wrong plans")
    assert refusal.value.code == "published"

    services.close_year(year=year, by=made.facilitator)
    build_here.publish(build_here.frozen(made, erratum="A report was added."))
    assert "/progress/1403/editions/2/" in client.get("/progress/1403/").text
