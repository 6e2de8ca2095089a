"""Plans as rows of a list: name, bar, verified share and status. All bars run from 0 to 100%."""

from typing import Any

from django.utils.safestring import SafeString

from core.charts.bars import meter
from reports.pages.addresses import Addresses
from reports.pages.status import is_final, status_word
from reports.pages.words import Words, status_key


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
    return line | {
        "status": status_key(figures.status),
        "word": status_word(figures.status, final=is_final(plan.year.end, row.day)),
        "bar": progress_bar(figures),
        "verified": words.share(figures.verified if figures.has_verification else None),
    }


def progress_bar(figures: Any, *, thick: bool = False) -> SafeString:
    return meter(figures.verified, pending=figures.reported, target=figures.planned, thick=thick)


def verdict(figures: Any, words: Words) -> dict[str, Any]:
    """The three percentages of a year or a plan for ``reports/answer.html``."""
    return {
        "planned": words.share(figures.planned),
        "reported": words.share(figures.reported) if figures.has_report else "",
        "verified": words.share(figures.verified if figures.has_verification else None),
        "is_unverified": not figures.has_verification,
        "bar": progress_bar(figures, thick=True),
    }
