"""An importer written for an earlier release still runs through the wizard."""

from dataclasses import replace
from decimal import Decimal
from importlib import import_module

import pytest
from django.contrib import admin
from django.contrib.auth.models import Group
from django.contrib.messages import get_messages
from django.core.exceptions import ValidationError
from django.urls import reverse

from council.models import Seat
from filing.models import ImportBatch
from spreadsheets.reading.columns import Column
from spreadsheets.reading.sheets import Kind
from tests.filing.sending import go_on, problems, send
from tests.spreadsheets.sheets import xlsx

pytestmark = [pytest.mark.django_db, pytest.mark.filterwarnings("ignore:filing.importing:DeprecationWarning")]
COLUMNS = (Column("title", "نام", is_required=True), Column("share", "سهم"), Column("amount", "مبلغ"))
HEADS = ["نام", "سهم", "مبلغ (میلیون ریال)"]


def read(line):
    return {"name": f"team {line.text('title')}", "share": line.number("share"), "amount": line.rials("amount")}


def add_team(*, name, share, amount):
    if Group.objects.filter(name=name).exists():
        raise ValidationError({"name": "Taken."})
    return Group.objects.create(name=name)


def teams():
    return list(Group.objects.filter(name__startswith="team ").order_by("name").values_list("name", flat=True))


@pytest.fixture
def importer():
    old = import_module("filing.importing.records")
    records = old.Records(read, add_team, HEADS, lambda row: list(row.values()), {"name": "title"})
    return old.importer_of("teams", Kind("teams", "Teams", COLUMNS), records=lambda: records)


@pytest.fixture
def upload(client, staff, monkeypatch):
    def upload(importer, *rows):
        monkeypatch.setattr(type(admin.site.get_model_admin(Seat)), "importer", lambda *_arguments: importer)
        assert client.get(reverse("admin:council_seat_import"), {"undo": 1}).status_code == 200
        return send(client, reverse("admin:council_seat_import"), xlsx([HEADS, *rows]))

    client.force_login(staff)
    return upload


def test_rows_are_previewed_and_then_written(client, upload, importer):
    page = upload(importer, ["a", 12.345678, 1.5], ["b", "۷", "۲۰۰۰ ریال"], ["c", "", ""])

    assert problems(page) == []
    assert page.context["checked"].rows == [
        ["team a", Decimal("12.35"), 1_500_000],
        ["team b", 7, 2000],
        ["team c", None, None],
    ]
    assert teams() == []

    go_on(client, page)

    assert (teams(), ImportBatch.objects.count()) == (["team a", "team b", "team c"], 0)


def test_the_service_refuses_a_row_because_of_an_earlier_one(upload, importer):
    page = upload(importer, ["a", 1, 1], ["a", 2, 2])

    assert (problems(page), teams()) == ([(3, "نام", "Taken.")], [])


def test_a_number_with_a_unit_is_refused(upload, importer):
    assert [(row, head) for row, head, _why in problems(upload(importer, ["a", "۵ نفر", 1]))] == [(2, "سهم")]


def test_writing_may_return_a_plain_message(client, upload, importer):
    page = upload(replace(importer, write=lambda checked: "Done."), ["a", 1, 1])

    assert [str(message) for message in get_messages(go_on(client, page).wsgi_request)] == ["Done."]
