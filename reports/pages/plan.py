"""The page of one plan: its story from the source to the verified result, and everything its figures rest on."""

from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import ngettext

from actionplans.standing import word_of
from core.governance import gettext as _
from persian.ordering import by_name
from reports.pages import charts
from reports.pages.activities import activities, late
from reports.pages.addresses import Addresses, as_of_form, decision_url, meeting_number, minutes_url, open_graph
from reports.pages.badge import plan_embedding
from reports.pages.cards import next_line
from reports.pages.findings import finding_rows
from reports.pages.indicators import indicator_rows
from reports.pages.money import plan_money
from reports.pages.parting import parted_curve
from reports.pages.plan_list import verdict
from reports.pages.plan_years import across_years
from reports.pages.records import entry_rows
from reports.pages.status import comparison_rule, plan_status
from reports.pages.story import story
from reports.pages.visits import visit_rows
from reports.pages.words import Words, sentence
from reports.pages.year import known_note
from reports.people import People


def plan_context(rows):
    """The context of ``reports/plan_detail.html``. No query."""
    words, plan = Words(year=rows.plan.year.year), rows.plan
    addresses = Addresses(plan.year, rows.day)
    people = People(rows.seats, rows.groups, words, rows.past_names)
    context = {
        "room": "progress",
        "sample": plan.is_sample,
        "plan": plan,
        "topic": f"plan-{plan.year.year}-{plan.number}" if plan.is_in_progress else "",
        "number": words.digits(plan.number),
        "year": words.year_name(plan.year.year),
        "year_url": addresses.progress(),
        "here": addresses.here(plan.number),
        "title": words.name(plan.title, plan.title_en),
        "plain_title": words.plain(plan.title, plan.title_en),
        "objective": words.name(plan.objective, plan.objective_en) if plan.objective else "",
        "above": above(rows, words),
        "facts": facts(rows, words),
        "corrections": rows.corrections,
        "story": story(rows, words),
        "findings": finding_rows(rows, words),
        **across_years(rows, indicator_rows(rows, people, words), words),
        "visits": visit_rows(rows, words),
        "money": plan_money(rows, words),
        "ideas": [{"pk": idea.pk, "title": words.persian(idea.title)} for idea in rows.ideas],
        "up_money": addresses.progress("#money"),
        "siblings": siblings(rows, addresses, words),
    }
    if plan.approved_by_id:
        context["embedding"] = plan_embedding(plan, words)
        context["open_graph"] = open_graph("reports:plan_picture", plan.year.year, plan.number)
    if rows.progress.figures is not None:
        context |= figures(rows, addresses, people, words)
    return context


def above(rows, words):
    """«Action plan 5 of 9 · year 1403 · weight 15 of 100»."""
    parts = [
        _("Action plan %(number)s of %(count)s")
        % {"number": words.digits(rows.plan.number), "count": words.figure(len(rows.siblings))},
        _("year %(year)s") % {"year": words.year_name(rows.plan.year.year)},
    ]
    if rows.progress.figures:
        parts.append(_("weight %(weight)s of 100") % {"weight": words.figure(rows.progress.figures.weight)})
    return " · ".join(words.digits(part) for part in parts)


def facts(rows, words):
    """Lead, partners, pillar, sections, decision and baseline in force."""
    plan, figures = rows.plan, rows.progress.figures
    found = {
        "lead": words.name(plan.lead.name, plan.lead.name_en) if plan.lead else "",
        "lead_key": plan.lead.key if plan.lead else "",
        "partners": [
            {"name": words.name(row.name, row.name_en), "key": row.key} for row in sorted(rows.partners, key=by_name)
        ],
        "pillar": sentence(str(plan.get_pillar_display())),
        "sections": [
            {
                "name": words.name(section.name, section.name_en),
                "url": reverse("reports:section_detail", args=[section.order]),
            }
            for section in rows.sections
        ],
        "contact": words.persian(plan.contact),
    }
    if plan.approved_by_id:
        meeting = plan.approved_by.agenda_item.meeting
        found |= {
            "decision": words.code(plan.approved_by.number),
            "decision_url": decision_url(plan.approved_by.number),
            "meeting": meeting_number(meeting, words),
            "paper_note": plan.approved_by.paper_note,
            "meeting_url": minutes_url(plan.approved_by),
        }
    if figures:
        found["baseline"] = _("version %(version)s, effective from %(day)s") % {
            "version": words.figure(figures.baseline.version),
            "day": words.day(figures.baseline.in_force_on),
        }
    return found


def figures(rows, addresses, people, words):
    """What a plan with a baseline has: its percents, what is late, its activities with their reports, its curve."""
    progress, made = rows.progress, rows.progress.figures
    axis, entries = charts.Axis(rows.plan.year, words), entry_rows(rows, people, words)
    status = plan_status(made)
    return {
        "asked": as_of_form(rows.plan.year, rows.day, words),
        "curve": parted_curve(rows, words),
        "status": status["status"],
        "status_word": word_of(rows.plan, made, rows.day) or status["word"],
        "status_note": status["status_note"],
        "comparison_rule": comparison_rule(rows.plan.year.verification_interval),
        "hero": verdict(made, rows.day, words),
        "who": verifier(rows, people, addresses, words),
        "known": known_note(progress, words),
        "short_day": words.short_day(rows.day),
        "next": next_line(progress, words),
        "late": late(rows, made, words),
        "now": charts.geometry(axis.end_of(rows.day)),
        "months": charts.gantt_months(rows.day, words),
        "activities": activities(rows, made, entries, words),
        "entries_note": entries_note(rows, words),
        "has_closed": any(not file["url"] for entry in entries for file in entry["evidence"]),
        "more_entries": len(rows.entries) < rows.entry_count,
        "up": addresses.progress("#made"),
    }


def verifier(rows, people, addresses, words):
    """Who gave the newest of the verdicts that make the verified figure."""
    counting = [row.verified_entry for row in rows.progress.figures.activities if row.verified_entry]
    verdicts = [rows.verdicts["entry", entry.id][-1] for entry in counting]
    if not verdicts:
        return _("The technical supervisor has not verified anything yet.")
    newest = max(verdicts, key=lambda verdict: verdict.pk)
    return format_html(
        _('Verified by <a href="{url}">{who}</a> up to {day}'),
        url=addresses.progress("#method"),
        who=people.who(newest.by_id, newest.at),
        day=words.day(rows.progress.figures.verified_up_to),
    )


def entries_note(rows, words):
    """How many reports there are, how many are shown, and that none was ever rewritten."""
    shown, total = len(rows.entries), rows.entry_count
    if shown < total:
        text = _(
            "Showing %(shown)s of %(total)s reports: the latest, and those that count towards this page’s figures."
        )
        return text % {"shown": words.figure(shown), "total": words.figure(total)}
    text = ngettext("%(count)s report.", "%(count)s reports.", total) % {"count": words.count(total)}
    return sentence(text)


def siblings(rows, addresses, words):
    """The plan before and the plan after this one."""
    numbers = [number for number, _title, _title_en in rows.siblings]
    here = numbers.index(rows.plan.number)
    found = {}
    for name, place in (("previous", here - 1), ("next", here + 1)):
        if 0 <= place < len(numbers):
            number, title, title_en = rows.siblings[place]
            found[name] = {
                "url": addresses.plan(number),
                "number": words.digits(number),
                "name": words.name(title, title_en),
            }
    return found
