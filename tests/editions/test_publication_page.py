"""Proposing a final annual report for publication from its own page."""

import datetime as dt

import pytest
import time_machine
from django.contrib.auth.models import Permission
from django.core.exceptions import ValidationError

from council.models import AgendaItem, Cluster, Decision, Meeting
from council.services import adopt_decision, settle_decision
from editions.models import YearEdition
from editions.services import propose_edition, take_back_edition
from editions.services.publishing import propose_publication
from tests.actionplans.approved_plan import adopt, hold, pending
from tests.council.build_council import council
from tests.editions import build_editions
from tests.support import build
from tests.support.forms import submit_form
from tests.support.screens import content, filled_buttons, links

pytestmark = pytest.mark.django_db
PAGE = "/en/admin/editions/yearedition/prepare/1403/"
PROPOSE, REMOVE = "Propose to the council", "Remove from the decision"
LAST_DAY, MEETING_DAY = dt.date(2025, 3, 20), dt.date(2025, 4, 20)


@pytest.fixture(autouse=True)
def clock(monkeypatch):
    monkeypatch.setattr("editions.services.freezing.made_files", build_editions.cheap_files)
    with time_machine.travel("2025-04-10T10:00+03:30"):
        yield


@pytest.fixture
def edition(client, staff):
    client.force_login(staff)
    return build_editions.frozen()


@pytest.fixture
def meeting(edition):
    build.rule()
    council(3)
    return build.meeting(year=build.year(1404, state="planning"), held_on=MEETING_DAY, state="draft")


def offered(client):
    return links(content(client.get(PAGE)))


def propose(client):
    return submit_form(client, PAGE, button=PROPOSE, twice=True).accepted()


def unlink(client):
    return submit_form(client, offered(client)[REMOVE], button=REMOVE).accepted()


def test_adoption_publishes(client, meeting, staff):
    assert offered(client)["Read it"] == "/en/progress/1403/editions/1/"
    assert filled_buttons(client.get(PAGE)) == [PROPOSE]

    page = propose(client)

    assert f"/meeting/{meeting.pk}/board/" in page.url
    assert pending().text_en == "The annual report for 2024/25, version 1, is approved for publication."
    assert filled_buttons(client.get(PAGE)) == ["Open proposal"]
    assert "Withdraw the final annual report" not in offered(client)
    adopt(staff)
    assert build_editions.states() == ["published"]
    assert "Read it" not in offered(client)


def test_meetings_offered(client, meeting):
    on_last_day = build.meeting(held_on=LAST_DAY)
    build.meeting(held_on=LAST_DAY - dt.timedelta(days=1))
    for state in ("confirmed", "cancelled"):
        build.meeting(held_on=LAST_DAY, state=state)

    field = client.get(PAGE).context["publication"]["form"].fields["meeting"]

    assert [key for key, _label in field.choices] == [on_last_day.pk, meeting.pk]
    assert field.initial == meeting.pk


def test_new_meeting_leads_back(client, edition):
    build.year(1404, state="planning")

    page = submit_form(client, offered(client)["Add a meeting"], {"held_on": "2025-04-20"}, button="Save")

    assert page.url.endswith(PAGE)
    assert PROPOSE in page.text


@pytest.mark.parametrize("target", ["//example.org/", "https://example.org/", "nowhere"])
def test_new_meeting_stays_in_the_portal(client, meeting, target):
    url = f"/en/admin/council/meeting/add/?next={target}"

    answer = client.post(url, {"held_on": "2025-04-21", "call": 1})

    assert answer.url.endswith("/board/")


def test_last_year_needs_no_extension(client, edition):
    client.force_login(build.user(is_staff=True, is_superuser=True))
    assert filled_buttons(client.get(PAGE)) == ["Add a meeting"]
    assert "Open the year 1404" not in offered(client)


def test_next_year_comes_first(client, edition):
    link = "Open the year 1404"
    Cluster.objects.update(years=4)
    client.force_login(build.user(is_staff=True, is_superuser=True))
    assert filled_buttons(client.get(PAGE)) == [link]

    submit_form(client, offered(client)[link], button=link).accepted()

    assert filled_buttons(client.get(PAGE)) == ["Add a meeting"]


def test_bad_input_drafts_nothing(client, meeting, case):
    early = build.meeting(held_on=LAST_DAY - dt.timedelta(days=1))
    wrong = [{"meeting": early.pk}, {"meeting": ""}, {"meeting": "9" * 30}, {"version": "2"}, {"version": "²"}]

    for values in wrong:
        with case(**values):
            answer = client.post(PAGE, {"act": "propose", "version": 1, "meeting": meeting.pk} | values)
            assert answer.status_code == 422
            assert len(answer.context["refused_words"]) == 1
            assert not Decision.objects.filter(state="proposed").exists()


def test_second_proposal_is_rolled_back(client, edition, meeting, staff):
    propose(client)

    with pytest.raises(ValidationError):
        propose_publication(edition=edition, meeting=meeting, by=staff)

    assert meeting.agenda.count() == 1


def test_proposing_needs_permission(client, meeting):
    clerk = build.user(is_staff=True)
    clerk.user_permissions.set(Permission.objects.filter(codename__in=["freeze_edition", "propose_edition"]))
    client.force_login(clerk)

    assert PROPOSE not in client.get(PAGE).text
    assert client.post(PAGE, {"act": "propose", "version": 1, "meeting": meeting.pk}).status_code == 403


def test_unlinking_removes_the_item(client, meeting):
    propose(client)

    page = unlink(client)

    assert "the proposal to publish it was withdrawn" in page.text
    assert not meeting.agenda.exists()
    assert filled_buttons(client.get(PAGE)) == [PROPOSE]


def test_unlinking_after_the_invitation(client, meeting):
    propose(client)
    Meeting.objects.filter(pk=meeting.pk).update(state="called")

    unlink(client)

    assert meeting.agenda.get().state == AgendaItem.State.WITHDRAWN
    assert meeting.agenda.get().decisions.get().state == Decision.State.WITHDRAWN


def test_edited_motion_stays(client, meeting):
    propose(client)
    Decision.objects.filter(state="proposed").update(text="Own words")

    unlink(client)

    assert not pending().editions.exists()


@pytest.mark.parametrize("obstacle", ["deferred", "cancelled"])
def test_stranded_motion_is_moved(client, meeting, staff, obstacle):
    propose(client)
    if obstacle == "deferred":
        settle_decision(decision=pending(), state="deferred", by=staff)
    else:
        Meeting.objects.filter(pk=meeting.pk).update(state="cancelled")
    later = build.meeting(year=meeting.year, held_on=MEETING_DAY + dt.timedelta(days=7), state="draft")

    submit_form(client, offered(client)["Move to another meeting"], {"meeting": later.pk}).accepted()

    assert YearEdition.objects.get().decision.agenda_item.meeting == later


def test_rejected_report_has_two_ways_on(client, meeting, staff):
    propose(client)
    assert "Prepare a corrected version" not in client.get(PAGE).text

    settle_decision(decision=hold(pending()), state="rejected", by=staff)

    assert "Prepare a corrected version" in client.get(PAGE).text
    assert filled_buttons(client.get(PAGE)) == [PROPOSE]


def test_motion_without_report_is_refused(client, edition, meeting, staff):
    propose(client)
    decision = settle_decision(decision=pending(), state="deferred", by=staff)
    take_back_edition(edition=edition, by=staff, why="Too early")
    settle_decision(decision=decision, state="proposed", by=staff)

    with pytest.raises(ValidationError) as refusal:
        adopt_decision(decision=hold(decision), by=staff)

    assert refusal.value.code == "links lost"
    build.funding(decision=decision)
    Decision.objects.filter(pk=decision.pk).update(
        text="بودجه تصویب شد.", text_en=f"{decision.text_en} So is the budget."
    )
    with pytest.raises(ValidationError) as refusal:
        adopt_decision(decision=decision, by=staff)
    assert refusal.value.code == "text outdated"


def test_motion_follows_the_linked_report(staff):
    first, second = build_editions.two_frozen()
    decision = propose_publication(edition=first, meeting=build.meeting(held_on=LAST_DAY), by=staff)
    Decision.objects.filter(pk=decision.pk).update(text="Own words")

    propose_edition(edition=second, decision=decision, by=staff)

    assert pending().text == "Own words"
    assert "version 2" in pending().text_en
