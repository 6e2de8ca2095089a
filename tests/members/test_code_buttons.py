"""The last page of a registration, where the code is typed."""

import pytest
from lxml import html

from tests.members import registering

pytestmark = pytest.mark.usefixtures("cluster")


def buttons(client, contact):
    registering.prepare()
    token, _draft = registering.begin(client, contact)
    registering.fill_all(token)
    page = html.fromstring(client.get(registering.address(token, "check")).text)
    return [(one.get("value"), one.get("class")) for one in page.xpath("//form[@data-register]//button")]


def test_new_code_is_a_link_below_send(client):
    """Enter presses a form's first button."""
    assert buttons(client, registering.EMAIL)[:2] == [("send", "btn btn--full"), ("resend", "link-button")]


def test_no_new_code_without_messages(client, no_messages):
    assert [value for value, _look in buttons(client, "06133330000")] == ["send", "back", "later"]
