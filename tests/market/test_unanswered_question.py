"""A question awaits an answer only while the buyer can give one."""

import pytest
from django.urls import reverse

from market.models import Need
from market.services.explaining import ask_question
from tests.market import build_needs
from tests.support import build
from tests.support.surfaces import text_at

pytestmark = pytest.mark.usefixtures("db", "english", "cluster")
AWAITING = "awaiting the buyer’s answer"


@pytest.mark.parametrize("state", [Need.State.OPEN, Need.State.CLOSED])
def test_question_stops_waiting_at_the_deadline(client, state):
    person = build.user()
    firm = build_needs.firm_of(person)
    need = build_needs.need()
    ask_question(need=need, firm=firm, by=person, text="Is delivery included?")
    client.force_login(person)
    url = reverse("market:firm_need", args=[firm.tracking_code, need.number])
    assert AWAITING in text_at(client, url)

    build_needs.past(need)
    Need.objects.update(state=state)

    assert AWAITING not in text_at(client, url)
    assert "The buyer did not answer this question." in text_at(client, url)
