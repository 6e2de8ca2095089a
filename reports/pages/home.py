"""The home page and the list of years."""

from django.urls import reverse
from django.utils.translation import ngettext

from actionplans.standing import word_of
from reports.pages.addresses import Addresses, as_of_form
from reports.pages.firms import year_firms
from reports.pages.words import Words, sentence, status_key
from reports.pages.year import counts, decisions, plans_title, year_frame
from reports.pages.year_detail import firm_facts
from reports.pages.year_notices import notices_of


def home_context(rows):
    """The context of ``reports/home.html``. No query."""
    words = Words()
    context = {
        "room": "home",
        "sample": any(section.is_sample for section in rows.sections),
        "years": year_cards(rows.years, rows.year_rows.year if rows.year_rows else None, words),
        "sections": sections(rows, words),
        "meeting": rows.meeting,
        "courses": rows.courses,
        "vacancies": rows.vacancies,
        "sections_sample": any(section.is_sample for section in rows.sections),
    }
    if rows.year_rows:
        year, addresses = current_year(rows.year_rows, words), Addresses(rows.year_rows.year, rows.year_rows.day)
        context["sample"] = context["sample"] or year["sample"]
        context["current"] = year
        context["current_url"] = addresses.progress()
        context["made_url"] = addresses.plans("#made")
        context["reported"] = reported(rows.year_rows.year, words)
        context["day"] = words.day(rows.year_rows.day)
        context["facts"] = list(firm_facts(year_firms(rows.year_rows.year, rows.years, words)))
        context["sample"] = context["sample"] or any(fact["sample"] for fact in context["facts"])
    return context


def current_year(rows, words):
    """What the home page draws of the year, and no more."""
    frame, told = year_frame(rows, words), decisions(rows, words)
    standing = counts(rows.progress)
    return frame | {
        "sample": frame["sample_plans"] or rows.year.is_sample or told["sample"],
        "decisions": told,
        "plans": [plan_line(row, Addresses(rows.year, rows.day), words) for row in rows.progress.plans],
        "plans_title": plans_title(len(rows.progress.plans), words),
        "standing": sentence(words.plans_by_status(standing)) + "." if standing else "",
    }


def plan_line(row, addresses, words):
    """A plan by name, with its status; a draft, which staff alone sees, has none."""
    plan = row.plan
    line = {
        "number": words.digits(plan.number),
        "name": words.name(plan.title, plan.title_en),
        "url": addresses.plan(plan.number),
    }
    if row.figures is None:
        return line | {"draft": plan.get_state_display()}
    return line | {"status": status_key(row.figures.status), "word": word_of(plan, row.figures, row.day)}


def index_context(years):
    """The context of ``reports/progress_index.html``. No query."""
    words, years = Words(), list(reversed(years))
    cards = zip(year_cards(years, None, words), years, strict=True)
    return {
        "room": "progress",
        "sample": any(year.is_sample for year in years),
        "years": [card | {"notices": notices_of(year, words)} for card, year in cards],
    }


def year_cards(years, current, words):
    return [
        {
            "year": words.digits(year.year),
            "url": Addresses(year, None).path,
            "ordinal": words.nth_year(year.ordinal),
            "state": sentence(str(year.get_state_display())),
            "now": current is not None and year.pk == current.pk,
            "reported": reported(year, words),
        }
        for year in years
    ]


def reported(year, words):
    """«Nine action plans, as reported», if a source said so."""
    amount = year.reported_plan_count
    if not amount:
        return ""
    text = ngettext(
        "%(count)s action plan, according to the source", "%(count)s action plans, according to the source", amount
    )
    return sentence(text % {"count": words.count(amount)})


def sections(rows, words):
    return [
        {
            "name": words.name(section.name, section.name_en),
            "url": reverse("reports:section_detail", args=[section.order]),
            "market": words.name(section.market, section.market_en) if section.market else "",
        }
        for section in rows.sections
    ]


def refusal_context(year, refusal, plan):
    """The context of ``reports/day_refused.html``: what is wrong with the asked day, and the way to another one."""
    words = Words()
    addresses = Addresses(year, None)
    return {
        "room": "progress",
        "sample": False,
        "year": words.digits(year.year),
        "year_url": addresses.path,
        "message": refusal.message,
        "asked_for": words.digits(refusal.asked),
        "asked": as_of_form(year, None, words) | {"value": words.digits(refusal.asked), "refused": True},
        "here": addresses.here(plan) if plan else addresses.path,
        "plan": words.digits(plan) if plan else "",
    }
