"""Reports of schemas 5 and 6 read as release 0.5.0 rendered them, whatever the live pages say now."""

import gzip
import json
from pathlib import Path

import pytest
from django.template.loader import render_to_string
from django.utils import translation
from django.utils.html import strip_tags

from editions.documents.outputs.pdf import report_data
from editions.documents.outputs.reader import Reader
from editions.views.public.content import content
from reports.domain.wording.words import Words

STORED = Path(__file__).parents[1] / "data" / "annual-reports-0.5.0.json.gz"


def rendered(document, language):
    with translation.override(language):
        printed = report_data(Reader(document, language), "0" * 64, "")
        for block in printed["blocks"]:
            block.pop("is_empty", None)  # a mark for later schemas, which is not printed
        context = {"frozen": content(document, Words()), "head": {"year": document["year"]["year"]}}
        page = strip_tags(render_to_string("editions/content.html", context)).split()
        return json.loads(json.dumps({"print": [printed["cover"], *printed["blocks"]], "page": page}, default=str))


@pytest.mark.django_db
@pytest.mark.parametrize("language", ["fa", "en"])
@pytest.mark.parametrize("name", ["running", "closed", "schema 5"])
def test_released_report_reads_as_before(name, language):
    stored = json.loads(gzip.decompress(STORED.read_bytes()))[name]
    found = rendered(stored["document"], language)
    assert found["print"] == stored[language]["print"]
    assert found["page"] == stored[language]["page"]
