"""A sector's page: counts that link to the full lists, and the first rows of each."""

from typing import Any
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from council.models import ProgramYear
from reports.domain.reading.sections import SectionRows
from reports.domain.wording.addresses import Addresses
from reports.domain.wording.firms import firms_words, tables_of
from reports.domain.wording.words import Words
from reports.views.pages.year.year_detail import fact

FIRMS = 4


def section_context(rows: SectionRows) -> dict[str, Any]:
    """The context of ``reports/section_detail.html``. No query."""
    words = Words()
    return {
        "section": rows.section,
        "topic": f"section-{rows.section.order}",
        "facts": figures(rows, words),
        "firms": [
            {
                "name": words.name(firm.name, firm.name_en),
                "url": reverse("members:firm_detail", args=[firm.slug]),
                "is_sample": firm.is_sample,
            }
            for firm in rows.firms.entries[:FIRMS]
        ],
        "needs": rows.needs.rows,
        "courses": rows.courses.rows,
        "plans": [
            {
                "number": words.digits(plan.number),
                "name": words.name(plan.short_title or plan.title, plan.short_title_en or plan.title_en),
                "url": Addresses(plan.year, None).plan(plan.number),
                "is_sample": plan.is_sample,
            }
            for plan in rows.plans.rows
        ],
        "findings": rows.findings.rows,
    }


def figures(rows: SectionRows, words: Words) -> list[dict[str, Any]]:
    """The non-zero counts, each linked to its list."""
    counts = [
        (rows.firms.count or 0, lambda count: ngettext("listed firm", "listed firms", count), "members:firm_list"),
        (rows.needs.count, lambda count: ngettext("open request", "open requests", count), "market:need_list"),
        (rows.courses.count, lambda count: ngettext("course", "courses", count), "trainings:course_list"),
        (
            rows.findings.count,
            lambda count: ngettext("market finding", "market findings", count),
            "market:finding_list",
        ),
    ]
    order = {"section": rows.section.order}
    found = [
        fact("", words.figure(count), title(count), "", f"{reverse(page)}?{urlencode(order)}", sample=None)
        for count, title, page in counts
        if count
    ]
    if rows.plans.count:
        year = rows.plans.rows[0].year
        title = ngettext("plan for %(year)s", "plans for %(year)s", rows.plans.count)
        url = f"{Addresses(year, None).path}plans/?{urlencode(order)}"
        year_words = {"year": words.year_name(year.year)}
        found.append(fact("", words.figure(rows.plans.count), title % year_words, "", url, sample=None))
    return [*found, *employed(rows, words)]


def employed(rows: SectionRows, words: Words) -> list[dict[str, Any]]:
    """Employment from the latest survey in which this sector's figure is not suppressed."""
    for year in reversed(rows.years):
        if (sums := shown_sums(year, rows.section.pk)) and sums.staff is not None:
            title = _("people employed in %(filed)s") % {"filed": firms_words(sums.firms, words)}
            note = _("as reported by firms for %(year)s") % {"year": words.year_name(year.year)}
            sample = bool(tables_of(year).has_sample)
            return [fact("", words.figure(sums.staff), title, note, Addresses(year, None).firms(), sample=sample)]
    return []


def shown_sums(year: ProgramYear, section: int) -> Any:
    found = tables_of(year)
    return found.sections.get(section) if found and found.total else None
