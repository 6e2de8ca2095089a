"""Stored reports, minutes and certificates with a pasted text, as files."""

import datetime as dt
import json
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import Value
from django.utils.translation import get_language

from council.documents.minutes_word import minutes_word
from council.documents.pdf import minutes_pdf
from council.domain.minutes.reading import read_minutes
from council.models import Cluster, Meeting, Minutes
from editions.documents.closing.files import closing_pdf, closing_word
from editions.documents.outputs.pdf import report_pdf
from editions.documents.outputs.word import report_word
from editions.documents.outputs.workbook import workbook
from editions.models import ClosingVersion, YearEdition
from tests.support import build
from tests.support.released_files import stored_paper
from tests.support.report_outputs import SHA256, stored_report
from trainings.documents.pdf import certificate_pdf

COMMIT = "9b8d6ee2"
PASTED = "\uf0fc دوره Microsoft Excel 2019 و C# در ۱۴۰۳/۰۵/۱۲ ● CO₂ ✔\ufe0f"
PAIR = {"fa": PASTED, "en": ""}


def annual_document() -> Any:
    document = stored_report(COMMIT, "mixed-closed")["document"]
    document["cluster"]["name"] = PAIR
    for plan in document["plans"]:
        plan["title"] = PAIR
        for indicator in plan["indicators"]:
            indicator["title"] = PAIR
    return document


def annual(kind: str) -> bytes:
    document = annual_document()
    if kind == "docx":
        return report_word(document, SHA256, get_language())
    content: bytes = (report_pdf if kind == "pdf" else workbook)(document, SHA256, "", get_language())
    return content


def closing(kind: str) -> bytes:
    stored = stored_report(COMMIT, "mixed-closed")
    document = annual_document()
    published_at = dt.datetime.fromisoformat(stored["published_at"])
    YearEdition.objects.create(
        year=build.year(document["edition"]["year"]),
        number=1,
        state=YearEdition.State.FROZEN,
        as_of=document["edition"]["as_of"],
        document=json.dumps(document),
        sha256=stored["closing"]["reports"][0]["sha256"],
        place=1,
        frozen_at=published_at,
    )
    stored["closing"]["texts"]["relevance"] = PAIR
    version = ClosingVersion.objects.create(number=1, document=stored["closing"], published_at=published_at)
    return (closing_pdf if kind == "pdf" else closing_word)(version, is_draft=False)


def minutes(kind: str) -> bytes:
    stored = stored_paper(COMMIT, "minutes", "office")
    document = stored["minutes"]["document"]
    document["agenda"][0] |= {"title": PASTED, "text": PASTED}
    build.cluster(**stored["cluster"])
    Cluster.objects.update(name=Value(PASTED), name_en="")  # as an earlier release stored it
    meeting = build.meeting(year=build.year(stored["year"]), state=Meeting.State.PUBLISHED, **stored["meeting"])
    Minutes.objects.create(meeting=meeting, **stored["minutes"])
    reading = read_minutes(Meeting.objects.get(), AnonymousUser())
    content: bytes = (minutes_pdf if kind == "pdf" else minutes_word)(reading)
    return content


def certificate(_kind: str) -> bytes:
    payload = stored_paper(COMMIT, "certificates", "signed")["payload"]
    payload["course"] |= {"title": PASTED, "title_en": ""}
    content: bytes = certificate_pdf(payload, SHA256)
    return content


PAPERS = {paper.__name__: paper for paper in (annual, closing, minutes, certificate)}
