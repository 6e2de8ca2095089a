"""Every spreadsheet that the portal offers keeps the headings of 49bef1ac, in both languages."""

import csv
import json
import re
from io import BytesIO, StringIO
from pathlib import Path

import openpyxl
import pytest
from django.utils import translation

from dues.importing.exports import EXPORTS
from editions.documents.outputs.listing import listing
from editions.documents.outputs.workbook import workbook
from opendata.tables import TABLES
from tests.editions.build_document import document
from tests.persian.rewording import reworded
from tests.support.addresses import address, named_addresses
from tests.support.first_rows import count_from_the_first
from tests.support.world import make_world

RELEASED = Path(__file__).parent.parent / "data" / "releases" / "49bef1ac" / "export-headings.json"
DOWNLOAD = re.compile(r"(?:_csv|_xlsx|_workbook|_blank|_import_template|(?:firm|course)_export)\Z")
HASH = "c" * 64
DATE = re.compile(r"\d+[-/]\d+[-/]\d+")  # a course's list has a column for each session


def downloads(world):
    names = named_addresses()
    found = {name: address(name, names[name], world) for name in names if DOWNLOAD.search(name)}
    found |= {f"dues {kind}": f"{address('admin:dues_export', [], world)}?kind={kind}" for kind in EXPORTS}
    found |= {f"open data {name}": f"/open-data/{name}.csv" for name in TABLES}
    found["timeline"] = f"{address('admin:members_firm_change', ['object_id'], world)}?export=timeline"
    return found


def headings(content):
    """The first row of each sheet."""
    if content.startswith(b"PK"):
        sheets = [sheet for sheet in openpyxl.load_workbook(BytesIO(content)) if sheet.sheet_state == "visible"]
        rows = [next(sheet.values, ()) for sheet in sheets]
    else:
        rows = [next(csv.reader(StringIO(content.decode("utf-8-sig"))))]
    return [[cell for cell in row if cell and not DATE.fullmatch(cell)] for row in rows]


def exported(client, world):
    found = {}
    for language in ("fa", "en"):
        with translation.override(language):
            for name, url in downloads(world).items():
                response = client.get(url)
                assert response.status_code == 200, url
                found[f"{language} {name}"] = headings(response.getvalue())
        # A final report's files are stored, and those of the test world are placeholders.
        found[f"{language} editions:report_csv"] = headings(listing(document(), HASH, language))
        found[f"{language} editions:report_xlsx"] = headings(workbook(document(), HASH, HASH, language))
    return found


@pytest.fixture(scope="module", autouse=True)
def media(shared_media):
    return shared_media


@pytest.fixture(scope="module")
def world(media, shared_cast):
    count_from_the_first()
    return make_world(shared_cast)


def test_exports_keep_released_headings(client, db, shared_cast, world):
    """New columns and sheets may be added."""
    client.force_login(shared_cast["staff"])
    with reworded():
        found = exported(client, world)

    exports = json.loads(RELEASED.read_bytes())
    assert any(exports.values())
    for name, sheets in exports.items():
        for released in sheets:
            assert released in [[head for head in sheet if head in released] for sheet in found[name]], name
