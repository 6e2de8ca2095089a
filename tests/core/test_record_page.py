"""The record page and its actions, tried on an action item."""

import pytest
from lxml import html

from council import services
from tests.simulation.browser import words_of
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
BUTTON = "//*[@class='object-tools']"
MENU = "//*[@class='page-actions']//li"


@pytest.fixture
def item(client, facilitator):
    client.force_login(facilitator)
    return build.action_item(seat=build.seat(), text="ارسال فهرست", text_en="Send the list", due_on=None)


@pytest.fixture
def url(item):
    return f"/en/admin/council/actionitem/{item.pk}/change/"


def texts(response, xpath):
    return [words_of(element) for element in html.fromstring(response.text).xpath(xpath)]


def test_record_offers_the_next_step(client, url):
    page = client.get(url)

    assert texts(page, "//h1") == ["Send the list"]
    assert texts(page, "//dt") == ["Owner"]
    assert texts(page, BUTTON) == ["Mark as done"]
    assert texts(page, MENU) == ["Mark as cancelled", "Edit", "History"]


@pytest.mark.parametrize("state", ["done", "cancelled"])
def test_button_closes_the_item(client, url, item, state):
    page = submit_form(client, url, button=f"Mark as {state}").response

    item.refresh_from_db()
    assert item.state == state
    assert texts(page, BUTTON) == ["Edit"]
    assert texts(page, "//*[@class='timeline']//b") == ["Changed", "Created"]


@pytest.mark.parametrize("in_list", [False, True])
def test_closing_keeps_the_outcome(client, url, item, in_list):
    submit_form(client, f"{url}?edit", {"closing_note": "Sent by post"}, button="Save")

    if in_list:
        client.post("/en/admin/council/actionitem/", {"action": "mark_done", "_selected_action": item.pk})
    else:
        submit_form(client, url, button="Mark as done")

    item.refresh_from_db()
    assert item.state == "done"
    assert item.closing_note == "Sent by post"


def test_dialog_reopens_the_item(client, url, item, facilitator):
    services.close_action_item(item=item, state="done", by=facilitator)

    submit_form(client, url, {"why": "Too early"}, button="Reopen")

    item.refresh_from_db()
    assert item.state == "open"


def test_history_keeps_line_breaks(client, url, item, facilitator):
    services.close_action_item(item=item, state="done", by=facilitator, note="Sent\nReceived")

    history = client.get(url).text.partition('class="timeline"')[2]

    assert "Sent<br>Received" in history


def test_stale_dialog_keeps_its_text(client, url):
    page = client.post(url, {"act": "reopen", "why": "Too early"})

    assert page.status_code == 422
    assert "already marked" in texts(page, "//dialog//*[@id='errors']")[0]
    assert html.fromstring(page.text).findtext(".//dialog//textarea").strip() == "Too early"


def test_stale_button_is_refused(client, url, item, facilitator):
    services.close_action_item(item=item, state="cancelled", by=facilitator)

    page = client.post(url, {"act": "done"})

    assert page.status_code == 422
    [errors] = texts(page, "//*[@id='errors']")
    assert errors.endswith("Send the list is already marked “cancelled”.")


def test_unknown_action_is_refused(client, url):
    page = client.post(url, {"act": "other"})

    assert page.status_code == 422
    assert texts(page, "//*[@id='errors']") == ["Choose an action."]


def test_reader_cannot_act_or_edit(client, url, supervisor):
    client.force_login(supervisor)

    page = client.get(f"{url}?edit")

    assert texts(page, MENU) == ["History"]
    assert texts(page, "//main//form") == []
    assert client.post(url, {"act": "done"}).status_code == 403


def test_action_on_a_missing_row(client, url, item):
    item.delete()

    assert client.post(url, {"act": "done"}).status_code == 404


def test_saving_returns_to_the_record(client, url):
    page = submit_form(client, f"{url}?edit", {"closing_note": "<b>Half</b>"}, button="Save")

    assert page.url == url
    assert texts(page.response, "//dd[@class='field-closing_note']") == ["<b>Half</b>"]


def test_refused_post_shows_the_form(client, url):
    page = client.post(url, {"closing_note": "Half"})

    assert html.fromstring(page.text).get_element_by_id("id_closing_note").text.strip() == "Half"


def test_earlier_version_is_read_only(client, url, item):
    version = item.history.get()
    item.text_en = "Send both lists"
    item.save()

    page = client.get(url.replace("change/", f"history/{version.pk}/"))

    assert texts(page, "//h1") == ["Send the list"]
    assert texts(page, "//main//form") == []
