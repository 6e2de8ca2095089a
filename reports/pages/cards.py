"""Plans in order of number, each with its lead and what is due next."""

from django.utils.html import format_html
from django.utils.translation import ngettext

from actionplans.arithmetic import Status
from actionplans.standing import word_of
from core.governance import gettext as _
from reports.pages.addresses import decision_url
from reports.pages.plan_list import plan_row
from reports.pages.words import geometry


def plan_cards(progress, addresses, words):
    """One row of ``reports/plan_list.html`` per plan that the reader may see."""
    return [plan_row(row, addresses, words) | details(row, words) for row in progress.plans]


def details(row, words):
    plan, figures = row.plan, row.figures
    lead = words.name(plan.lead.name, plan.lead.name_en) if plan.lead else ""
    if figures is None:
        return {"lead": lead}
    closed = word_of(plan, figures, row.day)
    return {"lead": lead, "next": next_line(row, words)} | ({"word": closed} if closed else {})


def bar(figures):
    return {kind: geometry(getattr(figures, kind)) for kind in ("planned", "reported", "verified")}


def next_line(row, words):
    """The next due activity, how long it is overdue, or why there is none."""
    if row.figures.status == Status.STOPPED:
        return stopped_line(row, words)
    due = row.next_due
    if due is None:
        return _("All activities are verified as complete.")
    name = words.name(due.facts.title, due.facts.title_en)
    late = (row.day - due.facts.finish).days
    if late > 0 and not due.missed_deadline:
        return format_html(
            _("Awaiting a verified report: {name}, due {day}"), name=name, day=words.short_day(due.facts.finish)
        )
    if late > 0:
        days = ngettext("Overdue by %(count)s day:", "Overdue by %(count)s days:", late)
        return format_html('<span class="over">{}</span> {}', days % {"count": words.figure(late)}, name)
    return format_html(_("Next due: {name}, {day}"), name=name, day=words.short_day(due.facts.finish))


def stopped_line(row, words):
    if not row.plan.stopped_by_id:
        return _("Stopped by the council.")
    number = row.plan.stopped_by.number
    return format_html(
        _('Stopped on {day} by <a href="{url}">decision {number}</a>; figures are fixed at that date'),
        day=words.short_day(row.plan.stopped_on),
        url=decision_url(number),
        number=words.code(number),
    )
