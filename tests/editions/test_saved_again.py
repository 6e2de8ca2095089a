"""A file of an edition that a program saved anew says the same; one with another figure does not."""

import csv
import io
import json
import zipfile

import pytest
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile
from openpyxl import load_workbook

from editions.models import EditionFile
from editions.views.public import resaved
from tests.editions import build_editions as make

pytestmark = pytest.mark.django_db


def files():
    """The files of a published edition, by kind, in Persian."""
    edition = make.publish(make.frozen())
    rows = EditionFile.objects.filter(edition=edition, language__in=["", "fa"]).select_related("file")
    found = {}
    for row in rows:
        with default_storage.open(row.file.path) as file:
            found[row.kind] = file.read()
    return found


def verdict(client, content, name):
    page = client.post("/en/progress/check/", {"file": SimpleUploadedFile(name, content)})
    assert ("Re-saved copy, not the original" in page.text) == (page.context["check"].verdict == "resaved")
    return page.context["check"].verdict


def saved_book(content, change=None):
    book = load_workbook(io.BytesIO(content))
    if change:
        change(book)
    out = io.BytesIO()
    book.save(out)
    return out.getvalue()


def saved_list(content, change=lambda cell: cell):
    """As Excel on Persian Windows writes it: semicolons, UTF-16, its own numbers and days."""
    rows = csv.reader(io.StringIO(content.decode("utf-8-sig")))
    out = io.StringIO()
    csv.writer(out, delimiter="\t").writerows([change(cell) for cell in row] for row in rows)
    return out.getvalue().encode("utf-16")


def as_excel(cell):
    parts = cell.split("-")
    if len(parts) == 3 and all(part.isdecimal() for part in parts):
        return f"{int(parts[1])}/{int(parts[2])}/{parts[0]}"
    return cell.rstrip("0").rstrip(".") if cell.replace(".", "").isdecimal() and "." in cell else cell


def test_what_a_program_saved_anew_is_called_so_and_what_says_something_else_is_not(client):
    made = files()
    document = json.loads(made["json"])
    figure = document["plans"][0]["weight"]

    def other_figure(book):
        cell = next(cell for row in book.worksheets[1].iter_rows(min_row=2) for cell in row if cell.data_type == "n")
        cell.value = 99.5

    for content, name, wanted in [
        (made["xlsx"], "a.xlsx", "genuine"),
        (saved_book(made["xlsx"]), "a.xlsx", "resaved"),
        (saved_book(made["xlsx"], other_figure), "a.xlsx", "altered"),
        (saved_list(made["csv"], as_excel), "a.csv", "resaved"),
        (saved_list(made["csv"], lambda cell: "77.5" if cell == figure else cell), "a.csv", "altered"),
        (json.dumps(document, indent=4).encode(), "a.json", "resaved"),
        (made["pdf"] + b"\n", "a.pdf", "altered"),
    ]:
        assert verdict(client, content, name) == wanted, (name, wanted)


def test_a_file_much_larger_than_the_original_is_not_opened(client, monkeypatch):
    content = files()["xlsx"]
    large = io.BytesIO(content)
    with zipfile.ZipFile(large, "a", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("xl/media/picture.bin", bytes(30_000_000))
    monkeypatch.setattr(resaved, "read_in_child", lambda *_args, **_limits: pytest.fail("it was opened"))

    assert verdict(client, large.getvalue(), "a.xlsx") == "altered"
