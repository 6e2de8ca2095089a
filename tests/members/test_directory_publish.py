"""Publishing many firms: few queries, exact counts, and a directory that can be made anew."""

from collections import Counter

import pytest
from django.core.management import call_command

from members import search_index
from members.models import DirectoryCell, DirectoryEntry, Firm
from members.services import publish_firm, publish_firms
from members.services.directory import cells_of
from persian import trigrams
from persian.text import search_key
from tests.members import build_firms
from tests.members.test_directory_entry import counted
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.engines]


def many(number):
    """Firms with a section and a capability of a branch, not published yet."""
    branch = build_firms.capability("services", "خدمات وب")
    parts = {"sections": [build_firms.section()], "capabilities": [build_firms.capability(parent=branch)]}
    firms = [build_firms.firm(f"شرکت {place}", is_listed=False, **parts) for place in range(number)]
    Firm.objects.update(is_listed=True)
    return firms


@pytest.mark.parametrize("number", [1, 3])
def test_publishing_takes_the_same_queries_for_one_firm_and_for_three(number, django_assert_num_queries):
    """Capabilities, firms, their two parts, entries before: five; rows, two links taken and made, counts: six; and
    two for the transaction."""
    firms = many(number)

    with django_assert_num_queries(13):
        publish_firms(firms)

    assert DirectoryEntry.objects.count() == number
    assert counted()[0, 0, "", ""] == number


def test_publishing_what_did_not_change_writes_nothing(django_assert_num_queries):
    firms = many(3)
    publish_firms(firms)
    before = list(DirectoryEntry.objects.values_list("changed_at", flat=True))

    with django_assert_num_queries(7):
        publish_firms(firms)

    assert list(DirectoryEntry.objects.values_list("changed_at", flat=True)) == before


def test_many_at_once_are_counted_as_one_by_one():
    firms = many(5)
    for firm, city, size in zip(firms, ("اهواز", "دزفول", "اهواز", "", "اهواز"), ("micro", "small") * 2, strict=False):
        Firm.objects.filter(pk=firm.pk).update(city=city, size=size)
    publish_firms(firms)
    whole = counted()
    DirectoryEntry.objects.all().delete()
    DirectoryCell.objects.all().delete()

    for firm in firms:
        publish_firm(firm)

    assert counted() == whole
    assert whole[0, 0, "اهواز", "micro"] == 2


def test_a_list_of_no_firms_is_no_work():
    publish_firms([])

    assert not DirectoryCell.objects.exists()


def test_the_directory_is_made_anew_from_the_firms(capsys):
    """Whatever happened to entries, links and counts: a lost row, a wrong count, a link that is gone."""
    firms = many(3)
    publish_firms(firms)
    right = counted()
    firms[0].entry.delete()
    firms[1].entry.sections.clear()
    Firm.objects.filter(pk=firms[2].pk).update(state=Firm.State.SUSPENDED)
    DirectoryCell.objects.filter(section=0).update(count=99)
    DirectoryCell.objects.create(city="شهری که نیست", count=4)

    call_command("rebuild_directory")

    assert capsys.readouterr().out == "2 firms are listed.\n"
    assert counted() == dict.fromkeys(right, 2)
    assert counted() == Counter(cell for entry in DirectoryEntry.objects.all() for cell in cells_of(entry))
    assert [entry.sections.count() for entry in DirectoryEntry.objects.all()] == [1, 1]


def test_without_the_extension_the_directory_is_still_made_and_the_log_says_so(monkeypatch, caplog):
    """A user who may not make ``pg_trgm``, or SQLite without FTS5: nothing fails, and who runs it is told."""
    monkeypatch.setattr(search_index, "is_there", lambda _cursor: False)
    monkeypatch.setattr(trigrams, "is_there", lambda _connection, _names: False)
    monkeypatch.setattr(search_index, "EXTENSION", "CREATE EXTENSION there_is_no_such_extension")
    monkeypatch.setattr(trigrams, "ON_SQLITE", ["CREATE VIRTUAL TABLE {index} USING there_is_no_such_module(x)"])

    assert search_index.make_search_index() is False

    assert "docs/operations/reference.md for how to enable it" in caplog.text


def test_the_search_index_is_there():
    assert search_index.make_search_index() is True


def test_entries_follow_a_capability_that_staff_rename_or_move(client, staff):
    branch, leaf = build_firms.capability("net", "شبکه"), build_firms.capability("web", "طراحی وب")
    firm = build_firms.firm(capabilities=[leaf])
    client.force_login(staff)

    saved = client.post(
        f"/admin/members/capability/{leaf.pk}/change/", {"name": "میزبانی", "parent": branch.pk, "order": "1"}
    )

    entry = DirectoryEntry.objects.get(firm=firm)
    assert (saved.status_code, entry.capability_keys) == (302, [branch.pk, leaf.pk])
    assert ("میزبانی" in entry.search_text, "طراحی" in entry.search_text) == (True, False)


def test_entries_follow_a_sector_that_staff_rename(client):
    sector = build_firms.section()
    firm = build_firms.firm(sections=[sector])
    client.force_login(build.user(is_staff=True, is_superuser=True))

    saved = client.post(f"/admin/council/section/{sector.pk}/change/", {"order": sector.order, "name": "رباتیک"})

    text = DirectoryEntry.objects.get(firm=firm).search_text
    assert (saved.status_code, "رباتیک" in text, search_key(sector.name) in text) == (302, True, False)


@pytest.mark.parametrize("is_bulk", [False, True])
@pytest.mark.parametrize("model", ["council/section", "members/capability"])
def test_entries_and_counts_follow_a_sector_or_capability_that_staff_delete(client, model, is_bulk):
    sector, capability = build_firms.section(), build_firms.capability()
    firm = build_firms.firm(sections=[sector], capabilities=[capability])
    row, column = (sector, "section") if model == "council/section" else (capability, "capability")
    client.force_login(build.user(is_staff=True, is_superuser=True))

    if is_bulk:
        client.post(f"/admin/{model}/", {"action": "delete_selected", "_selected_action": row.pk, "post": "yes"})
    else:
        client.post(f"/admin/{model}/{row.pk}/delete/", {"post": "yes"})

    assert getattr(DirectoryEntry.objects.get(firm=firm), f"{column}_keys") == []
    assert not DirectoryCell.objects.filter(**{column: row.pk}, count__gt=0).exists()
