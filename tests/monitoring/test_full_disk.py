"""A file that cannot be made on a full disk gets the page that says so."""

import gc
import logging
import os
import shutil
import tempfile
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.test import Client
from django.urls import reverse
from lxml import etree

from ops import disk_space
from spreadsheets.importing.blank_file import BlankColumn, BlankSheet
from tests.support import build

FULL = Path("/dev/full")  # every write to it fails as on a full disk
LIST = "/en/admin/members/firm/export/xlsx/"

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.filterwarnings("ignore::pytest.PytestUnraisableExceptionWarning", "ignore::ResourceWarning"),
]


@pytest.fixture
def download(english, monkeypatch):
    """Returns status and text. The libraries' half-written files are collected here, and not in a later test."""
    build.cluster()
    client = Client(raise_request_exception=False)
    client.force_login(build.user(is_superuser=True, is_staff=True))
    monkeypatch.setattr(logging.getLogger("django.request"), "disabled", True)  # its record would hold them

    def get(url):
        response = client.get(url)
        answer = response.status_code, response.text
        del response
        gc.collect()
        return answer

    return get


def assert_disk_is_named(status, text):
    assert status == 503
    assert "run out of disk space" in text


def test_list_on_a_full_disk(download, monkeypatch):
    monkeypatch.setattr("members.importing.sheets.TemporaryFile", lambda: FULL.open("wb", buffering=0))

    assert_disk_is_named(*download(LIST))


@pytest.mark.parametrize("rows", [1, 300])  # lxml writes a short sheet only on closing it, and then hides the error
def test_import_template_on_a_full_disk(download, monkeypatch, rows):
    sheet = BlankSheet("Progress", [BlankColumn("Activity")], [["Survey"]] * rows)
    monkeypatch.setattr("actionplans.admin.importing.progress.views.monthly_sheet", lambda _date: sheet)
    monkeypatch.setattr("openpyxl.worksheet._writer.xmlfile", lambda _name: etree.xmlfile(str(FULL)))

    assert_disk_is_named(*download(reverse("admin:actionplans_progress_blank", args=[build.year().year])))


@pytest.mark.parametrize(("free", "status"), [(0, 503), (disk_space.FULL_BELOW, 500)])
def test_first_temporary_file_of_a_process(download, monkeypatch, free, status):
    write = os.write
    with FULL.open("wb") as full, monkeypatch.context() as patched:
        patched.setattr(tempfile, "tempdir", None)
        patched.setattr(os, "write", lambda _file, content: write(full.fileno(), content))
        patched.setattr(shutil, "disk_usage", lambda _folder: SimpleNamespace(free=free))
        answer, _text = download(LIST)

    assert answer == status
