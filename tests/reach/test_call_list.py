"""The members that nothing reached in a year, and the calls that are noted on their list."""

import csv
import datetime as dt
import io

import pytest
from django.contrib.auth.models import Permission

from members.models import ExportJob, Firm
from members.services import exports
from members.services.contact_erasure import erase_contact
from members.services.merging import merge_firms
from persian.jalali import today, year_bounds
from reach.domain.counts import firms_reached
from reach.models import Visit
from tests.members import build_firms
from tests.reach import build_reach
from tests.simulation.browser import Browser
from tests.support import build

LIST = "/en/admin/reach/visit/call-list/"
JOINED = dt.date(2023, 1, 1)


@pytest.fixture
def firm():
    return build_firms.firm("Karun", active_since=JOINED, contact_person="Mina Rad", contact_phone="06133330001")


def names(page):
    return page.tree.xpath("//tbody/tr/th/a/bdi/text()")


def note_call(office, firm, note="Rang, no answer", **options):
    return office.open(LIST).form(f"note-{firm.pk}").submit({f"note-{firm.pk}": note}, **options)


def exported(office, query=""):
    return list(csv.reader(io.StringIO(office.open(f"{LIST}csv/{query}").source.lstrip("\ufeff"))))[1:]


def user_with(*codenames):
    user = build.user(is_staff=True)
    user.user_permissions.set(Permission.objects.filter(codename__in=codenames))
    return Browser(user, lambda: None)


def test_members_list_links_to_it(office):
    assert LIST in office.open("/en/admin/members/firm/").links


def test_row_has_contact_and_phone(office, firm):
    page = office.open(LIST)
    assert "Mina Rad" in page.text
    assert page.tree.xpath("//a[@class='phone']/@href") == ["tel:06133330001"]


def test_representative_stands_in_for_contact(office):
    firm = build_firms.firm("Dez", active_since=JOINED, contact_phone="")
    build_firms.representative(firm, build.user("Ali Karim", mobile="+989161234567"))
    assert exported(office)[0][2:4] == ["Ali Karim", "09161234567"]


def test_leavers_number_is_not_listed(office):
    firm = build_firms.firm("Dez", active_since=JOINED, contact_person="Ali Karim", contact_phone="09161234567")
    build_firms.representative(firm, build.user("Ali Karim", mobile="+989161234567"))
    firm.representatives.update(left_at=dt.datetime(2025, 1, 20, 8, tzinfo=dt.UTC))
    assert exported(office)[0][2:4] == ["", ""]


def test_call_does_not_count_as_reaching(office, firm):
    page = note_call(office, firm)
    assert "1 call was noted." in page.text
    assert "Rang, no answer" in page.text
    assert names(page) == ["Karun"]
    assert firms_reached(*year_bounds(1403)).total == 0


def test_call_is_no_last_visit(office, firm):
    note_call(office, firm)
    text = office.open(f"/en/admin/members/firm/{firm.pk}/change/").text
    assert "Last visit None yet" in text
    assert "Rang, no answer" in text


def test_visit_is_corrected_to_call(office, firm):
    visit = build_reach.visit(firm, by=office.user)
    office.open(f"/en/admin/reach/visit/{visit.pk}/change/").form("note").submit({"kind": "call"}).accepted()
    assert firms_reached(today(), today()).total == 0


def test_double_click_notes_one_call(office, firm):
    note_call(office, firm, twice=True)
    assert Visit.objects.count() == 1


def test_refused_note_is_kept(office, firm):
    other = build_firms.firm("Dez", active_since=JOINED)
    long = "x" * 2001
    page = office.open(LIST).form(f"note-{firm.pk}").submit({f"note-{firm.pk}": long, f"note-{other.pk}": "Busy"})
    assert page.status == 422
    assert page.tree.xpath(f"//input[@name='note-{firm.pk}']/@value") == [long]
    assert [call.firm for call in Visit.objects.all()] == [other]


def test_note_on_deleted_member_is_shown(office):
    page = office.post(LIST, {"note-987654": "Will ring back"})
    assert "Will ring back" in page.text
    assert page.status == 422


def test_note_follows_a_merge(office, firm, staff):
    duplicate = build_firms.firm("Karoon", active_since=JOINED)
    form = office.open(LIST).form(f"note-{duplicate.pk}")
    merge_firms(keep=firm, duplicate=duplicate, by=staff)
    form.submit({f"note-{duplicate.pk}": "Late"})
    assert Visit.objects.get().firm == firm


@pytest.mark.usefixtures("staff")
def test_own_firm_takes_and_shows_no_call(office, firm):
    build_reach.visit(firm, kind="call", note="Frank words")
    build_firms.representative(firm, office.user)
    page = office.post(LIST, {f"note-{firm.pk}": "Praise"})
    assert "You represent this firm" in page.text
    assert "Frank words" not in page.text


def test_list_covers_the_chosen_year(office, firm):
    build.year(1402)
    build_firms.firm("Newcomer", active_since=dt.date(2024, 6, 1))
    build_reach.visit(firm)
    assert names(office.open(LIST)) == ["Newcomer"]
    assert names(office.open(LIST, {"year": 1402})) == ["Karun"]
    assert [row[0] for row in exported(office, "?year=1402")] == ["Karun"]


@pytest.mark.parametrize("path", ["?year=1404", "?year=x", "csv/?year=1404", "pdf/"])
def test_unknown_list_is_not_found(office, path):
    assert office.get(LIST + path).status == 404


def test_printable_list_has_every_page(office, monkeypatch):
    monkeypatch.setattr("reach.admin.call_list.PER_PAGE", 1)
    for name in ("Arvand", "Dez"):
        build_firms.firm(name, active_since=JOINED)
    [link] = office.open(LIST, {"page": 2}).tree.xpath("//a[.='Printable list']/@href")
    assert names(office.open(LIST + link)) == ["Arvand", "Dez"]


def test_export_has_the_newest_call(office, firm):
    build_reach.visit(firm, 400)
    build_reach.visit(firm, 0, kind="call", note="=Wants a course")
    build_reach.visit(firm, 3, kind="call", note="No answer")
    expected = ["Karun", "Ahvaz", "Mina Rad", "06133330001", "1402-09-26", "1403-11-01", "'=Wants a course"]
    assert exported(office) == [expected]


def test_reader_cannot_note_or_export(firm):
    reader = user_with("view_visit", "view_firm")
    assert names(reader.open(LIST)) == ["Karun"]
    assert reader.post(LIST, {f"note-{firm.pk}": "Rang"}).status == 403
    assert reader.get(f"{LIST}csv/").status == 403


def test_ordered_export_needs_the_lists_permission(office, firm):
    exports.order_export(kind="calls", query="", ending="csv", by=office.user)
    ExportJob.objects.update(by=user_with("export_firm").user)
    exports.run_waiting()
    assert ExportJob.objects.get().file is None


def test_erasing_a_contact_removes_stored_lists(office, firm, staff):
    exports.order_export(kind="calls", query="", ending="csv", by=office.user)
    exports.run_waiting()
    assert ExportJob.objects.get().file is not None
    erase_contact(firm=Firm.objects.get(), details=["06133330001"], by=staff)
    assert ExportJob.objects.get().file is None
