"""Released formats keep their runs, signs and number formats."""

import datetime as dt
import json
from hashlib import sha256
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils import translation

from tests.documents.papers import PAPERS
from tests.support.released_files import DATA, LAYOUTS

RELEASED = {  # the formats of each file of digests
    "layouts-pasted-text.json": {"annual": 11, "closing": 6, "minutes": 3, "certificate": 2},
    "layouts-pasted-text-7cdbb238.json": {"annual": 12, "closing": 7, "minutes": 4, "certificate": 3},
}
FILES = [("annual", "xlsx"), *((name, "pdf") for name in PAPERS), *((name, "docx") for name in list(PAPERS)[:3])]
pytestmark = [pytest.mark.django_db, pytest.mark.parametrize("language", ["fa", "en"])]


@pytest.fixture(autouse=True)
def _portal(settings, time_machine, language):
    settings.SITE_URL = "https://portal.example"
    settings.PLAIN_HTTP = False
    time_machine.move_to(dt.datetime(2027, 1, 12, 8, tzinfo=dt.UTC))
    with translation.override(language):
        yield


def workbook_layout(content):
    archive = ZipFile(BytesIO(content))
    parts = [archive.read(name) for name in sorted(archive.namelist()) if name.startswith("xl/")]
    return sha256(b"".join(parts)).hexdigest()[:16]


@pytest.mark.parametrize(("name", "kind"), FILES)
@pytest.mark.parametrize("stored", RELEASED)
def test_released_file_is_unchanged(stored, name, kind, language):
    digests = json.loads((DATA / stored).read_bytes())

    content = PAPERS[name](kind, RELEASED[stored][name])

    assert LAYOUTS.get(kind, workbook_layout)(content) == digests[f"{name} {kind} {language}"]
