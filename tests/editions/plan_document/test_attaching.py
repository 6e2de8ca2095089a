"""“Attach the plans” in the meeting editor."""

import datetime as dt

import pytest
from django.contrib.auth.models import AnonymousUser, Permission
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile

from actionplans import services
from actionplans.models import ActionPlan
from council.models import Decision, Meeting, MeetingFile
from council.services import add_file
from filing.models import Withholding
from tests.actionplans.build_plans import planning_year, proposed_decision
from tests.council.editing import send
from tests.council.pdf_text import text_of
from tests.market.build_findings import finding
from tests.support import build
from tests.support.forms import submit_form
from tests.support.papers import PDF

pytestmark = pytest.mark.django_db
BUTTON = "Attach the plans"
REPLACE = "Replace with the current plans"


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


def test_one_press_shares_a_paper(staff_client, editor, attach, decision):
    assert "becomes public with the minutes" in staff_client.get(editor).text

    attach()
    paper = MeetingFile.objects.for_invitees().get()

    assert paper.agenda_item == decision.agenda_item
    assert paper.made_for == decision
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


def test_edited_plans_need_no_other_paper(attach):
    attach()
    ActionPlan.objects.update(title="Trade mission")

    assert "already attached" in attach().text
    assert MeetingFile.objects.count() == 1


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


def upload(decision, name="plans-1403-draft-1403-02-01.pdf", **more):
    item = decision.agenda_item
    return add_file(meeting=item.meeting, item=item, upload=SimpleUploadedFile(name, PDF), by=None, **more)


@pytest.fixture
def older(decision):
    """A file from before the portal recorded which it had generated."""
    row = upload(decision)
    MeetingFile.objects.update(generated_as=None)
    return row


def test_older_file_is_left_alone(attach, older):
    attach()

    assert MeetingFile.objects.get(pk=older.pk).file == older.file
    assert MeetingFile.objects.count() == 2


def test_older_file_is_replaced_on_request(staff_client, editor, decision, older):
    other = upload(decision, "land.pdf")
    submit_form(staff_client, editor, button=REPLACE)

    assert list(MeetingFile.objects.values_list("made_for", "is_shared")) == [(None, False), (decision.pk, False)]
    assert MeetingFile.objects.first() == other
    assert REPLACE not in staff_client.get(editor).text


def test_replacement_stays_withheld(staff_client, editor, older):
    Withholding.objects.create(file=older.file, role="staff", reason="Prices")
    submit_form(staff_client, editor, button=REPLACE)

    assert MeetingFile.objects.get().file.withholding.reason == "Prices"


def test_new_upload_is_not_replaced(staff_client, editor, decision):
    row = upload(decision)

    assert REPLACE not in staff_client.get(editor).text
    assert send(staff_client, row.meeting, act=f"replace-{row.pk}").status_code == 422
    assert MeetingFile.objects.get() == row


def test_replacing_twice_is_refused(staff_client, older):
    send(staff_client, older.meeting, act=f"replace-{older.pk}")

    assert send(staff_client, older.meeting, act=f"replace-{older.pk}").status_code == 422
    assert MeetingFile.objects.count() == 1


def test_decided_proposal_keeps_older_file(staff_client, editor, older):
    Decision.objects.update(state="rejected")

    assert REPLACE not in staff_client.get(editor).text
    assert send(staff_client, older.meeting, act=f"replace-{older.pk}").status_code == 422
