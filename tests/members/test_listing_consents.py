"""Listing adds details only for a firm that was never asked, and the upgrade hides those that were refused."""

import datetime as dt
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.utils import timezone

from filing.data_checks import open_findings
from filing.models import ImportBatch
from members.importing.undo import UndoFirms
from members.models import DirectoryEntry, Firm, FirmReview, ImportJob
from members.services import import_approval, profile
from members.services.leaving import leave_cluster
from members.services.rejoining import readmit_with
from members.services.staff_entry import add_member, edit_member
from members.views.directory.confirming import publish_what_expired
from spreadsheets.importing.undo import undo_import
from tests.members import build_firms
from tests.members.staff_pages import browser_of, url
from tests.spreadsheets.importers import Wizard

pytestmark = pytest.mark.usefixtures("english", "cluster")
migration = import_module("members.migrations.0046_hide_refused_details")
EVERYTHING = set(Firm.BY_ONE_CHOICE)
ALL_BUT_SIZE = EVERYTHING - {"shows_size"}
NO_DETAILS = dict.fromkeys(Firm.CONSENTS, False)
HEADS = "Company,City,City is public"


def shown(name="Looms"):
    firm = Firm.objects.get(name=name, merged_into=None)
    return {consent for consent in Firm.CONSENTS if getattr(firm, consent)}


def switch(firm, *answers):
    representative = firm.representatives.first() or build_firms.representative(firm)
    for answer in answers:
        page = browser_of(representative.user).open(url("members:account_profile", firm.tracking_code))
        page.form("consent").submit({"is_on": answer}).accepted()


def imported(client, *lines):
    wizard = Wizard(client, "firms", "\n".join(lines).encode(), "a.csv")
    wizard.write()
    return wizard


def edit(firm, by, **values):
    firm.refresh_from_db()
    edit_member(firm=firm, values=values, by=by, seen=firm.row_version, channel="phone")


@pytest.fixture
def unasked(staff):
    return add_member(values={"name": "Looms", "legal_kind": "company", "city": "Yazd"}, by=staff).firm


def test_name_only_survives_the_switch():
    firm = build_firms.firm("Looms", **NO_DETAILS)
    switch(firm, "no", "yes")
    assert shown() == set()
    assert DirectoryEntry.objects.get().city == ""


def test_unasked_firm_shows_everything(unasked):
    switch(unasked, "yes")
    assert shown() == EVERYTHING


def test_imported_no_survives_approval(staff_client):
    imported(staff_client, HEADS, "Looms,Yazd,no", "Rugs,Kashan,").press("approve", {"channel": "paper"})
    assert dict(DirectoryEntry.objects.values_list("name", "city")) == {"Looms": "", "Rugs": "Kashan"}


def test_imported_no_outlasts_the_file(staff_client):
    imported(staff_client, HEADS, "Looms,Yazd,no").press("approve")
    ImportJob.objects.update(findings=None)
    switch(Firm.objects.get(), "yes")
    assert DirectoryEntry.objects.get().city == ""


@pytest.mark.parametrize(("is_undone", "city"), [(False, ""), (True, "Yazd")])
def test_second_list_can_refuse(staff_client, staff, is_undone, city):
    first = imported(staff_client, "Company,City", "Looms,Yazd")
    imported(staff_client, HEADS, "Looms,Yazd,no")
    if is_undone:
        batch = ImportBatch.objects.latest("pk")
        undo_import(undo=UndoFirms(batch.subject), batch=batch, by=staff, reason="Wrong file")
    first.press("approve", {"channel": "paper"})
    assert DirectoryEntry.objects.get().city == city


def test_exported_no_is_no_refusal(staff_client):
    first = imported(staff_client, "Company,City", "Looms,Yazd")
    imported(staff_client, f"{HEADS},Tracking code", f"Looms,Yazd,no,{Firm.objects.get().tracking_code}")
    first.press("approve", {"channel": "paper"})
    assert shown() == ALL_BUT_SIZE


def test_withdrawal_survives_approval(staff_client, staff):
    wizard = imported(staff_client, HEADS, "Looms,Yazd,yes")
    edit(Firm.objects.get(), staff, shows_city=False)
    wizard.press("approve", {"channel": "paper"})
    assert shown() == set()


@pytest.fixture
def earlier_release(monkeypatch):
    """It saw only the details that were shown."""

    def shows_a_detail(firm):
        return any(getattr(firm, name) for name in Firm.BY_ONE_CHOICE)

    monkeypatch.setattr(profile, "has_chosen", shows_a_detail)
    monkeypatch.setattr(import_approval, "has_stated_consent", shows_a_detail)


def upgrade():
    Firm.objects.update(declined_consents=None)
    for _time in range(2):
        migration.hide_refused_details(apps, None)
    publish_what_expired()
    return [finding.problem for finding in open_findings("members.doubted_consents")]


@pytest.mark.usefixtures("earlier_release")
class TestUpgrade:
    def test_name_only_is_restored(self):
        firm = build_firms.firm("Looms", sections=[build_firms.section()], **NO_DETAILS)
        switch(firm, "no", "yes")
        assert shown() == EVERYTHING

        assert upgrade() == []
        assert shown() == set()
        assert DirectoryEntry.objects.get().city == ""
        assert not firm.history.latest("history_id").shows_city

    def test_unasked_firm_is_left_alone(self, unasked):
        switch(unasked, "yes")
        assert upgrade() == []
        assert shown() == EVERYTHING

    def test_ticked_details_stay(self, staff):
        firm = build_firms.firm("Looms", **NO_DETAILS)
        edit(firm, staff, **dict.fromkeys(EVERYTHING, True))
        assert upgrade() == []
        assert shown() == EVERYTHING

    def test_detail_chosen_since_stays(self):
        firm = build_firms.firm("Looms", **NO_DETAILS)
        switch(firm, "no", "yes")
        with time_machine.travel(timezone.now() + dt.timedelta(days=1)):
            for is_on in (False, True):
                profile.switch(firm=firm, name="shows_capabilities", is_on=is_on, by=None)
        upgrade()
        assert shown() == {"shows_capabilities"}

    def test_later_consent_is_doubtful(self, staff):
        firm = build_firms.firm("Looms", **NO_DETAILS)
        switch(firm, "no", "yes")
        later = timezone.now() + dt.timedelta(days=1)
        firm.reviews.create(round=1, act=FirmReview.Act.CONSENT, by=staff, at=later)
        assert len(upgrade()) == 1
        assert shown() == EVERYTHING

    def test_refused_listing_is_doubtful(self, staff):
        firm = build_firms.firm("Looms", is_listed=False, **NO_DETAILS)
        switch(firm, "yes")
        [problem] = upgrade()
        assert problem in browser_of(staff).open(url("admin:data_review")).text
        assert shown() == EVERYTHING

        edit(firm, staff, **NO_DETAILS)
        assert open_findings("members.doubted_consents") == []

    def test_imported_no_is_restored(self, staff_client):
        imported(staff_client, HEADS, "Looms,Yazd,no").press("approve", {"channel": "paper"})
        assert upgrade() == []
        assert shown() == ALL_BUT_SIZE - {"shows_city"}

    def test_list_without_answers_is_left_alone(self, staff_client):
        imported(staff_client, "Company,City", "Looms,Yazd").press("approve", {"channel": "paper"})
        assert upgrade() == []
        assert shown() == ALL_BUT_SIZE

    def test_lost_list_is_one_finding(self, staff_client):
        imported(staff_client, HEADS, "Looms,Yazd,no", "Rugs,Kashan,no").press("approve", {"channel": "paper"})
        ImportJob.objects.update(findings=None)
        [problem] = upgrade()
        assert problem.startswith("2 members from the list imported on")
        assert shown() == ALL_BUT_SIZE

    def test_another_row_proves_the_column(self, staff_client):
        imported(staff_client, HEADS, "Looms,Yazd,no", "Rugs,Kashan,yes").press("approve", {"channel": "paper"})
        ImportJob.objects.update(findings=None)
        upgrade()
        assert dict(DirectoryEntry.objects.values_list("name", "city")) == {"Looms": "", "Rugs": "Kashan"}

    def test_readmitted_firm_is_restored(self, staff_client, staff):
        """Up to 0.14.0, “Approve all” listed the row of a former member, and merged it into the old record."""
        number = build_firms.entity_id(900_001)
        imported(staff_client, f"{HEADS},National ID", f"Looms,Yazd,no,{number}")
        application = Firm.objects.get()
        firm = build_firms.firm("Looms", national_id=number)
        leave_cluster(firm=firm, by=staff)
        Firm.objects.update(declined_consents=None)
        application.refresh_from_db()
        import_approval._list([application], "paper")
        import_approval._record_consent(readmit_with(firm, application, by=staff).firm, staff, "paper")
        assert "shows_city" in shown()

        upgrade()
        assert "shows_city" not in shown()
