"""The closing report as PDF and Word files, in the active language."""

import datetime as dt
import json
from pathlib import Path
from typing import Any

from django.utils.translation import gettext as _

from council.services.brand import brand_at
from documents.cells import beside, quiet
from documents.typesetting import printable, set_pdf
from documents.word.file import WordFile
from editions.closing.content import Content
from editions.closing.figures import year_of
from editions.models import ClosingReport, YearEdition
from editions.models.closing import CRITERIA
from editions.outputs.pdf import BLOCKS
from editions.outputs.report.cells import report_text
from editions.outputs.word import write_blocks
from editions.told import date_of

TEMPLATE = Path(__file__).with_name("closing.typ")


def closing_pdf(report: ClosingReport, editions: list[YearEdition]) -> bytes:
    data = closing_data(report, editions, report_text)
    content: bytes = set_pdf(TEMPLATE, data, text=str, parts=[BLOCKS], brand=brand_at())
    return content


def closing_word(report: ClosingReport, editions: list[YearEdition]) -> bytes:
    data = closing_data(report, editions)
    file = WordFile(
        language=data["language"],
        title=data["title"],
        author=data["author"],
        day=dt.date(*data["date"]),
        marks=[mark for mark, _note in data["marks"]],
        foot=[data["title"]],
        brand=brand_at(),
    )
    file.title(data["title"])
    file.words(quiet(data["author"]))
    for mark, note in data["marks"]:
        file.words(beside(["k", mark], note))
    for sentence in data["introduction"]:
        file.words(sentence)
    write_blocks(file, data["blocks"], data["language"])
    return file.content()


def closing_data(report: ClosingReport, editions: list[YearEdition], text: Any = str) -> dict[str, Any]:
    """``editions``: the published annual reports, oldest first. ``text`` prepares each stored text for printing."""
    documents = [printable(json.loads(edition.document), text) for edition in editions]
    judgements = {name: {"fa": getattr(report, name), "en": getattr(report, f"{name}_en")} for name in CRITERIA}
    proofs = [(edition.sha256, edition.decision.number) for edition in editions]
    content = Content(documents, proofs, printable(judgements, text))
    cluster, day = documents[-1]["cluster"], date_of(documents[-1]["edition"]["as_of"])
    marks = [] if report.is_published else [[_("Draft"), _("This report has not been published.")]]
    if report.is_sample or any(edition.is_sample for edition in editions):
        marks.append([_("Sample"), _("This report contains sample data, not real figures.")])
    return {
        "language": content.reader.language,
        "date": [day.year, day.month, day.day],
        "title": _("Closing report"),
        "author": content.reader.text(cluster["name"]) if cluster else "",
        "marks": marks,
        "introduction": _introduction(content),
        "blocks": list(content.blocks()),
        "page": _("Page"),
    }


def _introduction(content: Content) -> list[str]:
    words, years = content.words, [year_of(document) for document in content.documents]
    began = years[0] - content.documents[0]["year"]["ordinal"] + 1
    covered = _("This report draws all its figures from the published annual reports for %(years)s.")
    found = [covered % {"years": words.listed([words.year_name(year) for year in years])}]
    if missing := [words.year_name(year) for year in range(began, years[-1]) if year not in years]:
        found.append(_("No annual report has been published for %(years)s.") % {"years": words.listed(missing)})
    return [
        *found,
        _("The council approved each annual report. This closing report is issued by staff, without a council vote."),
        _("Jobs and sales are self-reported by firms. A change is not proof that the cluster caused it."),
    ]
