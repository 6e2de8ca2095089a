"""A payment's receipt is added or replaced later, and nothing else of the payment can change."""

import datetime as dt
import uuid

import pytest
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import DatabaseError, connection, models, transaction
from django.urls import reverse

from actionplans.models import FormerReceipt, Payment
from actionplans.services.line_payments import pay_line, reverse_whole_payment
from filing.models import StateChange, StoredFile
from filing.uploads import store_file
from ops.loading.actionplans.removal import remove_money
from tests.actionplans.build_desk import PDF
from tests.dues.pages import open_page
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
DAY = dt.date(2024, 7, 21)


def pdf(name):
    return SimpleUploadedFile(f"{name}.pdf", PDF + name.encode())


@pytest.fixture
def line():
    """Approved with 600 rials, and raised by 400."""
    first = build.funding(approved=600)
    build.funding(first.plan, approved=400, institution=first.institution)
    return first


@pytest.fixture
def parts(line, staff):
    return pay_line(funding=line, amount=900, paid_on=DAY, by=staff)


@pytest.fixture
def payment(parts, staff):
    """The first of two parts, with the receipt first.pdf."""
    open_form(staff, parts[0]).submit({"file": pdf("first")}).accepted()
    return Payment.objects.select_related("file").get(pk=parts[0].pk)


def open_form(user, payment):
    return open_page(user, "admin:actionplans_payment_receipt", payment.pk).form("key")


def receipts():
    return list(Payment.objects.order_by("pk").values_list("file__name", flat=True))


def can_open(user, file):
    return StoredFile.objects.visible_to(user).filter(pk=file.pk).exists()


def test_receipt_goes_to_every_part(parts, line, staff):
    pay_line(funding=line, amount=50, paid_on=DAY, by=staff)

    open_form(staff, parts[1]).submit({"file": pdf("slip")}, twice=True).accepted()

    assert receipts() == ["slip.pdf", "slip.pdf", None]
    logged = StateChange.objects.filter(new="file added").values_list("why", flat=True)
    assert list(logged) == [Payment.objects.get(pk=parts[0].pk).file.sha256] * 2


def test_one_slip_covers_two_plans(parts, line, staff):
    other = build.payment(build.funding(approved=500, institution=line.institution), 500, paid_on=DAY)
    stranger = build.payment(build.funding(approved=500), 500, paid_on=DAY)
    assert open_form(staff, other).submit({"file": pdf("slip"), "also": [stranger.pk]}).errors

    open_form(staff, other).submit({"file": pdf("slip"), "also": [parts[0].pk]}).accepted()

    assert receipts() == ["slip.pdf", "slip.pdf", "slip.pdf", None]


def test_adding_needs_a_file(parts, staff):
    assert "Choose a file." in open_form(staff, parts[0]).submit().text


def test_stale_page_replaces_nothing(parts, staff):
    stale = open_form(staff, parts[1])
    open_form(staff, parts[0]).submit({"file": pdf("first")}).accepted()

    assert "Somebody has just changed" in stale.submit({"file": pdf("second")}).text
    assert receipts() == ["first.pdf", "first.pdf"]


def test_replacing_keeps_the_earlier_file(payment, staff, supervisor):
    refused = open_form(staff, payment).submit({"file": pdf("second")})
    assert refused.errors

    refused.form("key").submit({"reason": "Clearer scan"}, twice=True).accepted()

    assert receipts() == ["second.pdf", "second.pdf"]
    assert FormerReceipt.objects.count() == 2
    assert can_open(supervisor, payment.file)
    assert not can_open(build.user(), payment.file)
    text = open_page(supervisor, "admin:actionplans_payment_change", payment.pk).text
    assert "first.pdf" in text
    assert "Clearer scan" in text


@pytest.mark.parametrize(("values", "error"), [({}, "Choose a file."), ({"file": "first"}, "is the present receipt")])
def test_replacing_needs_another_file(payment, staff, values, error):
    files = {field: pdf(name) for field, name in values.items()}
    assert error in open_form(staff, payment).submit(files | {"reason": "Better"}).text


@pytest.mark.parametrize("name", ["second", None])
def test_wrong_upload_leaves_its_hash(payment, staff, name, django_capture_on_commit_callbacks):
    values = {"file": name and pdf(name), "reason": "A private letter", "is_wrong_upload": "on"}

    with django_capture_on_commit_callbacks(execute=True):
        open_form(staff, payment).submit(values).accepted()

    assert receipts() == [name and "second.pdf"] * 2
    assert not StoredFile.objects.filter(pk=payment.file_id).exists()
    assert not default_storage.exists(payment.file.path)
    text = open_page(staff, "admin:actionplans_payment_change", payment.pk).text
    assert payment.file.sha256 in text
    assert "first.pdf" not in text


def test_unseen_receipt_is_not_deleted(payment, staff):
    stale = open_form(staff, payment)
    open_form(staff, payment).submit({"file": pdf("second"), "reason": "Better"}).accepted()

    refused = stale.submit({"reason": "Wrong", "is_wrong_upload": "on"})

    assert "Somebody has just changed" in refused.text
    assert receipts() == ["second.pdf", "second.pdf"]


def test_reversed_parts_lose_a_wrong_upload(payment, staff):
    reverse_whole_payment(payment=payment, reason="Mistake", by=staff)
    open_form(staff, payment).submit({"reason": "Wrong", "is_wrong_upload": "on"}).accepted()
    assert not StoredFile.objects.exists()


def test_file_in_other_use_stays(payment, line, staff):
    build.payment(line, 1, paid_on=DAY + dt.timedelta(1), file=payment.file)
    open_form(staff, payment).submit({"reason": "Another day’s", "is_wrong_upload": "on"}).accepted()
    assert receipts() == [None, None, "first.pdf"]


def test_earlier_file_is_deleted_later(payment, staff):
    open_form(staff, payment).submit({"file": pdf("second"), "reason": "Better"}).accepted()
    record = open_page(staff, "admin:actionplans_payment_change", payment.pk)
    [url] = record.tree.xpath("//a[contains(@href, 'earlier=')]/@href")

    record.browser.open(url).form("why").submit({"why": "A private letter"}, twice=True).accepted()

    assert list(StoredFile.objects.values_list("name", flat=True)) == ["second.pdf"]
    assert set(FormerReceipt.objects.values_list("file", "sha256")) == {(None, payment.file.sha256)}


def test_sample_takes_earlier_files_away(payment, line, staff):
    open_form(staff, payment).submit({"file": pdf("second"), "reason": "Better"}).accepted()
    assert remove_money([line.plan]) == set(StoredFile.objects.values_list("pk", flat=True))


def test_line_page_links_to_the_receipt(parts, line, staff, supervisor):
    url = reverse("admin:actionplans_payment_receipt", args=[parts[0].pk])
    assert url in open_page(staff, "admin:actionplans_funding_payments", line.pk).source
    assert url not in open_page(supervisor, "admin:actionplans_funding_payments", line.pk).source


def change(value):
    """Another value of the same type. A new kind of column must be added here."""
    if isinstance(value, dt.date):
        return value + dt.timedelta(days=1)
    return value + 1 if isinstance(value, int) else f"{value}x"[1:] or "x"


def update(model, **values):
    with transaction.atomic():
        models.QuerySet(model).update(**values)


@pytest.mark.engines
@pytest.mark.parametrize("model", [Payment, FormerReceipt])
def test_only_the_file_can_change(model, line, staff):
    """It fails for a column that was added without repeating ``AllowChange``."""
    payment = build.payment(line)
    FormerReceipt.objects.create(payment=payment, sha256="a" * 64, reason="Better", by=staff)
    file = store_file(pdf("slip"), by=staff)
    row = model.objects.values().get()

    for name in row.keys() - {"file_id"}:
        with pytest.raises(DatabaseError, match="append-only"):
            update(model, file=file, **{name: change(row[name])})

    update(model, file=file)
    assert model.objects.values().get() == row | {"file_id": file.pk}


@pytest.mark.engines
def test_future_column_is_frozen(line):
    build.payment(line)
    connection.check_constraints()  # PostgreSQL alters no table that has pending checks
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("ALTER TABLE actionplans_payment ADD COLUMN future integer")
        changes = ["future = 1"]
        if connection.vendor == "postgresql":  # on SQLite, the test above finds this case
            changes.append(f"future = 1, file_id = '{uuid.uuid4()}'")
        for assignment in changes:
            with pytest.raises(DatabaseError, match="append-only"), transaction.atomic():
                cursor.execute(f"UPDATE actionplans_payment SET {assignment}")  # noqa: S608
        transaction.set_rollback(True)
