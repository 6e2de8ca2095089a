"""The button that undoes a year's step is named after what it does."""

import pytest
from django.urls import reverse

from council.models import ProgramYear
from tests.support import build
from tests.support.forms import submit_form


@pytest.mark.usefixtures("english", "cluster")
def test_button_says_reopen(staff_client):
    build.year(state="closed")

    submit_form(staff_client, reverse("admin:actionplans_year", args=[1403]), {"why": "Late"}, button="Reopen the year")

    assert ProgramYear.objects.get().state == "running"
