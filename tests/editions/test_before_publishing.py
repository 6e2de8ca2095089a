"""The closing report while no annual report is published."""

import pytest
from django.urls import reverse

from tests.editions import build_editions
from tests.editions.test_closing_report import JUDGEMENTS, PDF

pytestmark = pytest.mark.django_db


def test_a_report_that_the_council_has_not_published_is_not_used(client, staff):
    build_editions.frozen()
    client.force_login(staff)

    refused = client.post(reverse("admin:editions_closingreport_add"), JUDGEMENTS | {"is_published": "on"})

    assert list(refused.context["adminform"].form.errors) == ["is_published"]
    assert PDF.removeprefix("/en") not in refused.text
    assert client.get(PDF).status_code == 404
