"""The reasons for delays that a published annual report gives, for the year's live list of late plans."""

import datetime as dt
import json
from functools import lru_cache
from typing import Any

from django.urls import reverse

from actionplans.models import ProgressEntry
from council.models import ProgramYear
from editions.domain.withheld import PREFILLED, masked_note, quotes_any, read_retracted_texts
from editions.models import EditionNote, YearEdition
from filing.withholding import Withheld

Row = dict[str, Any]


def published_reasons(year: ProgramYear, day: dt.date) -> dict[int, Row]:
    """By plan number. A report about a later day than ``day`` gives none. One query if there is no such report."""
    reports = YearEdition.objects.filter(year=year, state=YearEdition.State.PUBLISHED, as_of__lte=day)
    report = reports.values("sha256", "number", "as_of").first()
    notes = read_notes(report["sha256"]) if report else ()
    if not report or not notes:
        return {}
    source = {"as_of": report["as_of"], "url": reverse("editions:edition_detail", args=[year.year, report["number"]])}
    notices = withheld_texts(year)
    retracted = read_retracted_texts(year)
    standing = [note for note in notes if not quotes_any(note["reason"], note["corrective_action"], retracted)]
    return {int(note["subject"].partition("/")[2]): masked_note(note, notices) | source for note in standing}


@lru_cache(maxsize=32)
def read_notes(sha256: str) -> tuple[Row, ...]:
    """From the final document, which has only the notes that were published, and never changes."""
    document = json.loads(YearEdition.objects.values_list("document", flat=True).get(sha256=sha256))
    return tuple(note for note in document["notes"] if note["about"] == EditionNote.Kind.BEHIND)


def withheld_texts(year: ProgramYear) -> dict[str, str]:
    """The notice for each text that is withheld today. A note may quote one."""
    reports = ProgressEntry.objects.filter(activity__plan__year=year).exclude(obstacle="", corrective_action="")
    withheld = Withheld()
    notices: dict[str, str] = {}
    for report in reports.values("pk", *PREFILLED):
        if notice := withheld.text_notice(ProgressEntry, report["pk"]):
            notices |= {report[name]: notice for name in PREFILLED if report[name]}
    return notices
