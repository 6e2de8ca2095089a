"""The check page opens no visitor's workbook itself, and answers whatever is sent."""

import json
import subprocess
from unittest import mock

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.files.uploadedfile import SimpleUploadedFile

from editions.views.public import resaved
from spreadsheets.reading import cell_texts
from spreadsheets.reading.trial import only_trial
from tests.editions import build_editions
from tests.spreadsheets.workbooks import Page, as_xls
from tests.support.costly_files import MARK, damaged_copies, far_cell, number_rows, unzipped, workbook, zipped

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("empty_cache")]


@pytest.fixture(scope="module")
def published(shared):
    """The content of each file of a published report."""
    edition = build_editions.publish(build_editions.frozen())
    contents = {}
    for row in edition.files.select_related("file"):
        with default_storage.open(row.file.path) as file:
            contents[row] = file.read()
    return contents


@pytest.fixture
def files(published):
    """The Persian ones by kind. Each test has its own uploads folder, so all are stored again."""
    for row, content in published.items():
        default_storage.save(row.file.path, ContentFile(content))
    return {row.kind: content for row, content in published.items() if row.language != "en"}


def check(client, content):
    return client.post("/en/progress/check/", {"file": SimpleUploadedFile("report", content)})


def verdict(client, content):
    return check(client, content).context["check"].verdict


def repacked(content):
    return zipped(unzipped(content) | {"note.txt": "saved again"})


def test_workbook_is_opened_once_and_elsewhere(client, files):
    content = repacked(files["xlsx"])
    resaved.read_original.cache_clear()

    with (
        mock.patch.object(subprocess, "Popen", wraps=subprocess.Popen) as start,
        mock.patch.object(cell_texts, "Book", wraps=cell_texts.Book) as book,
    ):
        verdicts = [verdict(client, content), verdict(client, content)]

    assert verdicts == ["resaved", "resaved"]
    assert start.call_count == 2
    assert book.call_count == 2  # our own in both languages, for the first request
    assert mock.call(content) not in book.call_args_list


def test_busy_page_asks_to_try_again(client, files):
    with only_trial():
        response = check(client, repacked(files["xlsx"]))
        others = [verdict(client, content) for content in (files["xlsx"], files["csv"] + b"\n", files["json"] + b"\n")]

    assert response.status_code == 429
    assert response.headers["Retry-After"] == "60"
    assert "Try again in a minute." in response.text
    assert "Not the original" not in response.text
    assert others == ["genuine", "resaved", "resaved"]


def test_costly_workbooks_are_not_the_original(client, files):
    assert verdict(client, workbook("<c " * 10_000)) == "altered"
    assert verdict(client, far_cell("XFD1048576")) == "altered"


def test_much_more_text_is_not_compared(client, files, monkeypatch):
    monkeypatch.setattr(resaved, "said_in", lambda _texts: pytest.fail("It was compared."))

    assert verdict(client, workbook(number_rows(15_000))) == "altered"
    assert verdict(client, files["csv"] + b"1,2\n" * 50_000) == "altered"


def test_much_larger_json_is_not_parsed(client, files):
    assert verdict(client, files["json"] + b" " * 5_000_000) == "altered"


def test_unreadable_values_are_not_the_original(client, files):
    start = json.dumps({"key": MARK}).removesuffix("}")

    assert verdict(client, f'{start}, "a": {"[" * 100_000}'.encode()) == "altered"
    assert verdict(client, f'{start}, "a": {"1" * 5000}}}'.encode()) == "altered"
    assert verdict(client, f"{MARK},1e999999999".encode()) == "altered"


@pytest.mark.parametrize("copies", [2, pytest.param(12, marks=pytest.mark.long)])
def test_damaged_files_get_an_answer(client, files, copies):
    sound = [*files.values(), as_xls(Page([[MARK]]))]

    statuses = {check(client, copy).status_code for content in sound for copy in damaged_copies(content, 0, copies)}

    assert statuses - {422} == {200}  # 422 is for an empty file
