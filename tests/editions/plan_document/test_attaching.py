"""“Attach the plans” in the meeting editor."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser, Permission
from django.core.files.storage import default_storage

from actionplans import services
from actionplans.models import ActionPlan
from council.models import Decision, Meeting, MeetingFile
from tests.actionplans.build_plans import planning_year, proposed_decision
from tests.council.editing import send
from tests.council.pdf_text import text_of
from tests.market.build_findings import finding
from tests.support import build
from tests.support.forms import submit_form

pytestmark = pytest.mark.django_db
BUTTON = "Attach the plans"


@pytest.fixture
def decision(draft, staff):
    decision = proposed_decision(draft.year)
    services.propose_plans(decision=decision, plans=[draft], by=staff)
    return decision


@pytest.fixture
def editor(decision):
    return f"/en/admin/council/meeting/{decision.agenda_item.meeting_id}/board/"


@pytest.fixture
def attach(staff_client, editor):
    return lambda values=None: submit_form(staff_client, editor, values, button=BUTTON)


def attached_text():
    with default_storage.open(MeetingFile.objects.get().file.path) as file:
        return text_of(file.read())


def test_one_press_shares_a_dated_paper(staff_client, editor, attach, decision):
    assert "becomes public with the minutes" in staff_client.get(editor).text

    attach()
    paper = MeetingFile.objects.for_invitees().get()

    assert paper.agenda_item == decision.agenda_item
    assert "۲۲ دی ۱۴۰۵" in paper.caption
    assert not MeetingFile.objects.visible_to(AnonymousUser())


def test_it_holds_only_the_proposal(attach, decision, draft, staff):
    other = build.decision(build.agenda_item(decision.agenda_item.meeting))
    services.propose_plans(decision=other, plans=[build.plan(year=draft.year, title="Private")], by=staff)
    rejected = build.decision(decision.agenda_item, state="rejected")
    rejected.plan_proposals.create(plan=build.plan(year=draft.year, title="Private"))
    build.funding(draft, subject="Stands", decision=decision)
    build.funding(draft, subject="Private", decision=other)
    build.funding(draft, subject="Private")
    finding("accepted", title="Showroom").links.create(plan=draft)
    finding(title="Private").links.create(plan=draft)

    attach()
    text = attached_text()

    assert all(expected in text for expected in ("Export", "Stands", "Showroom", "نویس", "شورا"))
    assert "Private" not in text
    assert "Karimi" not in text


def test_second_press_adds_nothing(attach):
    attach()

    assert "already attached" in attach().text
    assert MeetingFile.objects.count() == 1


def test_edited_plans_make_another_paper(attach):
    attach()
    ActionPlan.objects.update(title="Trade mission")

    assert "If it replaces an earlier one" in attach().text
    assert MeetingFile.objects.count() == 2


def test_unsaved_confidentiality_counts(attach, decision):
    attach({f"dec-{decision.pk}-until": "1406/01/10"})
    Meeting.objects.update(state="published")

    assert Decision.objects.get().confidential_until == dt.date(2027, 3, 30)
    assert MeetingFile.objects.exists()
    assert not MeetingFile.objects.for_invitees()
    assert not MeetingFile.objects.visible_to(AnonymousUser())


def test_each_year_gets_a_paper(attach, decision, staff):
    services.propose_plans(decision=decision, plans=[build.plan(year=planning_year(1402))], by=staff)
    attach()

    assert [paper.file.name[:10] for paper in MeetingFile.objects.all()] == ["plans-1402", "plans-1403"]


def test_decided_proposal_is_refused(staff_client, editor, decision):
    Decision.objects.update(state="rejected")
    item = decision.agenda_item

    assert BUTTON not in staff_client.get(editor).text
    assert send(staff_client, item.meeting, act=f"attach-{item.pk}").status_code == 422


def test_it_needs_access_to_drafts(staff_client, decision):
    Permission.objects.get(codename="view_actionplan").group_set.clear()
    send(staff_client, decision.agenda_item.meeting, act=f"attach-{decision.agenda_item_id}")

    assert not MeetingFile.objects.exists()


def test_deferred_plans_can_be_attached(attach):
    Decision.objects.update(state="deferred")
    attach()

    assert "Export" in attached_text()
