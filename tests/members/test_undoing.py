"""Staff undo and correct their steps on an application or a member."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from filing.models import StateChange
from members.models import DirectoryEntry, Firm
from members.registries import membership_changes
from members.services import changes, colleagues, corrections, leaving, rejoining, review, suspension
from members.services.confirmation import confirm_firm
from members.services.erasure import erase_record
from members.services.logos import set_logo
from members.services.staff_entry import invite_contact
from persian.jalali import today
from post.models import Message
from tests.members import build_firms
from tests.members.build_review import ALL_RIGHT, application, clerk
from tests.members.staff_pages import browser_of, page_of, url
from tests.support import build
from tests.support.forms import submit_form
from tests.support.images import image

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
REASON, WHY = {"reason": "Wrong row"}, {"why": "Wrong row"}
APPROVE = "Confirm the details and approve"


def decide(service, firm, by, **facts):
    firm.refresh_from_db()
    service(firm=firm, by=by, seen=firm.row_version, message="Decided", checklist=ALL_RIGHT, **facts)
    firm.refresh_from_db()
    return firm


def rejected(by, **fields):
    return decide(review.reject_firm, application(**fields), by, reasons=["outside"])


def correct(user, firm, name, values=REASON):
    browser, address = browser_of(user), url("admin:members_firm_action", firm.pk, name)
    assert address in page_of(browser, firm).source
    page = submit_form(browser.client, address, values)
    firm.refresh_from_db()
    return page


def waiting_subjects():
    return list(Message.objects.filter(state="waiting").values_list("subject", flat=True))


def test_reopen_rejection(staff, firm_a):
    clerk()
    firm = rejected(staff, name="Karun", user=firm_a, language="en")

    correct(staff, firm, "reopen")

    assert waiting_subjects() == ["The application from Karun is being reviewed again"]
    assert list(StateChange.objects.values_list("new", "why")) == [("applied", "Wrong row"), ("rejected", "outside")]
    assert decide(review.approve_firm, firm, staff).state == "active"


def test_only_deciders_reopen(desk, staff):
    assert desk.post(url("admin:members_firm_action", rejected(staff).pk, "reopen"), REASON).status_code == 403


def test_withdrawing_a_question_undoes_no_rejection(facilitator):
    firm = decide(review.ask_for_more, application(contact_email="office@example.org"), facilitator)
    Firm.objects.update(state="rejected")
    with pytest.raises(ValidationError, match="not possible"):
        corrections.reopen_application(firm=firm, by=facilitator, **REASON)


def test_erased_or_joined_application_stays_closed(staff):
    erased, joined = build_firms.producer(state="rejected"), application(state="rejected")
    erase_record(erased)
    joined.reviews.create(round=1, act="joined")
    assert [corrections.is_reopenable(firm) for firm in Firm.objects.all()] == [False, False]


def test_continue_without_answer(facilitator):
    firm = decide(review.ask_for_more, application(contact_email="office@example.org"), facilitator)
    correct(facilitator, firm, "withdraw-question")
    assert firm.state == "applied"


def test_approval_offers_joining_date(staff_client):
    firm = application()
    address = url("admin:members_review", firm.pk)

    assert "in the future" in submit_form(staff_client, address, {"joined_on": "1450/01/01"}, button=APPROVE).text
    submit_form(staff_client, address, {"joined_on": "1400/01/01"}, button=APPROVE)

    assert Firm.objects.members_in(build.year(1402)).get().active_since == dt.date(2021, 3, 21)


def test_correct_joining_date(staff, monkeypatch):
    firm, followed = build_firms.firm("Karun", contact_email="a@example.org", language="en"), []
    monkeypatch.setattr(membership_changes, "_followers", [lambda firm, _by: followed.append(firm.active_since)])

    correct(staff, firm, "joining-date", REASON | {"joined_on": "1400/01/01"})

    assert DirectoryEntry.objects.get().member_since == dt.date(2021, 3, 21)
    assert followed == [dt.date(2021, 3, 21)]
    assert StateChange.objects.get().why == "2024-04-01 → 2021-03-21: Wrong row"
    assert waiting_subjects() == ["The secretariat corrected the joining date of Karun"]


def test_joining_date_limits(staff):
    firm = build_firms.firm_return(year=build.year(1401)).firm
    firm.gaps.create(left_on=dt.date(2024, 1, 1), rejoined_on=dt.date(2024, 2, 1))
    refusals = {
        "in the future": today() + dt.timedelta(days=1),
        "already on record": firm.active_since,
        "cannot have joined later": dt.date(2024, 1, 2),
        "answered the 1401 survey": dt.date(2023, 3, 21),
    }
    for text, day in refusals.items():
        with pytest.raises(ValidationError, match=text):
            corrections.correct_joining_date(firm=firm, joined_on=day, by=staff, **REASON)


def test_producer_reason_is_not_logged(staff):
    corrections.correct_joining_date(firm=build_firms.producer(), joined_on=dt.date(2020, 1, 1), by=staff, **REASON)
    assert StateChange.objects.get().why == "2024-04-01 → 2020-01-01"


def test_undo_approval(staff, firm_a):
    firm = decide(review.approve_firm, application("Karun", user=firm_a, language="en"), staff)
    changes.ask_change(firm=firm, by=firm_a, values={"city": "Abadan"})

    correct(staff, firm, "undo-admission")

    assert (firm.state, firm.active_since, firm.confirmed_until) == ("applied", None, None)
    assert not DirectoryEntry.objects.exists()
    assert firm.changes.get().state == "withdrawn"
    assert waiting_subjects() == ["The admission of Karun to the cluster was undone"]


def test_response_prevents_undoing_approval(staff):
    firm = decide(review.approve_firm, application(), staff, joined_on=build_firms.LONG_AGO)
    build_firms.firm_return(firm)
    with pytest.raises(ValidationError, match="answered the 1403 survey"):
        corrections.undo_admission(firm=firm, by=staff, **REASON)


def test_undo_rejoining(staff):
    firm = build_firms.firm()
    for step in (suspension.suspend_firm, leaving.leave_cluster, rejoining.rejoin_firm):
        step(firm=firm, by=staff, **REASON)

    correct(staff, firm, "undo-admission")

    assert (firm.state, firm.active_since, firm.rejoined_on) == ("left", dt.date(2024, 4, 1), None)
    assert not firm.gaps.exists()
    assert leaving.reinstate_firm(firm=firm, by=staff, **REASON).firm.state == "suspended"


def test_undo_confirmation(facilitator, firm_a):
    firm = confirm_firm(firm=build_firms.firm(confirmed_until=today()), by=facilitator)
    correct(facilitator, firm, "undo-confirmation", WHY)
    assert firm.confirmed_until == today()
    assert corrections.term_before_confirmation(confirm_firm(firm=firm, by=firm_a)) is None


def test_restore_logo(staff):
    firm = build_firms.firm()
    set_logo(firm=firm, upload=image(), by=staff)
    logo = DirectoryEntry.objects.get().logo_id
    set_logo(firm=firm, upload=None, by=staff)
    correct(staff, firm, "restore-logo", WHY)
    assert DirectoryEntry.objects.get().logo_id == logo


def test_withdraw_invitation(staff):
    firm = build_firms.firm("Karun", contact_email="a@example.org", language="en")
    invite_contact(firm=firm, by=staff)
    Message.objects.update(state="sent", sent_at=timezone.now(), body="")

    correct(staff, firm, "withdraw-invitation", WHY)

    assert not firm.invitations.open().exists()
    assert waiting_subjects() == ["The invitation to represent Karun was withdrawn"]


def test_only_clerk_decides_twice(staff, facilitator):
    firm = rejected(staff)
    clerk(is_active=False)
    build_firms.representative(firm, clerk())
    Firm.objects.update(state="applied", round=2)
    assert decide(review.approve_firm, firm, staff).state == "active"


def test_only_clerk_admits_own_firm(staff_client, staff):
    firm = application(user=staff)
    submit_form(staff_client, url("admin:members_review", firm.pk), button=APPROVE)
    assert Firm.objects.get().state == "active"


def test_colleague_corrects_own_firm(staff):
    firm = rejected(clerk(), user=staff)
    with pytest.raises(ValidationError, match="someone else"):
        corrections.reopen_application(firm=firm, by=staff, **REASON)


def test_only_clerk_cannot_restore_own_access(staff):
    row = build_firms.representative(user=staff)
    colleagues.remove_representative(representative=row, by=staff, **REASON)
    with pytest.raises(ValidationError, match="your own access"):
        colleagues.restore_representative(representative=row, by=staff, **REASON)
