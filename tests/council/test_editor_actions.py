"""The editor offers only what can be done in the state of the meeting, the item and the proposal."""

import datetime as dt
import re

import pytest
from django.urls import reverse
from lxml import html

from actionplans.models import Funding
from council.domain.proposal_links import proposal_url
from council.models import AgendaItem, Decision, Meeting
from persian.jalali import today
from tests.actionplans import editing
from tests.council.editing import board, post, table_meeting
from tests.support import build

pytestmark = pytest.mark.django_db
BUTTON = re.compile(r'<button[^>]*?name="act"\s+value="([a-z]+(?:-[a-z]+)?)[-\d]*"([^>]*)>')
ALWAYS = {"save", "carry", "capture", "down", "present"}


@pytest.fixture
def meeting(client, facilitator):
    client.force_login(facilitator)
    return table_meeting()


def offered(client, meeting):
    found = BUTTON.findall(client.get(board(meeting)).text)
    return {act for act, rest in found if "disabled" not in rest} - ALWAYS


def test_the_buttons_follow_the_state(client, meeting, case):
    build.decision(meeting.agenda.get())
    coming = {"held_on": today() + dt.timedelta(days=7), "starts_at": dt.time(10), "place": "تالار"}
    prepare = {"postpone", "shelve", "defer", "withdraw", "move-cancelled"}
    states = [
        ({"state": "draft", **coming}, "open", "proposed", prepare | {"move-called", "today"}),
        ({"state": "draft", **coming, "place": ""}, "open", "proposed", prepare | {"today"}),
        ({"state": "called", **coming}, "open", "proposed", prepare | {"today"}),
        ({"state": "called", "held_on": today()}, "open", "proposed", prepare | {"move-held", "rest"}),
        ({}, "open", "proposed", {"rest", "done", "postpone", "shelve", "adopt", "reject", "defer", "withdraw"}),
        ({}, "done", "deferred", {"rest", "reopen", "propose", "withdraw"}),
    ]

    for fields, item, decision, expected in states:
        with case(meeting=fields, item=item):
            Meeting.objects.update(**{"state": "held"} | fields)
            AgendaItem.objects.update(state=item)
            Decision.objects.update(state=decision)
            assert offered(client, meeting) == expected


def test_an_empty_item_can_be_deleted_and_the_minutes_are_finalised_after_the_attendance(client, meeting):
    assert offered(client, meeting) & {"drop", "move-confirmed"} == {"drop"}

    post(client, meeting, "rest")

    assert "move-confirmed" in offered(client, meeting)


def test_the_list_opens_a_meeting_in_the_editor(client, meeting):
    page = client.get(reverse("admin:council_meeting_changelist")).text

    assert f'href="{board(meeting)}' in page
    assert reverse("admin:council_meeting_change", args=[meeting.pk]) not in page


def test_every_page_that_links_something_to_a_proposal_leads_back_to_it(client, meeting):
    decision = build.decision(meeting.agenda.get())
    links = re.findall(r'class="tie" href="([^"]+)"', client.get(board(meeting)).text)

    pages = {link: client.get(link).text for link in links}

    assert len(pages) >= 5
    assert [link for link, page in pages.items() if proposal_url(decision) not in page] == []


def test_a_pledge_is_added_for_a_proposal_and_leads_back_to_the_meeting(client, meeting):
    decision, plan = build.decision(meeting.agenda.get()), build.plan(year=meeting.year)
    page = client.get(reverse("admin:actionplans_funding_propose", args=[decision.pk])).text
    add = re.search(rf'href="({editing.url(plan, "edit")}[^"#]*)', page)[1]

    offer = editing.submit(
        client, client.get(add), budget__0__institution=build.institution("payer").pk, budget__0__pledged="1000"
    )
    proposed = client.post(offer.url, {"fundings": client.get(offer.url).context["form"]["fundings"].value()})

    assert (proposed.url, Funding.objects.get().decision) == (proposal_url(decision), decision)


def test_one_filled_button_leads_through_the_meeting(client, meeting):
    build.rule()
    decision, pressed = build.decision(meeting.agenda.get(), by_consensus=True), []
    filled = '//main//button[contains(@class, "primary")][not(ancestor::dialog or ancestor::*[@id="newitem"])]/@value'

    for _step in range(4):
        [act] = html.fromstring(client.get(board(meeting)).text).xpath(filled)
        post(client, meeting, act)
        pressed.append(act)

    assert pressed == ["present", f"adopt-{decision.pk}", "move-confirmed", "move-published"]


def test_cancelled_meeting_has_no_head_count(client, meeting):
    build.rule()
    Meeting.objects.update(state="cancelled")
    card = html.fromstring(client.get(f"/en{board(meeting)}").text).get_element_by_id("quorum").text_content()
    assert "The quorum is" in card
    assert "No quorum" not in card


def test_a_proposal_of_a_cancelled_meeting_is_withdrawn_and_restored_with_a_reason(client, meeting):
    key = build.decision(meeting.agenda.get()).pk
    Meeting.objects.update(state="cancelled")

    for act, why, state in [
        ("withdraw", "", "withdrawn"),
        ("propose", "", "withdrawn"),
        ("propose", "Slip", "proposed"),
    ]:
        assert offered(client, meeting) == {act}
        post(client, meeting, f"{act}-{key}", **{f"dec-{key}-why": why})
        assert Decision.objects.get().state == state
