"""The key figures of the results page. Each names its own year and respondents, because they may differ.

A change is one year's, and says so: the chart below it covers the whole programme, and may point the other way.
"""

from fractions import Fraction
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from members.domain.surveys.withdrawn import JOBS, SALES
from persian.direction import left_to_right
from persian.jalali import year_name
from persian.numbers import number, rial_in_words
from reports.domain.results.figures import AMOUNTS, Results, Survey
from reports.domain.results.survey_cards import NAMES, withdrawal_notices
from reports.domain.results.wording import direction, firms, share, whole_percent

Figure = dict[str, Any]


def key_figures(results: Results) -> list[Figure]:
    """Jobs, local sales and exports. One without a public total is left out, unless it was withdrawn."""
    found = [("jobs", JOBS, _("Employment"), _jobs(results))]
    found += [(name, SALES, str(NAMES[name]), _money(results, name)) for name in AMOUNTS]
    figures = [
        {"key": key, "title": title, "notices": list(withdrawal_notices(results, topic).values())} | figure
        for key, topic, title, figure in found
    ]
    return [one for one in figures if "figure" in one or one["notices"]]


def _jobs(results: Results) -> Figure:
    rows = [(year, survey) for year, survey in results.surveyed if JOBS not in survey.withdrawn]
    if not rows:
        return {}
    year, survey = rows[-1]
    staff = survey.total.staff
    added = survey.jobs_added
    jobs = ngettext("%(count)s job", "%(count)s jobs", staff) % {"count": number(staff)}
    women = _("Women hold %(share)s of the jobs.") % {"share": share(survey.total.women, staff)} if staff else ""
    figure = _source(year, survey) | {"remark": women}
    if added is None:
        return figure | {"figure": jobs, "title": ""}
    more = ngettext("%(count)s more job", "%(count)s more jobs", abs(added))
    fewer = ngettext("%(count)s fewer job", "%(count)s fewer jobs", abs(added))
    change = (more if added > 0 else fewer) % {"count": number(abs(added))} if added else _("No change in jobs")
    title = _("in %(year)s, at firms that also responded the year before") % {"year": year_name(year)}
    return figure | {"figure": change, "title": title, "total": jobs}


def _money(results: Results, name: str) -> Figure:
    rows = [(year, survey) for year, survey in results.surveyed if survey.amount(name)]
    if not rows:
        return {}
    year, survey = rows[-1]
    amount = rial_in_words(survey.amount(name))
    current = survey.growth.get(name)
    if current is None:
        return _source(year, survey) | {"figure": amount, "is_long": True}
    real = results.real_growth(year, survey, name)
    change = Fraction(current) if real is None else real
    title = _("the same firms’ %(what)s in %(year)s, in real terms")
    if real is None:
        title = _("the same firms’ %(what)s in %(year)s, at current prices")
    figure = left_to_right({1: "+", 0: "", -1: "−"}[direction(change)] + whole_percent(abs(change)))
    title %= {"what": NAMES[name], "year": year_name(year)}
    return _source(year, survey) | {"figure": figure, "title": title, "total": amount}


def _source(year: int, survey: Survey) -> Figure:
    source = _("at %(firms)s, %(year)s") % {"firms": firms(survey.total.firms), "year": year_name(year)}
    return {"source": source, "is_sample": bool(survey.total.samples)}
