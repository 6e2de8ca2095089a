"""“Approve all” takes the joining date of rows that have none."""

import datetime as dt

import pytest
from django.core.exceptions import ValidationError

from members.admin.exchange import views
from members.models import Firm
from members.services import approval_jobs
from members.services.corrections import undo_admission
from members.services.import_approval import approve_batch
from members.services.leaving import leave_cluster
from persian.jalali import today
from tests.members import build_firms
from tests.spreadsheets.importers import Wizard, jalali

pytestmark = pytest.mark.usefixtures("english", "cluster")
HEADS = ["Company", "Size", "Member since"]
IN_FILE, TYPED = dt.date(2019, 5, 1), dt.date(2021, 6, 1)
DATED = ["Dyes", "small", jalali(IN_FILE)]


@pytest.fixture
def wizard(client, staff):
    client.force_login(staff)
    return Wizard(client, "firms", [HEADS, DATED, ["Looms", "small", ""]]).press("write")


def dates():
    return dict(Firm.objects.active().values_list("name", "active_since"))


def test_files_date_wins(wizard):
    wizard.press("approve", {"joined_on": jalali(TYPED)})
    assert dates() == {"Dyes": IN_FILE, "Looms": TYPED}


def test_blank_means_today(wizard):
    assert "If left blank, they join today." in wizard.text()
    wizard.press("approve")
    assert dates() == {"Dyes": IN_FILE, "Looms": today()}


def test_dated_file_is_not_asked(client, staff):
    client.force_login(staff)
    assert "joined_on" not in Wizard(client, "firms", [HEADS, DATED]).press("write").form("approve").fields


@pytest.mark.parametrize("is_future", [True, False])
def test_bad_date_keeps_the_input(wizard, is_future):
    day = jalali(today() + dt.timedelta(days=1)) if is_future else "soon"
    typed = {"joined_on": day, "channel": "phone", "invite": "on"}
    wizard.press("approve", typed)
    assert wizard.page.status_code == 422
    assert ("This date is in the future." in wizard.text()) is is_future
    assert typed.items() <= dict(wizard.form("approve").form_values()).items()
    assert dates() == {}


def test_batch_refuses_a_future_date(wizard, staff):
    with pytest.raises(ValidationError, match="future"):
        approve_batch([Firm.objects.get(name="Looms").pk], staff, joined_on=today() + dt.timedelta(days=1))


def test_worker_keeps_the_date(wizard, monkeypatch):
    monkeypatch.setattr(views, "APPROVED_AT_ONCE", 1)
    wizard.press("approve", {"joined_on": jalali(TYPED)})
    approval_jobs.run_waiting()
    assert dates() == {"Dyes": IN_FILE, "Looms": TYPED}


def test_undone_admission_forgets_the_date(wizard, staff):
    wizard.press("approve", {"joined_on": jalali(TYPED), "channel": "phone"})
    undo_admission(firm=Firm.objects.get(name="Looms"), by=staff, reason="Wrong date")
    assert Firm.objects.get(name="Looms").active_since is None


def test_approve_all_readmits_no_former_member(wizard, staff):
    former = build_firms.firm("Looms", national_id=None)
    leave_cluster(firm=former, by=staff, reason="Closed")
    wizard.press("approve", {"joined_on": jalali(TYPED)})
    assert dates() == {"Dyes": IN_FILE}
    with pytest.raises(ValidationError, match="reviewed separately"):
        approve_batch([Firm.objects.get(state=Firm.State.APPLIED).pk], staff)
