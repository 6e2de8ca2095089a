"""Annual and closing reports say when and to whom the cluster was handed over."""

import datetime as dt
import json
import zipfile
from io import BytesIO

import jsonschema
import pytest
from django.core.exceptions import ValidationError

from council.models import Cluster
from editions.documents.outputs.reader import Reader
from editions.documents.outputs.report import parts
from editions.domain.document.handover import sign_off, sign_off_for
from editions.domain.document.schemas import schema_15
from editions.domain.handover_text import handover_sentence
from editions.models import ClosingReport
from editions.models.closing import CRITERIA
from editions.services import publish_closing_report
from editions.services.publishing import undo_publication
from editions.views.public.changes import change_rows
from filing.data_checks import open_findings
from handover.models import HandoverClosing
from handover.services.closing import copy_date_to_cluster
from reports.domain.wording.words import Words
from tests.editions import build_editions
from tests.handover import build_handover
from tests.support import build

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("english")]
SENTENCE = "The cluster was handed over to IT Network on 10 April 2025"


@pytest.fixture
def made():
    made = build_editions.ready_year()
    Cluster.objects.first() or build.cluster()
    Cluster.objects.update(years=made.year.ordinal)
    return made


def hand_over(made):
    day = dt.date(2025, 4, 10)
    HandoverClosing.objects.create(decision=made.decision, state="closed", closed_on=day, proposed_by=build.user())
    copy_date_to_cluster()


def closing_text(client):
    content = client.get("/en/progress/closing-report.docx").content
    return zipfile.ZipFile(BytesIO(content)).read("word/document.xml").decode()


def test_annual_report_states_it(client, made, settings):
    build_handover.duty(receiver=build_handover.network(name_en="IT Network"))
    hand_over(made)

    document = json.loads(build_editions.publish(build_editions.frozen(made)).document)

    jsonschema.validate(document, schema_15())
    assert SENTENCE in client.get("/en/progress/1403/editions/1/").text
    assert SENTENCE in str(list(parts.handover(Reader(document, "en"))))
    assert client.get("/en/progress/1403/editions/1/report.xlsx").getvalue().startswith(b"PK")
    assert "IT Network" in str(change_rows(document | {"handed_over": None}, document, Words()))
    with pytest.raises(ValidationError, match="has been published"):
        undo_publication(made.decision, None, "Miscounted")


def test_earlier_year_leaves_it_out(made):
    hand_over(made)
    Cluster.objects.update(years=made.year.ordinal + 1)

    assert sign_off_for(made.year, made.year.end, Cluster.objects.get()) is None
    assert "handed over on 10 April 2025" in handover_sentence({"handed_over": sign_off()}, Words())


def test_closing_report_states_it(client, made):
    build_editions.publish(build_editions.frozen(made))
    ClosingReport.objects.create(**dict.fromkeys(CRITERIA, "داوری"))
    publish_closing_report(by=None)
    build_handover.network(name_en="IT Network")
    hand_over(made)
    assert "had not been signed off" in closing_text(client)
    assert len(open_findings("closing-report")) == 1

    publish_closing_report(by=None)

    assert SENTENCE in closing_text(client)
    assert open_findings("closing-report") == []
