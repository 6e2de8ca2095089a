"""“Approve all” for more firms than a request approves itself."""

import datetime as dt

import pytest
from django.utils import timezone

from members.admin.exchange import views
from members.models import ApprovalJob, Firm, FirmReview, ImportJob, RepresentativeInvitation
from members.services import approval_jobs
from members.services.approval_jobs import order_approval, run_waiting
from members.services.import_approval import approve_unchanged
from members.services.review import reject_firm
from members.services.staff_entry import edit_member
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard, jalali

pytestmark = pytest.mark.usefixtures("english", "cluster")
NAMES = ["Dyes", "Looms", "Threads"]
DAY = dt.date(2021, 6, 1)


@pytest.fixture
def wizard(client, staff, monkeypatch):
    monkeypatch.setattr(views, "APPROVED_AT_ONCE", 2)
    monkeypatch.setattr(approval_jobs, "APPROVED_AT_A_TIME", 2)
    client.force_login(staff)
    rows = [[name, "small", f"{name.lower()}@example.org"] for name in NAMES]
    return Wizard(client, "firms", [["Company", "Size", "Email"], *rows]).press("write")


def members():
    return sorted(Firm.objects.active().values_list("name", flat=True))


def reopened(wizard):
    wizard.show(wizard.client.get(wizard.address))
    return wizard.text()


def before_second_batch(monkeypatch, event):
    """Something happens once, after the worker has read its second batch."""
    approver = approval_jobs.approver
    calls = []

    def interrupted(job):
        calls.append(job)
        if len(calls) == 2:
            event()
        return approver(job)

    monkeypatch.setattr(approval_jobs, "approver", interrupted)


def raising(error):
    def event():
        raise error

    return event


def test_worker_approves_a_long_list(wizard):
    wizard.press("approve", {"channel": "phone"})
    assert members() == []
    assert "Approving the firms" in wizard.text()
    assert "Refresh" in wizard.page.headers
    assert wizard.form("approve") is None

    run_waiting()

    assert members() == NAMES
    assert Firm.objects.filter(is_listed=True).count() == 3
    assert "Firms approved: 3" in reopened(wizard)
    assert "Refresh" not in wizard.page.headers


def test_short_list_is_approved_at_once(wizard, monkeypatch):
    monkeypatch.setattr(views, "APPROVED_AT_ONCE", 3)

    wizard.press("approve")

    assert members() == NAMES
    assert not ApprovalJob.objects.exists()


def test_second_press_changes_nothing(wizard, monkeypatch):
    wizard.press("approve")
    monkeypatch.setattr(views, "APPROVED_AT_ONCE", 3)  # as when few are left

    wizard.post({"act": "approve", "channel": "phone"})
    run_waiting()

    assert "already being approved" in wizard.text()
    assert FirmReview.objects.filter(act=FirmReview.Act.APPROVED).count() == 3
    assert not Firm.objects.filter(is_listed=True).exists()


def test_two_orders_are_one(wizard, staff):
    first = order_approval(source=ImportJob.objects.get(), by=staff)
    assert order_approval(source=first.source, by=staff, channel="phone") == first


def test_future_date_is_refused_before_the_order(wizard):
    wizard.press("approve", {"joined_on": jalali(timezone.localdate() + dt.timedelta(days=2))})

    assert "This date is in the future." in wizard.text()
    assert not ApprovalJob.objects.exists()


def edit(name, by):
    firm = Firm.objects.get(name=name)
    edit_member(firm=firm, values={"city": "Yazd"}, by=by, seen=firm.row_version)


def reject(name, by):
    firm = Firm.objects.get(name=name)
    reject_firm(firm=firm, by=by, seen=firm.row_version, message="Not of this trade", note="Not of this trade")


@pytest.mark.parametrize("change", [edit, reject])
def test_firm_changed_after_the_order_is_left(wizard, staff, change):
    wizard.press("approve")
    change("Looms", staff)

    run_waiting()

    assert members() == ["Dyes", "Threads"]
    assert ("were changed in the meantime" in reopened(wizard)) is (change is edit)


@pytest.mark.parametrize("change", [edit, reject])
def test_firm_changed_during_its_batch_is_left(wizard, staff, change, monkeypatch):
    wizard.press("approve")
    before_second_batch(monkeypatch, lambda: change("Threads", staff))

    run_waiting()

    assert members() == ["Dyes", "Looms"]
    assert ApprovalJob.objects.get().state == "done"


def test_refused_firm_holds_up_no_other(wizard, staff):
    taken = build_firms.firm("Spindles")
    Firm.objects.filter(name="Looms").update(national_id=taken.national_id)

    approved, refusals = approve_unchanged(firms=list(Firm.objects.filter(name__in=NAMES)), by=staff)

    assert approved == 2
    assert refusals == ["Another active firm has the same national ID as “Looms”."]
    assert members() == ["Dyes", "Spindles", "Threads"]


def test_lost_permission_stops_the_run(wizard, staff, monkeypatch):
    wizard.press("approve")
    before_second_batch(monkeypatch, staff.groups.clear)

    run_waiting()

    assert members() == ["Dyes", "Looms"]
    assert "can no longer approve" in ApprovalJob.objects.get().problem


def test_facilitator_cannot_order(wizard, facilitator):
    wizard.client.force_login(facilitator)

    assert wizard.client.post(wizard.address, {"act": "approve"}).status_code == 403
    assert not ApprovalJob.objects.exists()


def test_next_worker_continues(wizard, monkeypatch):
    wizard.press("approve")
    before_second_batch(monkeypatch, raising(KeyboardInterrupt))
    with pytest.raises(KeyboardInterrupt):
        run_waiting()
    assert "2 of 3 firms" in reopened(wizard)

    run_waiting()

    assert members() == NAMES
    assert ApprovalJob.objects.values_list("state", "done", "total").get() == ("done", 3, 3)


def test_worker_without_the_lease_approves_nobody(wizard, monkeypatch):
    wizard.press("approve")
    later = timezone.now() + dt.timedelta(seconds=5)
    before_second_batch(monkeypatch, lambda: ApprovalJob.objects.update(claimed_at=later))

    run_waiting()

    assert members() == ["Dyes", "Looms"]


def test_failed_run_keeps_the_choices(wizard, monkeypatch):
    wizard.press("approve", {"joined_on": jalali(DAY), "channel": "phone"})
    before_second_batch(monkeypatch, raising(OSError))
    run_waiting()
    assert "The approval stopped" in reopened(wizard)

    wizard.press("approve")

    assert list(Firm.objects.values_list("state", "active_since", "is_listed")) == [("active", DAY, True)] * 3
    assert "The approval stopped" not in wizard.text()


@pytest.mark.parametrize(("answers", "invited"), [({"invite": "on"}, 3), ({}, 0)])
def test_worker_invites_if_asked(wizard, answers, invited):
    wizard.press("approve", answers)

    run_waiting()

    assert RepresentativeInvitation.objects.count() == invited
    assert ("Invitations queued: 3" in reopened(wizard)) is bool(invited)
