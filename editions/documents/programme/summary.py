"""The programme on one page. Every figure is one that “Results” or “Compare years” shows to a visitor."""

from pathlib import Path
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from core import cluster_settings
from core.office import is_office
from council.domain.addresses import absolute
from council.services.brand import brand_at
from documents.typesetting import set_pdf
from editions.documents.outputs.pdf import BLOCKS
from editions.documents.outputs.report.cells import report_text
from editions.documents.programme.charts import charted_cards, finding
from editions.documents.programme.years import year_notes, years_table
from editions.domain.closing.document import begun_years
from persian.jalali import today
from reports.domain.results import survey_cards
from reports.domain.results.figures import Results, read_results
from reports.domain.wording.words import Words
from reports.registries.comparing import Compared, read_comparison

TEMPLATE = Path(__file__).with_name("summary.typ")


def summary_pdf() -> bytes | None:
    """None before the first year has begun."""
    data = summary_data()
    if data is None:
        return None
    content: bytes = set_pdf(TEMPLATE, data, text=report_text, parts=[BLOCKS], brand=brand_at())
    return content


def summary_data() -> dict[str, Any] | None:
    """It is read as a visitor, because whoever downloads it will pass it on."""
    rows = [row for row in read_comparison(AnonymousUser()) if row.year.start <= today()]
    if not rows:
        return None
    results = read_results(AnonymousUser())
    words = Words()
    cluster = cluster_settings.cluster()
    years = sorted({*begun_years(), *(row.year.year for row in rows)})
    first, last = (words.year_name(year) for year in (years[0], years[-1]))
    period = first if first == last else _("%(first)s to %(last)s") % {"first": first, "last": last}
    cards = charted_cards(results)
    notes = year_notes(rows, words)
    if results.surveyed:
        notes.append(_("Jobs and sales are self-reported by firms. A change is not proof that the cluster caused it."))
    is_sample = any(one.is_sample for one in (*rows, *results.years, *cards))
    return {
        "language": get_language(),
        "date": today().timetuple()[:3],
        "title": _("The programme so far: %(period)s") % {"period": period},
        "author": words.plain(cluster.name, cluster.name_en),
        "sample": [_("Sample"), _("This report contains sample data, not real figures.")] if is_sample else None,
        "lead": lead(rows, results, words),
        "years_heading": _("Figures by year"),
        "years": years_table(years, rows, words),
        "findings_heading": _("What changed for firms"),
        "findings": [finding(card) for card in cards],
        "notes": notes,
        "prepared": _("Prepared on %(day)s.") % {"day": words.day(today())},
        "address": "" if is_office() else absolute("reports:results"),
    }


def lead(rows: list[Compared], results: Results, words: Words) -> str:
    """What changed for firms over the periods that the charts show, or else how far the newest year has come."""
    if change := survey_cards.summary(survey_cards.all_cards(results, whole_programme=True), words):
        return change
    for row in reversed(rows):
        if row.headline:
            facts = {"year": words.year_name(row.year.year), "summary": f"{row.headline.sentence}."}
            return _("Progress in %(year)s. %(summary)s") % facts
    return ""
