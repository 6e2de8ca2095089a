"""A finding's page shows no more of its proof than the plan's history does."""

import pytest
from django.urls import reverse

from actionplans.models import Evidence
from actionplans.services.returns import withdraw_report
from tests.market import build_findings as make

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]


def test_withdrawn_proof_has_no_caption(client, facilitator):
    finding, proof = make.closed()
    Evidence.objects.update(caption="Reza, 09165550177")
    url = reverse("market:finding_detail", args=[finding.number])
    make.give_back(proof)
    assert "Reza, […]" in client.get(url).text

    withdraw_report(row=proof, reason="Wrong row", by=facilitator)

    assert "Reza" not in client.get(url).text
