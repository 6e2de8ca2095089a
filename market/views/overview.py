"""The market page."""

from typing import Any

from django.core.paginator import Paginator
from django.db.models import Count, QuerySet, Window
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from core import modules
from core.cache.caching import public_page
from core.charts.bars import stacked_bar
from market.domain.findings import reading
from market.models import Finding, Need
from market.views.findings.views import PER_PAGE, asked_of, read_sections, section_options

MOST_CARDS = 9
MOST_SEGMENTS = 20


@require_safe
@public_page
def board(request: HttpRequest) -> HttpResponse:
    """The number of queries does not depend on the number of rows."""
    is_open = Need.objects.open_at(timezone.now())
    tenders = closing_first(is_open.exclude(setad_number=None))
    context = {
        "room": "market",
        "requests": closing_first(is_open.filter(setad_number=None).prefetch_related("capabilities")),
        "has_tenders": bool(tenders) or modules.is_on("tenders"),
        "tenders": tenders,
    }
    return render(request, "market/board.html", context | analysis(request))


def closing_first(needs: QuerySet[Need]) -> list[Need]:
    """The first cards, each with the ``total`` of its list."""
    rows = needs.select_related("institution").annotate(total=Window(Count("pk")))
    return list(rows.order_by("deadline", "pk")[:MOST_CARDS])


def analysis(request: HttpRequest) -> dict[str, Any]:
    """``?section=`` narrows the findings, and ``?page=`` turns the gap register."""
    sections = read_sections()
    asked = asked_of({"section": request.GET.get("section", "")}, sections)
    findings = asked.of_section(reading.public_findings(request.user))
    kinds, gaps = reading.read_counts(findings)
    leading = reading.read_leading(findings)
    register = reading.with_register(findings.gaps()).order_by("number")
    titles = _("Strengths"), _("Weaknesses"), _("Opportunities"), _("Threats")
    gap_count = sum(gaps.values())
    return {
        "asked": asked,
        "query": asked.query,
        "sections": section_options(asked, sections),
        "quadrants": [
            (kind, title, leading[kind], kinds[kind]) for kind, title in zip(reading.QUADRANTS, titles, strict=True)
        ],
        "page": Paginator(register, PER_PAGE).get_page(request.GET.get("page")),
        "is_register_open": "page" in request.GET,
        "gaps": gaps,
        "gap_count": gap_count,
        "gap_bar": gap_bar(gaps["closed"], gap_count),
        "open_gaps": [row for row in leading[Finding.Kind.GAP] if row.state != Finding.State.CLOSED or row.is_in_doubt],
        "is_empty": not kinds,
        "statements": reading.read_statements(),
    }


def gap_bar(closed: int, count: int) -> str:
    """A segment per gap while they can be told apart."""
    if count > MOST_SEGMENTS:
        return stacked_bar([("is-done", closed, ""), ("neutral", count - closed, "")])
    return stacked_bar(("is-done" if place < closed else "neutral", 1, "") for place in range(count))
