"""A closed year that an edition tells of stays closed."""

import pytest
from django.core.exceptions import ValidationError

from actionplans import services
from council.models import ProgramYear
from tests.editions import build_editions as build_here

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("cheap_files")]


def test_a_year_is_reopened_until_an_edition_of_the_closed_year_is_published():
    made = build_here.ready_year()
    ProgramYear.objects.filter(pk=made.year.pk).update(state="running")
    services.close_year(year=made.year, by=made.facilitator)
    edition = build_here.frozen(made)

    services.take_back_step(year=made.year, by=made.facilitator, why="گزارشی جا مانده بود")
    services.close_year(year=made.year, by=made.facilitator)
    build_here.publish(edition)  # frozen before this closing: it says nothing of it
    services.take_back_step(year=made.year, by=made.facilitator, why="گزارشی جا مانده بود")
    services.close_year(year=made.year, by=made.facilitator)
    build_here.publish(build_here.frozen(made, erratum="یک گزارش افزوده شد."))

    with pytest.raises(ValidationError) as caught:
        services.take_back_step(year=made.year, by=made.facilitator, why="باز هم")
    assert caught.value.code == "published"
