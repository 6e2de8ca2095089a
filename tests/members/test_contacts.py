"""Addresses and telephones of firms: from spreadsheets, from the firm's own desk, to the letters and messages."""

import pytest
from django.apps import apps
from django.db import models
from django.urls import reverse

from members.domain.recipients import Topic, recipients_of
from members.models import DirectoryEntry, Firm, ImportJob
from members.services import imports
from post.delivery import deliver_due
from post.services import send_later
from tests.members import build_firms
from tests.members.build_sheets import HEADS, firm_row, upload, xlsx
from tests.support import build

pytestmark = pytest.mark.django_db
CONTACTS = ["وب‌گاه", "رایانامه تماس", "تلفن تماس"]


def checked(*contacts):
    """The job of a file with these contacts, one firm a row, written when nothing is wrong with it."""
    build_firms.section(1, "نرم‌افزار")
    rows = [[*firm_row(number), *line] for number, line in enumerate(contacts)]
    job = imports.begin_import(upload=upload(xlsx(rows, [*HEADS, *CONTACTS])), by=build.user())
    imports.run_waiting()
    job.refresh_from_db()
    if job.state == ImportJob.State.READY:
        imports.confirm_import(job=job, by=job.by)
        imports.run_waiting()
    return job


def test_an_import_puts_back_what_a_spreadsheet_took_away():
    checked(
        ["karoon.example", " Info@Karoon.example ", 9161234567],
        ["www.dez.example", "dez@dez.example\u200e،", 6142251234],
        [None, None, "۰۹۳۵ ۱۲۳ ۴۵۶۷"],
    )

    assert list(Firm.objects.order_by("pk").values_list("website", "contact_email", "contact_phone")) == [
        ("https://karoon.example", "info@karoon.example", "09161234567"),
        ("https://www.dez.example", "dez@dez.example", "06142251234"),
        ("", "", "09351234567"),
    ]


def test_an_import_saves_the_first_of_two_contacts():
    job = checked(
        ["https://dez.example", "dez@dez.example;2@dez.example", "061-42251234 و 42251235"],
    )

    assert job.problems == []
    assert "2@dez.example" in str(job.findings["skipped"])
    assert "42251235" in str(job.findings["skipped"])
    assert Firm.objects.values_list("contact_email", "contact_phone").get() == ("dez@dez.example", "06142251234")


def test_the_desk_of_a_firm_keeps_what_was_meant_and_shows_again_what_it_refuses(client, firm_a):
    firm = build_firms.firm()
    build_firms.representative(firm, firm_a)
    client.force_login(firm_a)
    address = reverse("members:desk_profile", args=[firm.tracking_code])
    typed = {"size": firm.size, "language": "fa", "row_version": "0", "website": "karoon.example"}

    refused = client.post(address, typed | {"contact_email": "a@b.example, c@d.example", "contact_phone": "42251234"})
    client.post(
        address, typed | {"contact_email": "\u200fa@b.example،", "contact_phone": "+98(0)61 4225 1234 داخلی ۱۲"}
    )

    assert 'value="a@b.example, c@d.example"' in refused.text
    assert 'value="42251234"' in refused.text
    firm.refresh_from_db()
    assert (firm.website, firm.contact_email, firm.contact_phone) == (
        "https://karoon.example", "a@b.example", "06142251234 ext. 12",
    )  # fmt: skip


def test_a_telephone_that_takes_no_sms_gets_none():
    phones = {"9161234567": ["+989161234567"], "06142251234": [], "09161234567 ext. 2": []}

    found = {}
    for phone in phones:
        firm = build_firms.firm(contact_phone=phone)
        found[phone] = [reader.mobile for reader in recipients_of(firm, Topic.SURVEY)]

    assert found == phones


def test_a_letter_can_be_built_to_every_address_that_is_kept(mailoutbox):
    seat = build.seat("سارا کریمی", email="\u200eSara@کارون.ایران،")
    send_later(channel="mail", to=seat.email, subject="سلام", body="متن", key="one")

    deliver_due()

    assert (seat.email, [mail.message()["To"] for mail in mailoutbox]) == (
        "sara@کارون.ایران", [f"sara@{'کارون.ایران'.encode('idna').decode()}"],
    )  # fmt: skip


def test_no_room_keeps_an_address_that_nobody_read():
    copies = {DirectoryEntry._meta.get_field("website")}
    columns = [
        column
        for model in apps.get_models()
        if model.__module__.partition(".")[0] in ("accounts", "council", "members", "trainings", "market", "ideas")
        for column in model._meta.local_concrete_fields
    ]
    plain = {column for column in columns if type(column) in (models.EmailField, models.URLField)}

    assert columns
    assert plain <= copies
