"""The home page's key figures, what is open now, and the partner institutions. No query."""

import datetime as dt
from collections.abc import Iterator
from typing import Any

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from actionplans.domain.budget.money import Sums
from actionplans.domain.budget.support_words import in_kind_note
from council.models import Institution
from persian.cities import city_name
from persian.numbers import rial_in_words
from reports.domain.reading.home_reading import HomeRows
from reports.domain.reading.reading import round_of
from reports.domain.wording.addresses import Addresses
from reports.domain.wording.firms import firms_words, response_rate, tables_of
from reports.domain.wording.words import Words, sentence
from reports.views.pages.money import in_unit, institution_url, unit_for
from reports.views.pages.year.year_detail import fact

Block = dict[str, Any]
FIGURES = 4
ICONS = {
    Institution.Kind.INDUSTRIAL_TOWNS: "factory",
    Institution.Kind.INDUSTRY_MINE_TRADE: "factory",
    Institution.Kind.VOCATIONAL_TRAINING: "tool",
    Institution.Kind.UNIVERSITY: "learn",
    Institution.Kind.INCUBATOR: "learn",
    Institution.Kind.LABOUR_WELFARE: "briefcase",
    Institution.Kind.GUILD_UNION: "shop",
    Institution.Kind.NETWORK: "join",
}


def key_figures(rows: HomeRows, words: Words) -> list[Block]:
    """Members, jobs, training and funding. A figure without data is left out, and a young cluster shows its plans."""
    found = [*members(rows, words), *employed(rows, words), *of_current_year(rows, words)]
    return found[:FIGURES] if len(found) > 1 else []  # one alone would look lost


def members(rows: HomeRows, words: Words) -> Iterator[Block]:
    count = rows.members["all"]
    sectors = len(rows.sections)
    if count:
        note = ngettext("in %(count)s sector", "in %(count)s sectors", sectors) % {"count": words.count(sectors)}
        title = ngettext("member firm", "member firms", count)
        url = reverse("members:firm_list")
        yield fact("", words.figure(count), title, note if sectors else "", url, sample=bool(rows.members["samples"]))


def employed(rows: HomeRows, words: Words) -> Iterator[Block]:
    """From the latest annual survey that has a published total."""
    for year in reversed(rows.years):
        tables = tables_of(year)
        if tables and tables.total and tables.total.staff is not None:
            values = {"firms": firms_words(tables.total.firms, words), "year": words.year_name(year.year)}
            note = _("reported by %(firms)s for %(year)s") % values
            url = Addresses(year, None).firms()
            if rate := response_rate(tables.total.firms, round_of(year).asked, words):
                note = _("reported by %(firms)s for %(year)s (%(rate)s responded)") % (values | {"rate": rate})
            staff = words.figure(tables.total.staff)
            yield fact("firms", staff, pgettext("key figure", "people employed"), note, url, sample=tables.has_sample)
            return


def of_current_year(rows: HomeRows, words: Words) -> Iterator[Block]:
    if rows.year_rows is None or rows.reach is None:
        return
    year = rows.year_rows.year
    money = rows.year_rows.money
    reach = rows.reach
    addresses = Addresses(year, None)
    when = _("in %(year)s") % {"year": words.year_name(year.year)}
    if reach.trained:
        trained = words.figure(reach.trained)
        title = ngettext("person trained", "people trained", reach.trained)
        yield fact("", trained, title, when, addresses.trainings(), sample=bool(reach.samples))
    sums = Sums.of(money)
    if paid := sums.paid:
        unit, name = unit_for(paid)
        count = len({line.funding.institution_id for line in money if line.paid})
        note = ngettext("from %(count)s partner in %(year)s", "from %(count)s partners in %(year)s", count)
        note %= {"count": words.count(count), "year": words.year_name(year.year)}
        title = _("%(unit)s of budget paid") % {"unit": name}
        if not sums.paid_cash:
            title = pgettext("key figure", "%(unit)s provided in kind") % {"unit": name}
        elif sums.paid_in_kind:
            note = _(", ").join([note, in_kind_note(sums)])
        sample = any(line.funding.plan.is_sample for line in money)
        yield fact("", in_unit(paid, unit, words), title, note, addresses.money(), sample=sample)
    if plans := [row.plan for row in rows.year_rows.progress.plans if row.figures]:
        title = ngettext("approved plan", "approved plans", len(plans))
        sample = any(plan.is_sample for plan in plans)
        yield fact("", words.figure(len(plans)), title, when, addresses.progress("#plans"), sample=sample)


def listings(rows: HomeRows, words: Words) -> list[Block]:
    """Requests, courses and jobs, the soonest first; an empty list is left out."""
    count = rows.needs.count
    all_needs = _("All %(count)s requests and tenders") if count > len(rows.needs.rows) else ""
    found = [
        {
            "anchor": "requests",
            "title": pgettext("menu", "Requests and tenders"),
            "order": _("By closing date"),
            "rows": [need_item(need, words) for need in rows.needs.rows],
            "url": reverse("market:board"),
            "link": all_needs % {"count": words.figure(count)} or _("All requests and tenders"),
        },
        {
            "anchor": "courses",
            "title": _("Upcoming courses"),
            "order": _("By start date"),
            "rows": [course_item(course, words) for course in rows.courses],
            "url": reverse("trainings:course_list"),
            "link": _("All courses"),
        },
        {
            "anchor": "jobs",
            "title": _("Jobs and internships"),
            "order": _("By application deadline"),
            "rows": [job_item(vacancy, words) for vacancy in rows.vacancies],
            "url": reverse("trainings:job_list"),
            "link": _("All jobs and internships"),
        },
    ]
    return [row for row in found if row["rows"]]


def item(row: Any, day: dt.date, url: str, details: list[Any], words: Words) -> Block:
    number, month = words.day_and_month(day)
    return {
        "name": words.name(row.title, row.title_en),
        "url": url,
        "day": number,
        "month": month,
        "iso": day.isoformat(),
        "details": [detail for detail in details if detail],
        "is_sample": row.is_sample,
    }


def need_item(need: Any, words: Words) -> Block:
    kind = (
        pgettext("home page", "Public tender") if need.is_state_purchase else pgettext("home page", "Buyer’s request")
    )
    url = reverse("market:need_detail", args=[need.number])
    return item(need, timezone.localdate(need.deadline), url, [kind, city_name(need.city)], words)


def course_item(course: Any, words: Words) -> Block:
    fee = rial_in_words(course.fee) if course.fee else pgettext("course fee", "Free")
    url = reverse("trainings:course_detail", args=[course.slug])
    return item(course, course.starts_on, url, [city_name(course.city), fee, course.standing.word], words)


def job_item(vacancy: Any, words: Words) -> Block:
    details = [sentence(str(vacancy.get_kind_display())), str(vacancy.poster), city_name(vacancy.city)]
    return item(vacancy, vacancy.last_day, reverse("trainings:job_detail", args=[vacancy.number]), details, words)


def partners(institutions: list[Any], words: Words) -> list[Block]:
    """An institution that a source names is neither sample data nor the cluster's own entry, so it has no label."""
    return [
        {
            "name": words.name(row.name, row.name_en),
            "url": institution_url(row),
            "icon": ICONS.get(row.kind, "government"),
            "logo": row.logo_id,
            "is_host": row.is_host,
            "is_sample": None if row.is_reported else row.is_sample,
        }
        for row in institutions
    ]
