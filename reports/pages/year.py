"""What the pages of a year share: its state, its headline, what was decided, the files to take along."""

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from actionplans.arithmetic import Status
from reports.pages.addresses import Addresses, decision_url, meeting_number, meeting_url, open_graph, source_url
from reports.pages.firms import has_sums
from reports.pages.sums import KINDS
from reports.pages.words import geometry, sentence, year_title
from reports.pages.year_notices import files_of_day
from reports.reading import DECISIONS_SHOWN

ORDER = [Status.DONE, Status.ON_TRACK, Status.AT_RISK, Status.BEHIND, Status.NOT_STARTED, Status.STOPPED]


def year_frame(rows, words):
    """Title, state and headline of a year. ``hero`` is missing before its approval, ``nothing`` once it has plans."""
    progress, year = rows.progress, rows.year.year
    context = {
        "room": "progress",
        "sample_plans": any(row.plan.is_sample for row in progress.plans),
        "year": words.digits(year),
        "head": head(rows, words),
        "feed": reverse("reports:year_feed", args=[year]),
        "open_graph": open_graph("reports:year_picture", year),
    }
    if progress.figures.has_roll_up and progress.figures.plans:
        context["hero"] = hero(progress.figures, words)
    elif not progress.plans:
        context["nothing"] = nothing_yet(rows, words)
    return context


def head(rows, words):
    """The year's place in the programme, its state, the decision that it rests on, one sentence of summary."""
    year, figures = rows.year, rows.progress.figures
    numbers = {row.plan.approved_by.number for row in rows.progress.plans if row.plan.approved_by_id}
    source = reported_source(rows)
    return {
        "title": year_title(year.year),
        "chip": sentence(year.get_state_display()),
        "ordinal": words.figure(year.ordinal),
        "source": source,
        "decisions": [{"url": decision_url(number), "number": words.code(number)} for number in sorted(numbers)],
        "lead": summary(rows, words) if figures.has_roll_up and figures.plans else "",
    }


def reported_source(rows):
    """The source of the year's reported facts with the page that shows its text, if one of its decisions has one."""
    if not rows.year.reported_plan_count:
        return None
    reported = next((decision for decision in rows.decisions if decision.source_id), None)
    return {"source": reported.source, "url": source_url(rows.year.year, reported)} if reported else None


def summary(rows, words):
    """One sentence of progress and one of the plans, made from the figures."""
    figures = rows.progress.figures
    text = _(
        "By %(day)s, the technical supervisor had verified %(verified)s%% of the year’s work, against a planned "
        "%(planned)s%%."
    )
    if not figures.has_verification:
        text = _("Nothing had been verified by %(day)s. Planned progress was %(planned)s%%.")
    progress = text % {
        "day": words.day(rows.day),
        "verified": words.percent(figures.verified),
        "planned": words.percent(figures.planned),
    }
    plans = ngettext("Of %(count)s action plan, %(list)s.", "Of %(count)s action plans, %(list)s.", len(figures.plans))
    return f"{progress} " + plans % {
        "count": words.count(len(figures.plans)),
        "list": words.plans_by_status(counts(rows.progress)),
    }


def counts(progress):
    return [(status, amount) for status in ORDER if (amount := progress.count(status))]


def plans_title(amount, words):
    return sentence(
        ngettext("%(count)s action plan", "%(count)s action plans", amount) % {"count": words.count(amount)}
    )


def known_note(progress, words):
    """The page tells what is known today about its day; what became known after that day is counted."""
    later = progress.later.either
    text = _("Figures as of %(day)s, based on current records.") % {"day": words.day(progress.day)}
    if not later:
        return text
    more = ngettext(
        "%(count)s report counted here was recorded or verified after that date.",
        "%(count)s reports counted here were recorded or verified after that date.",
        later,
    )
    return f"{text} {sentence(more % {'count': words.count(later)})}"


def hero(figures, words):
    return words.percents(figures) | {
        "is_unverified": not figures.has_verification,
        "gap": words.gap(figures.verified, figures.planned),
        "bar": {kind: geometry(getattr(figures, kind)) for kind in KINDS},
    }


def decisions(rows, words):
    year = rows.year.year
    shown = rows.decisions[:DECISIONS_SHOWN]
    return {
        "rows": [
            {
                "number": words.code(decision.number),
                "url": decision_url(decision.number),
                "text": words.decision(decision),
                "day": words.short_day(decision.adopted_on),
                "iso": decision.adopted_on.isoformat(),
                "meeting_url": meeting_url(year, decision.agenda_item.meeting),
                "meeting": meeting_number(decision.agenda_item.meeting, words),
                "source": decision.source,
                "source_url": source_url(year, decision),
                "is_sample": decision.is_sample,
            }
            for decision in shown
        ],
        "more": len(rows.decisions) > DECISIONS_SHOWN,
        "sample": any(decision.is_sample for decision in shown),
    }


def neighbours(rows, words):
    """The programme's other years for the rail."""
    return [
        {
            "url": Addresses(year, None).path,
            "word": _("Year %(year)s (%(state)s)")
            % {"year": words.digits(year.year), "state": year.get_state_display()},
        }
        for year in reversed(rows.years)
        if year.pk != rows.year.pk
    ]


def downloads(rows, addresses, words):
    files = []
    detail = _("spreadsheet; figures as of %(day)s")
    if rows.progress.figures.plans:
        files += files_of_day(rows.year, rows.day, words)
        day, url = words.day(rows.day), addresses.csv()
        title = _("Progress of plans and activities")
        files.append({"format": "CSV", "title": title, "detail": detail % {"day": day}, "url": url})
    if has_sums(rows.year):
        title = _("Firms’ total employment and sales")
        detail_now = _("spreadsheet; survey responses to date")
        files.append({"format": "CSV", "title": title, "detail": detail_now, "url": addresses.firms_csv()})
    if rows.money:
        day, url = words.day(rows.money_day), addresses.money_csv()
        title = pgettext("reports", "Pledges and payments")
        files.append({"format": "CSV", "title": title, "detail": detail % {"day": day}, "url": url})
    return files


def nothing_yet(rows, words):
    """What the page says of a year without plans: what a source reported of it, or that it is being planned."""
    year = rows.year
    if year.reported_plan_count:
        text = ngettext(
            "%(count)s action plan was approved; its title is not in the source.",
            "%(count)s action plans were approved; their titles are not in the source.",
            year.reported_plan_count,
        )
        return {
            "title": sentence(text % {"count": words.count(year.reported_plan_count)}),
            "text": _("Progress appears here once the plans are recorded and the facilitator reports on them."),
            "reported": True,
        }
    return {
        "title": _("No action plans have been published for this year yet."),
        "text": _("Plans appear here as soon as the steering council approves them."),
        "reported": False,
    }
