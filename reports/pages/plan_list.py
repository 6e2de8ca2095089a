"""Plans as rows of a list: name, bar, verified share and status. All bars run from 0 to 100%."""

import datetime as dt
from typing import Any

from django.utils.translation import gettext as _

from actionplans.status_text import benchmark
from core.charts.bars import meter
from reports.pages.addresses import Addresses
from reports.pages.status import plan_status
from reports.pages.words import Words


def plan_row(row: Any, addresses: Addresses, words: Words) -> dict[str, Any]:
    """One row of ``reports/plan_list.html``. A draft, which only staff see, has no figures."""
    plan, figures = row.plan, row.figures
    line = {
        "number": words.digits(plan.number),
        "name": words.name(plan.short_title or plan.title, plan.short_title_en or plan.title_en),
        "url": addresses.plan(plan.number),
        "is_sample": plan.is_sample,
    }
    if figures is None:
        return line | {"draft": plan.get_state_display()}
    line |= plan_status(figures)
    if figures.has_report and not figures.has_verification:
        line["status_note"] = _("Reported %(share)s, not verified") % {"share": words.share(figures.reported)}
    return line | {
        "bar": meter(figures.verified, pending=figures.reported, target=figures.expected),
        "verified": words.share(figures.verified if figures.has_verification else None),
    }


def verdict(figures: Any, day: dt.date, words: Words) -> dict[str, Any]:
    """The three percentages of a year or a plan, with their dates, for ``reports/answer.html``."""
    planned, dates = benchmark(figures, day)
    return {
        "planned": words.share(planned),
        "planned_by": dates if planned < 100 else "",  # once all work is due, the date adds nothing
        "reported": words.share(figures.reported) if figures.has_report else "",
        "verified": words.share(figures.verified if figures.has_verification else None),
        "verified_up_to": words.day(figures.verified_up_to),
        "is_unverified": not figures.has_verification,
        "bar": meter(figures.verified, pending=figures.reported, target=planned, thick=True),
    }
